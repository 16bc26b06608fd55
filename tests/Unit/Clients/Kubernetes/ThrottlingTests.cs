using System.Diagnostics;
using System.Net;
using GitOpsKafka.Clients.Kubernetes;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Clients.Kubernetes;

public sealed class ThrottlingTests
{
    private const string Secret =
        """{"apiVersion":"v1","kind":"Secret","metadata":{"namespace":"streaming","name":"orders","resourceVersion":"2"}}""";

    private static readonly ObjectKey Key = new(ResourceType.Secrets, "streaming", "orders");

    [Theory]
    [InlineData("PATCH", 429, "7", 7)]
    [InlineData("POST", 429, null, 1)]
    [InlineData("GET", 429, "soon", 1)]
    [InlineData("GET", 429, "Sun, 01 Mar 2026 08:00:45 GMT", 45)]
    [InlineData("GET", 429, "Sun, 01 Mar 2026 07:00:00 GMT", 0)]
    [InlineData("GET", 429, "3600", null)]
    [InlineData("GET", 503, "2", 2)]
    [InlineData("GET", 503, null, null)]
    [InlineData("POST", 504, "2", null)]
    [InlineData("GET", 403, "2", null)]
    public void Delay_follows_retry_after(string method, int status, string? header, int? seconds)
    {
        var time = new FakeTimeProvider(new DateTimeOffset(2026, 3, 1, 8, 0, 0, TimeSpan.Zero));
        using var response = new HttpResponseMessage((HttpStatusCode)status);
        if (header is not null)
            response.Headers.TryAddWithoutValidation("Retry-After", header);

        Assert.Equal(seconds, (int?)new RetryBudget(time).NextDelay(new HttpMethod(method), response)?.TotalSeconds);
    }

    [Fact]
    public async Task Throttled_write_is_retried_after_the_delay()
    {
        await using var server = await ThrottleAsync(times: 1, retryAfter: "1", Secret);
        using var api = server.Connect();
        var started = Stopwatch.GetTimestamp();

        Assert.True(await api.DeleteAsync(Key, "uid-1", CancellationToken.None));

        Assert.True(Stopwatch.GetElapsedTime(started) > TimeSpan.FromSeconds(0.95));
        Assert.Equal(2, server.Requests.Count(request => request.Body.Contains("uid-1", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task Throttled_watch_is_reopened()
    {
        await using var server = await ThrottleAsync(
            times: 3,
            retryAfter: "0",
            $$"""{"type":"ADDED","object":{{Secret}}}""" + "\n"
        );
        using var api = server.Connect();

        var events = await api.WatchAsync(ResourceType.Secrets, null, null, "1", CancellationToken.None).ToListAsync();

        Assert.Equal((1, 4), (events.Count, server.Requests.Count));
    }

    [Fact]
    public async Task Request_fails_after_ten_retries()
    {
        await using var server = await ThrottleAsync(times: 100, retryAfter: "0", Secret);
        using var api = server.Connect();

        var failure = await Assert.ThrowsAsync<KubernetesApiException>(() => api.GetAsync(Key, CancellationToken.None));

        Assert.Equal((HttpStatusCode.TooManyRequests, 11), (failure.Status, server.Requests.Count));
    }

    [Fact]
    public async Task Burst_of_writes_is_limited_and_delays_no_read()
    {
        var allSlotsUsed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var release = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var received = 0;
        await using var server = await ApiServerFake.StartAsync(
            async (request, response) =>
            {
                if (request.Method == "DELETE")
                {
                    if (Interlocked.Increment(ref received) == ApiClient.MaxConcurrentRequests)
                        allSlotsUsed.SetResult();
                    await release.Task;
                }

                await response.WriteAsync(Secret);
            }
        );
        using var api = server.Connect();
        using var cancellation = new CancellationTokenSource();
        var writes = Enumerable
            .Range(0, ApiClient.MaxConcurrentRequests * 2)
            .Select(_ => api.DeleteAsync(Key, "uid-1", CancellationToken.None))
            .ToList();
        var canceled = api.DeleteAsync(Key, "uid-2", cancellation.Token);

        await allSlotsUsed.Task;
        var read = await api.GetAsync(Key, CancellationToken.None);
        var sent = api.RequestCount;
        await cancellation.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => canceled);
        release.SetResult();

        Assert.DoesNotContain(false, await Task.WhenAll(writes));
        Assert.Equal((Key, ApiClient.MaxConcurrentRequests + 1L), (read!.Key, sent));
        Assert.Equal(writes.Count, received);
    }

    private static Task<ApiServerFake> ThrottleAsync(int times, string retryAfter, string body) =>
        ApiServerFake.StartAsync(
            (_, response) =>
            {
                if (Interlocked.Decrement(ref times) < 0)
                    return response.WriteAsync(body);
                response.StatusCode = StatusCodes.Status429TooManyRequests;
                response.Headers.RetryAfter = retryAfter;
                return response.WriteAsync("Too many requests, please try again later.");
            }
        );
}
