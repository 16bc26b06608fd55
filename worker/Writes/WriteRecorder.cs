namespace GitOpsKafka.Worker.Writes;

/// <summary>
/// Records in the audit log the writes to Kafka, Kafka Connect and Kubernetes that belong to no change. The first
/// event is durable before the write is sent, and the second has the result. A loop that repeats a failing write adds
/// no events until the result differs. Thread-safe.
/// </summary>
internal sealed class WriteRecorder(
    IEventPublisher publisher,
    WorkerName worker,
    TimeProvider time,
    ILogger<WriteRecorder> logger
)
{
    /// <summary>A description lists ACLs or partitions, whose number is not limited.</summary>
    private const int MaxDescriptionLength = 16_384;

    /// <summary>A write that has had the same result for this long is recorded again.</summary>
    private static readonly TimeSpan RepeatInterval = TimeSpan.FromHours(1);

    /// <summary>The last event of each write that a loop is expected to repeat.</summary>
    private readonly ConcurrentDictionary<
        (ResourceKey Resource, string Description),
        PlatformEvent.WriteFinished
    > _repeatable = new();

    /// <summary>Performs a write, and records it unless it belongs to a change.</summary>
    /// <exception cref="ServerApiException">The write failed, or the audit log cannot record it.</exception>
    public async Task<T> RecordAsync<T>(ServerWrite write, Func<Task<T>> send, CancellationToken cancellationToken)
    {
        if (WriteScope.Current is { IsChange: true })
            return await send();

        var started = new PlatformEvent.WriteStarted(
            WriteScope.Current?.Resource ?? write.Server,
            write.Operation,
            write.Description.Length <= MaxDescriptionLength ? write.Description : Shorten(write.Description),
            worker.Value,
            time.GetUtcNow()
        );
        var earlier = FindEarlierAttempt(started);
        var starting = earlier is null ? PublishStartAsync(started, write, cancellationToken) : Task.CompletedTask;
        if (!write.CannotWait)
            await starting;

        // The requests that make up this write need no events of their own.
        LoopActivity.Current = null;

        var finished = earlier
            ?? new PlatformEvent.WriteFinished(
                started.Resource,
                started.Operation,
                started.Description,
                started.StartedAt,
                WriteResult.Unknown
            );
        var (result, isRepeated) = (WriteResult.Unknown, true);
        try
        {
            var response = await send();
            result = ResultOf(response);
            return response;
        }
        catch (KubernetesApiException race) when (race.IsConflict)
        {
            // Another writer was faster, so the next write of this object has another cause.
            (result, isRepeated) = (WriteResult.Rejected, false);
            throw;
        }
        catch (Exception failure)
            when (failure is ServerApiException { IsRejection: true } or KubernetesApiException { IsRejection: true })
        {
            result = WriteResult.Rejected;
            throw;
        }
        finally
        {
            await starting;
            if (result != earlier?.Result)
                await PublishResultAsync(finished with { Result = result }, isRepeated);
        }
    }

    /// <summary>A deletion returns whether it found something, and a partition request returns its errors.</summary>
    private static WriteResult ResultOf<T>(T response) =>
        response switch
        {
            false => WriteResult.Unchanged,
            IReadOnlyCollection<PartitionError> { Count: > 0 } => WriteResult.Rejected,
            _ => WriteResult.Applied,
        };

    private static string Shorten(string description) =>
        description[..description.LastIndexOf(' ', MaxDescriptionLength)] + " …";

    private PlatformEvent.WriteFinished? FindEarlierAttempt(PlatformEvent.WriteStarted write)
    {
        foreach (var expired in _repeatable.Where(entry => write.StartedAt - entry.Value.StartedAt >= RepeatInterval))
            _repeatable.TryRemove(expired);
        return _repeatable.GetValueOrDefault((write.Resource, write.Description));
    }

    private async Task PublishStartAsync(
        PlatformEvent.WriteStarted started,
        ServerWrite write,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await publisher.PublishAsync([started], cancellationToken);
        }
        catch (SpoolException failure) when (write.IsUrgent)
        {
            logger.WriteNotRecorded(failure, started.Resource, started.Description);
        }
        catch (SpoolException failure)
        {
            throw new ServerApiException(
                isRejection: false,
                $"the request was not sent, because the audit log cannot record it: {failure.Message}"
            );
        }
    }

    private async Task PublishResultAsync(PlatformEvent.WriteFinished finished, bool isRepeated)
    {
        // A successful reload is repeated until the broker sees the new certificate in its files.
        if (
            !isRepeated || finished is { Result: WriteResult.Applied or WriteResult.Unchanged, Operation: not "reload" }
        )
            _repeatable.TryRemove((finished.Resource, finished.Description), out _);
        else
            _repeatable[(finished.Resource, finished.Description)] = finished;
        try
        {
            // The write was sent, so record its result even if the process is stopping.
            await publisher.PublishAsync([finished], CancellationToken.None);
        }
        catch (SpoolException failure)
        {
            logger.WriteNotRecorded(failure, finished.Resource, finished.Description);
        }
    }
}
