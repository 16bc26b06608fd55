using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;
using GitOpsKafka.Clients.Kafka.Protocol;

namespace GitOpsKafka.Tests.Unit.Clients.Kafka;

public sealed class KafkaBatcherTests
{
    private readonly TaskCompletionSource _firstResponse = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly List<string> _requests = [];

    [Fact]
    public async Task Rejected_request_is_split_until_only_the_invalid_call_fails()
    {
        var calls = CallAll(ErrorCode.InvalidRequest, "first", "a", "bad", "c", "d");

        var failure = await Assert.ThrowsAsync<ServerApiException>(() => calls[2]);

        Assert.True(failure.IsRejection);
        Assert.Equal(["first", "a", "c", "d"], await Task.WhenAll(calls[0], calls[1], calls[3], calls[4]));
        Assert.Equal(["first", "a bad c d", "a bad", "a", "bad", "c d"], _requests);
    }

    [Fact]
    public async Task Request_that_timed_out_is_not_repeated()
    {
        var calls = CallAll(ErrorCode.RequestTimedOut, "first", "a", "bad");

        await Assert.ThrowsAsync<ServerApiException>(() => calls[1]);
        await Assert.ThrowsAsync<ServerApiException>(() => calls[2]);

        Assert.Equal(["first", "a bad"], _requests);
    }

    [Fact]
    public async Task Shared_read_starts_after_its_callers_and_survives_a_canceled_caller()
    {
        var reads = 0;
        var read = KafkaBatcher.Share(async () =>
        {
            var number = ++reads;
            await _firstResponse.Task;
            return number;
        });
        using var cancellation = new CancellationTokenSource();
        var canceled = read(cancellation.Token);
        Task<int>[] later = [read(default), read(default)];

        await cancellation.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => canceled);
        _firstResponse.SetResult();

        Assert.Equal((2, 2), (await later[0], await later[1]));
    }

    [Fact]
    public void Write_with_a_string_above_the_protocol_limit_fills_a_request() =>
        Assert.Equal(WriteBatch.MaxWeight, WriteBatch.Weight(1, "orders", new string('x', short.MaxValue + 1)));

    /// <summary>Queues the calls behind the first one. A request that contains "bad" fails as a whole.</summary>
    private Task<string>[] CallAll(ErrorCode error, params string[] names)
    {
        var batcher = new KafkaBatcher<string, string>(name => name, _ => 1, 100, SendAsync);
        Task<string>[] calls = [.. names.Select(name => batcher.RequestAsync(name, default))];
        _firstResponse.SetResult();
        return calls;

        async Task<IReadOnlyList<CallResult<string>>> SendAsync(IReadOnlyList<string> batch)
        {
            _requests.Add(string.Join(' ', batch));
            await _firstResponse.Task;
            if (batch.Contains("bad", StringComparer.Ordinal))
                throw KafkaErrors.ToException("create topics", new Error(error));
            return [.. batch.Select(name => new CallResult<string>(name))];
        }
    }
}
