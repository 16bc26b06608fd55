namespace GitOpsKafka.Worker.Runner.Reporting;

/// <summary>Writes statuses for a loop that retries, and logs a repeated failure only once. Thread-safe.</summary>
internal sealed class LoopStatusWriter(StatusWriter writer, TimeProvider time, ILogger logger)
{
    private readonly MessageDeduplicator _failures = new(time);

    /// <summary>
    /// Writes a status unless the resource has changed since it was cached. That is not a failure, because the watch
    /// event for the newer version starts another pass.
    /// </summary>
    /// <param name="status">The status, which is serialized as its runtime type.</param>
    public Task TryWriteIfUnchangedAsync(KubeObject live, object status, CancellationToken cancellationToken) =>
        TryAsync(live, () => writer.WriteIfUnchangedAsync(live, status, cancellationToken));

    /// <summary>
    /// Derives the status again if the resource has changed, so that it keeps what a change has recorded.
    /// </summary>
    public Task TryUpdateAsync<T>(KubeObject live, Func<KubeObject, T> status, CancellationToken cancellationToken)
    {
        var resource = new TrackedResource(live.Key);
        resource.Confirm(live);
        return TryAsync(live, () => writer.WriteAsync(resource, status, cancellationToken));
    }

    private async Task TryAsync(KubeObject live, Func<Task> write)
    {
        try
        {
            await write();
            _failures.Clear(live);
        }
        catch (KubernetesApiException exception)
        {
            if (_failures.IsNew(live, exception.Message))
                logger.StatusUpdateFailed(exception, live.ToString());
        }
    }
}
