using System.Text.Json.Nodes;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.Deletions;

/// <summary>Writes the mark of <see cref="ConfirmedDeletions"/>. Thread-safe.</summary>
internal sealed class DeletionMarker(IKubernetesApi kubernetes, ILogger<DeletionMarker> logger)
{
    private static readonly ApplyOptions Options = new(MetadataKeys.DeletionManager);

    /// <summary>Marks the resource of a deletion that has passed its check, unless it keeps its object.</summary>
    /// <returns>The result of the step if the resource has changed since the check; otherwise null.</returns>
    public async Task<StepResult?> MarkAsync(DeleteRun run, CancellationToken cancellationToken)
    {
        if (run.IsObjectDeleted || run.IsMarkRejected || KeptObjects.IsKept(run.Change))
            return null;
        run.IsMarked |= ConfirmedDeletions.IsMarked(run.Live);
        if (!ConfirmedDeletions.NeedsMark(run.Live))
            return null;

        var metadata = new JsonObject
        {
            ["resourceVersion"] = run.Live.ResourceVersion,
            ["annotations"] = new JsonObject { [MetadataKeys.DesiredHash] = ConfirmedDeletions.Mark },
        };
        try
        {
            var patch = run.Live.ToApplyPatch("metadata", metadata);
            run.Resource.Confirm(await kubernetes.ApplyAsync(patch, Options, cancellationToken));
            run.IsMarked = true;
        }
        catch (KubernetesApiException outdated) when (outdated.IsConflict)
        {
            return new StepResult.Replan();
        }
        catch (KubernetesApiException rejection) when (rejection.IsRejection && !run.Live.IsTerminating)
        {
            // An admission policy that is newer than the resource can deny every update and still allow the deletion.
            run.IsMarkRejected = true;
            logger.DeletionNotMarked(rejection, run.Request.Resource);
        }

        return null;
    }
}
