using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Kafka.Protocol;
using GitOpsKafka.Clients.Kafka.Protocol.Users;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Clients.Kafka.Protocol;

public sealed class BrokerPoolTests : IAsyncLifetime, IDisposable
{
    private const short ApiVersionsKey = 18;

    /// <summary>Version 0 of DescribeUserScramCredentials and of AlterUserScramCredentials.</summary>
    private const string Versions = "00000000 0000 03 0032 0000 0000 00 0033 0000 0000 00 00000000 00";

    private const string EmptyResponse = "00000000 00 00000000 0000 00 01 00";

    private readonly FakeTimeProvider _time = new();
    private readonly BrokerPool _pool;
    private readonly ScriptedBroker _broker;
    private Func<string?>? _nextResponse;

    public BrokerPoolTests()
    {
        _pool = new BrokerPool(
            (broker, token) =>
                new KafkaEndpoint("").CreateSecurity(TimeProvider.System).OpenAsync(broker, forwarder: null, token),
            _time
        );
        _broker = new ScriptedBroker(1, Respond);
    }

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await _broker.DisposeAsync();

    public void Dispose() => _pool.Dispose();

    [Theory]
    [InlineData(0, 1)]
    [InlineData(29, 1)]
    [InlineData(30, 2)]
    public async Task Connection_is_reused_until_its_idle_timeout(int idleSeconds, int connections)
    {
        await ReadAsync();

        _time.Advance(TimeSpan.FromSeconds(idleSeconds));
        await ReadAsync();

        Assert.Equal(connections, _broker.ConnectionCount);
    }

    [Fact]
    public async Task Busy_connection_is_replaced_after_its_lifetime()
    {
        for (var request = 0; request < 4; request++)
        {
            await ReadAsync();
            _time.Advance(BrokerPool.MaxLifetime / 3);
        }

        Assert.Equal(2, _broker.ConnectionCount);
    }

    [Fact]
    public async Task Read_is_repeated_if_a_reused_connection_breaks()
    {
        await ReadAsync();
        _nextResponse = () => throw new IOException("the broker stopped");

        await ReadAsync();

        Assert.Equal((2, 3), (_broker.ConnectionCount, _broker.Requests.Count));
    }

    [Fact]
    public async Task Write_is_not_repeated_if_a_reused_connection_breaks()
    {
        await ReadAsync();
        _nextResponse = () => throw new IOException("the broker stopped");

        await Assert.ThrowsAnyAsync<IOException>(() => WriteAsync());

        Assert.Equal((1, 2), (_broker.ConnectionCount, _broker.Requests.Count));
    }

    [Fact]
    public async Task Write_uses_a_new_connection_if_an_idle_one_does_not_respond_to_the_probe()
    {
        await ReadAsync();
        _time.Advance(BrokerPool.ProbeAfter);
        var probed = IgnoreNextRequest();

        var write = WriteAsync();
        await probed;
        _time.Advance(BrokerPool.ProbeTimeout);
        await write;

        Assert.Equal((2, 2), (_broker.ConnectionCount, _broker.Requests.Count));
    }

    [Fact]
    public async Task Connection_of_a_canceled_request_is_not_reused()
    {
        await ReadAsync();
        var received = IgnoreNextRequest();
        using var cancellation = new CancellationTokenSource();
        var canceled = _pool.SendAsync(_broker.View, PasswordsMessage.Create(null), cancellation.Token);
        await received;

        await cancellation.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => canceled);
        await ReadAsync();

        Assert.Equal(2, _broker.ConnectionCount);
    }

    private async Task ReadAsync() =>
        Assert.Empty(await _pool.SendAsync(_broker.View, PasswordsMessage.Create(null), default));

    private async Task WriteAsync()
    {
        var request = SetPasswordMessage.Create([PasswordChange.Remove("anna")]);
        Assert.Single(await _pool.SendAsync(_broker.View, request, default));
    }

    /// <returns>A task that completes when the broker has received the request.</returns>
    private Task IgnoreNextRequest()
    {
        var received = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _nextResponse = () =>
        {
            received.SetResult();
            return null;
        };
        return received.Task;
    }

    private string? Respond(short key, short version)
    {
        if (Interlocked.Exchange(ref _nextResponse, null) is { } respond)
            return respond();
        return key == ApiVersionsKey ? Versions : EmptyResponse;
    }
}
