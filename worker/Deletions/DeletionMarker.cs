namespace GitOpsKafka.Worker.Deletions;

/// <summary>Writes the mark of <see cref="ConfirmedDeletions"/>. Thread-safe.</summary>
internal sealed class DeletionMarker(IKubernetesApi kubernetes, ILogger<DeletionMarker> logger)
{
    /// <summary>Marks the resource of a deletion that has passed its check, unless no finalizer needs the mark.</summary>
    /// <returns>The result of the step if the resource has changed since the check; otherwise null.</returns>
    public async Task<StepResult?> MarkAsync(DeleteRun run, CancellationToken cancellationToken)
    {
        var isRelease = ClusterReleases.IsRelease(run.Change);
        if (run.IsObjectDeleted || run.IsMarkRejected || (KeptObjects.IsKept(run.Change) && !isRelease))
            return null;
        run.IsMarked |= ConfirmedDeletions.IsMarked(run.Live);
        // A later commit can turn a deletion into a release, or the reverse.
        var hasOtherMark =
            !run.Live.IsTerminating
            && ConfirmedDeletions.IsMarked(run.Live)
            && ConfirmedDeletions.IsReleased(run.Live) != isRelease;
        if (!ConfirmedDeletions.NeedsMark(run.Live) && !hasOtherMark)
            return null;

        var mark = isRelease ? ConfirmedDeletions.ReleaseMark : ConfirmedDeletions.Mark;
        try
        {
            var patch = Preconditions.Require(run.Live.ToAnnotationPatch(MetadataKeys.DesiredHash, mark), run.Live);
            run.Resource.Confirm(await kubernetes.ApplyAsync(patch, ApplyOptions.WorkerPatch, cancellationToken));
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
