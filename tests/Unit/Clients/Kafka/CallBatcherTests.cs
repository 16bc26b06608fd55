using GitOpsKafka.Clients.Kafka.Calls;

namespace GitOpsKafka.Tests.Unit.Clients.Kafka;

public sealed class CallBatcherTests
{
    private readonly List<(string[] Names, TaskCompletionSource<IReadOnlyList<string>> Response)> _requests = [];
    private readonly CallBatcher<string, string> _batcher;

    public CallBatcherTests() =>
        _batcher = new(
            name => name,
            name => name.Length,
            20,
            names =>
            {
                var response = new TaskCompletionSource<IReadOnlyList<string>>();
                lock (_requests)
                    _requests.Add(([.. names], response));
                return response.Task;
            }
        );

    [Fact]
    public async Task First_call_is_sent_immediately_and_later_calls_are_batched()
    {
        var orders = _batcher.RequestAsync("orders", default);
        var bills = _batcher.RequestAsync("bills", default);
        var stock = _batcher.RequestAsync("stock", default);
        Assert.Equal(
            [
                ["orders"],
            ],
            SentBatches()
        );

        await RespondAsync(0, orders);
        await RespondAsync(1, bills, stock);

        Assert.Equal(
            [
                ["orders"],
                ["bills", "stock"],
            ],
            SentBatches()
        );
        Assert.Equal(["of orders", "of bills", "of stock"], await Task.WhenAll(orders, bills, stock));
    }

    [Fact]
    public async Task Call_after_an_idle_period_is_sent()
    {
        var orders = _batcher.RequestAsync("orders", default);
        await RespondAsync(0, orders);

        var bills = _batcher.RequestAsync("bills", default);
        await RespondAsync(1, bills);

        Assert.Equal(
            [
                ["orders"],
                ["bills"],
            ],
            SentBatches()
        );
    }

    [Fact]
    public async Task Failed_request_fails_only_its_own_calls()
    {
        var orders = _batcher.RequestAsync("orders", default);
        var bills = _batcher.RequestAsync("bills", default);

        _requests[0].Response.SetException(new TimeoutException("no broker"));
        await Assert.ThrowsAsync<TimeoutException>(() => orders);
        await RespondAsync(1, bills);

        Assert.Equal("of bills", await bills);
    }

    [Fact]
    public async Task Request_never_contains_the_same_name_twice()
    {
        var orders = _batcher.RequestAsync("orders", default);
        var bills = _batcher.RequestAsync("bills", default);
        var duplicate = _batcher.RequestAsync("bills", default);

        await RespondAsync(0, orders);
        await RespondAsync(1, bills);
        await RespondAsync(2, duplicate);

        Assert.Equal(
            [
                ["orders"],
                ["bills"],
                ["bills"],
            ],
            SentBatches()
        );
    }

    [Fact]
    public async Task Call_that_exceeds_the_weight_limit_is_sent_alone()
    {
        var first = _batcher.RequestAsync("orders", default);
        var heavy = _batcher.RequestAsync("a-very-long-name-of-a-topic", default);
        var bills = _batcher.RequestAsync("bills", default);

        await RespondAsync(0, first);
        await RespondAsync(1, heavy);
        await RespondAsync(2, bills);

        Assert.Equal(
            [
                ["orders"],
                ["a-very-long-name-of-a-topic"],
                ["bills"],
            ],
            SentBatches()
        );
    }

    [Fact]
    public async Task Call_that_is_canceled_while_queued_is_not_sent()
    {
        using var cancellation = new CancellationTokenSource();
        var orders = _batcher.RequestAsync("orders", default);
        var bills = _batcher.RequestAsync("bills", cancellation.Token);
        var stock = _batcher.RequestAsync("stock", default);

        await cancellation.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => bills);
        await RespondAsync(0, orders);
        await RespondAsync(1, stock);

        Assert.Equal(
            [
                ["orders"],
                ["stock"],
            ],
            SentBatches()
        );
    }

    private string[][] SentBatches()
    {
        lock (_requests)
            return [.. _requests.Select(request => request.Names)];
    }

    private async Task RespondAsync(int request, params Task<string>[] calls)
    {
        // The batcher completes a call shortly before it sends the next request, so wait for that request.
        while (SentBatches().Length <= request)
            await Task.Yield();
        var (names, response) = _requests[request];
        response.SetResult([.. names.Select(name => $"of {name}")]);
        await Task.WhenAll(calls);
    }
}
