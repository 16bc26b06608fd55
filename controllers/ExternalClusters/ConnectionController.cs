using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.ExternalClusters;

/// <summary>
/// Applies and deletes the resource of an external server. That needs no response from the server, so a wrong address
/// can always be corrected.
/// </summary>
internal abstract class ConnectionController(string kind, ReportingApplier resources, ObjectWriter writer)
    : IKindController
{
    public string Kind => kind;

    public virtual Task<StepResult> ApplyAsync(ChangeRun run, CancellationToken cancellationToken) =>
        resources.ApplyAsync(run, cancellationToken);

    public async Task<StepResult> DeleteAsync(DeleteRun run, CancellationToken cancellationToken)
    {
        await writer.DeleteResourceAsync(run, cancellationToken);
        return run.Complete();
    }

    /// <summary>Reports nothing, because the status belongs to the loop that checks the connection.</summary>
    public Task ReportAsync(Run run, Health health, CancellationToken cancellationToken) => Task.CompletedTask;
}
