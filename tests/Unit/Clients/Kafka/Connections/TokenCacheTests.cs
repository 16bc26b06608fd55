using GitOpsKafka.Clients.Kafka.Connections.Tokens;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Clients.Kafka.Connections;

public sealed class TokenCacheTests
{
    private readonly FakeTimeProvider _time = new();
    private readonly TokenCache _cache;
    private Task _response = Task.CompletedTask;
    private int _requests;

    public TokenCacheTests() => _cache = new TokenCache(RequestAsync, _time);

    [Fact]
    public async Task Concurrent_callers_share_one_request()
    {
        var response = new TaskCompletionSource();
        _response = response.Task;

        var callers = Enumerable.Range(0, 20).Select(_ => GetAsync()).ToList();
        response.SetResult();

        Assert.All(await Task.WhenAll(callers), token => Assert.Equal("token-1", token));
    }

    [Fact]
    public async Task Token_is_replaced_after_three_quarters_of_its_lifetime()
    {
        await GetAsync();

        _time.Advance(TimeSpan.FromMinutes(44));
        Assert.Equal("token-1", await GetAsync());
        _time.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal("token-2", await GetAsync());
    }

    [Fact]
    public async Task Previous_token_is_used_during_an_outage_until_it_expires()
    {
        await GetAsync();
        _response = Outage();

        _time.Advance(TimeSpan.FromMinutes(59));
        Assert.Equal("token-1", await GetAsync());
        _time.Advance(TimeSpan.FromMinutes(1));
        await Assert.ThrowsAsync<ConnectionException>(GetAsync);
    }

    [Fact]
    public async Task Failed_request_is_repeated_only_after_a_delay()
    {
        _response = Outage();
        for (var caller = 0; caller < 5; caller++)
            await Assert.ThrowsAsync<ConnectionException>(GetAsync);
        _response = Task.CompletedTask;

        _time.Advance(TokenCache.RetryDelay);

        Assert.Equal("token-2", await GetAsync());
    }

    [Fact]
    public async Task Rejected_token_is_replaced_unless_it_is_new()
    {
        var token = await _cache.GetAsync(default);

        _cache.Discard(token);
        Assert.Equal("token-1", await GetAsync());
        _time.Advance(TokenCache.RetryDelay);
        _cache.Discard(token);
        Assert.Equal("token-2", await GetAsync());
    }

    [Fact]
    public async Task Timeout_of_a_caller_blames_the_token_request()
    {
        _response = new TaskCompletionSource().Task;

        var failure = await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            _cache.GetAsync(new CancellationToken(canceled: true))
        );

        Assert.Equal(ConnectionFailure.TokenRequestFailed, ConnectionException.FailureOf(failure));
    }

    private static Task Outage() =>
        Task.FromException(new ConnectionException(ConnectionFailure.TokenRequestFailed, "down"));

    private async Task<string> GetAsync() => (await _cache.GetAsync(default)).Value.Reveal();

    private async Task<AccessToken> RequestAsync()
    {
        var number = Interlocked.Increment(ref _requests);
        await _response;
        return new AccessToken(new SensitiveText($"token-{number}"), _time.GetUtcNow(), _time.GetUtcNow().AddHours(1));
    }
}
