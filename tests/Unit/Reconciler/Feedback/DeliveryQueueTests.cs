using System.Diagnostics.Metrics;
using GitOpsKafka.Reconciler.Feedback;
using GitOpsKafka.Tests.Support.Git;
using GitOpsKafka.Tests.Unit.Core.Planning;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Reconciler.Feedback;

public sealed class DeliveryQueueTests : IDisposable
{
    private readonly FakeTimeProvider _time = new();
    private readonly CancellationTokenSource _stop = new(TimeSpan.FromMinutes(1));
    private readonly Meter _meter = new("DeliveryQueueTests");
    private readonly MeterListener _listener = new();
    private readonly MemoryLog<FeedbackLoop> _log = new();
    private readonly ConcurrentDictionary<string, long> _results = new();
    private readonly ConcurrentQueue<(string Message, TimeSpan At)> _attempts = new();
    private readonly DeliveryQueue<string> _queue;
    private Func<string, DeliveryException?> _fail = _ => null;

    public DeliveryQueueTests()
    {
        var counter = _meter.CreateCounter<long>("deliveries");
        _listener.SetMeasurementEventCallback<long>(
            (_, count, labels, _) => _results.AddOrUpdate((string)labels[3].Value!, count, (_, sum) => sum + count)
        );
        _listener.EnableMeasurementEvents(counter);
        var reporter = new DeliveryReporter(counter, World.Commit.Source, "notification", _log);
        _queue = new DeliveryQueue<string>(SendAsync, reporter, _time);
    }

    public void Dispose()
    {
        _listener.Dispose();
        _meter.Dispose();
        _stop.Dispose();
    }

    [Fact]
    public async Task Failure_is_retried_with_backoff_and_logged_once()
    {
        _fail = _ => _attempts.Count <= 4 ? new DeliveryException("unavailable") : null;
        _queue.Add("a", "a");

        await RunUntilDeliveredAsync(1, TimeSpan.FromMilliseconds(250));

        var times = _attempts.Select(attempt => attempt.At).ToList();
        Assert.All(Enumerable.Range(0, 4), retry =>
            Assert.True((times[retry + 1] - times[retry]).TotalSeconds >= 1 << retry)
        );
        Assert.Equal(4, _results["failed"]);
        Assert.Single(_log.Lines, line => line.Contains("unavailable", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Requested_delay_pauses_all_messages()
    {
        _fail = _ =>
            _attempts.Count == 1 ? new DeliveryException("limit") { RetryAfter = TimeSpan.FromMinutes(2) } : null;
        _queue.Add("a", "a");
        _queue.Add("b", "b");

        await RunUntilDeliveredAsync(2, TimeSpan.FromSeconds(10));

        Assert.Equal(["a", "a", "b"], _attempts.Select(attempt => attempt.Message));
        Assert.True(_attempts.ElementAt(1).At - _attempts.First().At >= TimeSpan.FromMinutes(2));
    }

    [Fact]
    public async Task Failing_message_does_not_delay_others_and_is_not_retried_after_a_newer_one()
    {
        _fail = message => message is "stuck" or "pending" ? new DeliveryException("unavailable") : null;
        _queue.Add("a", "stuck");
        _queue.Add("b", "pending");
        _queue.Add("b", "success");
        _queue.Add("c", "other");

        await RunUntilDeliveredAsync(2, TimeSpan.FromSeconds(10), minSteps: 5);

        Assert.Equal(["stuck", "pending", "success", "other"], _attempts.Take(4).Select(attempt => attempt.Message));
        Assert.All(_attempts.Skip(4), attempt => Assert.Equal("stuck", attempt.Message));
    }

    [Fact]
    public async Task Oldest_and_permanently_failing_messages_are_dropped()
    {
        _fail = message => message == "5" ? new DeliveryException("rejected") { IsPermanent = true } : null;
        for (var index = 0; index < DeliveryQueue<string>.Capacity + 5; index++)
            _queue.Add($"{index}", $"{index}");

        await RunUntilDeliveredAsync(DeliveryQueue<string>.Capacity - 1, TimeSpan.FromSeconds(10));

        Assert.Equal(
            Enumerable.Range(5, 100).Select(index => $"{index}"),
            _attempts.Select(attempt => attempt.Message)
        );
        Assert.Equal(6, _results["dropped"]);
    }

    private Task SendAsync(string message, CancellationToken cancellationToken)
    {
        _attempts.Enqueue((message, _time.GetUtcNow() - _time.Start));
        return _fail(message) is { } failure ? Task.FromException(failure) : Task.CompletedTask;
    }

    private async Task RunUntilDeliveredAsync(int count, TimeSpan step, int minSteps = 0)
    {
        var running = _queue.RunAsync(_stop.Token);
        for (var steps = 0; steps < minSteps || _results.GetValueOrDefault("delivered") < count; steps++)
        {
            _time.Advance(step);
            await Task.Delay(1, _stop.Token);
        }

        await _stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
    }
}
