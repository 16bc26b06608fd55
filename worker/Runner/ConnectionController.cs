namespace GitOpsKafka.Worker.Runner;

/// <summary>
/// Applies and deletes the resource of an external server or a repository. That needs no response from the server, so a
/// wrong address can always be corrected.
/// </summary>
internal class ConnectionController<T>(ReportingApplier resources, ObjectWriter writer) : IKindController
    where T : Resource
{
    public string Kind => typeof(T).Name;

    public virtual Task<StepResult> ApplyAsync(ChangeRun run, CancellationToken cancellationToken) =>
        resources.ApplyAsync(run, cancellationToken);

    public async Task<StepResult> DeleteAsync(DeleteRun run, CancellationToken cancellationToken)
    {
        await writer.DeleteResourceAsync(run, cancellationToken);
        return run.Complete();
    }

    /// <summary>Reports nothing, because the status belongs to the loop or the reconciler that connects.</summary>
    public Task ReportAsync(Run run, Health health, CancellationToken cancellationToken) => Task.CompletedTask;
}
