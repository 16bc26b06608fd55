using System.Diagnostics;
using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Tracing;
using GitOpsKafka.Core.EventClusters;

namespace GitOpsKafka.Worker.EventClusters;

/// <summary>
/// Delivers the entries of the <see cref="RequestQueue"/> as the event pump delivers events: at least once, in order
/// per resource, and to the same handlers. An entry is removed only after its outcome is in the spool. Only one worker
/// may run the consumer at a time. Not thread-safe.
/// </summary>
internal sealed partial class RequestQueueConsumer(
    RequestQueueStore store,
    ChangeHandler handler,
    BlockReporter blockReporter,
    TimeProvider time,
    ILogger<RequestQueueConsumer> logger
)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxBackoff = TimeSpan.FromSeconds(15);

    private readonly List<Delivery> _running = [];
    private string? _lastError;

    /// <summary>Runs until it is canceled, and then waits for the canceled handlers.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        try
        {
            while (true)
            {
                await PollAsync(stopping.Token);
                await Task.Delay(PollInterval, time, cancellationToken);
            }
        }
        finally
        {
            await stopping.CancelAsync();
            await Task.WhenAll(_running.Select(delivery => delivery.Completion));
            RemoveCompleted();
        }
    }

    private async Task PollAsync(CancellationToken cancellationToken)
    {
        // Completed deliveries are removed before the read, so that the queue no longer has their entries.
        RemoveCompleted();
        try
        {
            if (await store.ReadAsync(cancellationToken) is { } queue)
                Dispatch(queue, cancellationToken);
            else
                await store.CreateAsync(cancellationToken);
            _lastError = null;
        }
        catch (KubernetesApiException failure)
        {
            if (_lastError != failure.Message)
                LogPollFailed(failure.Message);
            _lastError = failure.Message;
        }
    }

    private void Dispatch(RequestQueue queue, CancellationToken cancellationToken)
    {
        foreach (var delivery in _running.Where(delivery => queue.IsSuperseded(delivery.Request)))
            delivery.Superseded.Cancel();
        foreach (var request in queue.Entries)
        {
            if (_running.Exists(delivery => delivery.Request.Lane == request.Lane))
                continue;
            var superseded = new CancellationTokenSource();
            if (queue.IsSuperseded(request))
                superseded.Cancel();
            _running.Add(new Delivery(request, superseded, DeliverAsync(request, superseded.Token, cancellationToken)));
        }
    }

    /// <summary>Retries until the entry is handled and removed. Completes normally when it is canceled.</summary>
    private async Task DeliverAsync(
        QueuedRequest request,
        CancellationToken supersededToken,
        CancellationToken stoppingToken
    )
    {
        var isHandled = false;
        for (var attempt = 1; !stoppingToken.IsCancellationRequested; attempt++)
        {
            try
            {
                if (!isHandled)
                    await HandleAsync(request, attempt, supersededToken, stoppingToken);
                isHandled = true;
                await store.UpdateAsync(queue => queue.Remove(request), stoppingToken);
                return;
            }
            catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
            {
                return;
            }
            catch (Exception failure)
            {
                LogHandlingFailed(failure, attempt, request.Data.EventId, request.Data.About);
            }

            var backoff = TimeSpan.FromSeconds(Math.Min(attempt, MaxBackoff.TotalSeconds));
            await Task.Delay(backoff, time, stoppingToken)
                .ConfigureAwait(
                    ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext
                );
        }
    }

    private async Task HandleAsync(
        QueuedRequest entry,
        int attempt,
        CancellationToken supersededToken,
        CancellationToken stoppingToken
    )
    {
        using var span = Spans.Start("handle event", ActivityKind.Consumer, Spans.ParseContext(entry.TraceParent));
        try
        {
            // An entry has no time. A repair must not end because its request is old, and a fetch precedes each
            // irreversible write of a request that has a time.
            if (entry.Data is PlatformEvent.ChangeRequested request)
                await handler.HandleAsync(
                    request with
                    {
                        PublishedAt = time.GetUtcNow(),
                    },
                    attempt,
                    supersededToken,
                    stoppingToken
                );
            else
                await blockReporter.ReportAsync(entry.Data, supersededToken, stoppingToken);
        }
        catch (Exception failure) when (!stoppingToken.IsCancellationRequested)
        {
            span?.Fail(failure.GetType().Name);
            throw;
        }
    }

    private void RemoveCompleted()
    {
        foreach (var delivery in _running.FindAll(delivery => delivery.Completion.IsCompleted))
        {
            _running.Remove(delivery);
            delivery.Superseded.Dispose();
        }
    }

    [LoggerMessage(
        2402,
        LogLevel.Warning,
        "Failed to read the requested changes of the event cluster; retrying: {Reason}"
    )]
    private partial void LogPollFailed(string reason);

    [LoggerMessage(
        2403,
        LogLevel.Warning,
        "Attempt {Attempt} to handle event {EventId} of {ResourceKey} failed and will be retried"
    )]
    private partial void LogHandlingFailed(Exception exception, int attempt, string eventId, ResourceKey resourceKey);

    private sealed record Delivery(QueuedRequest Request, CancellationTokenSource Superseded, Task Completion);
}
