using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Gating;

/// <summary>
/// Decides whether an effect may proceed now. A feature names its <see cref="EffectClass"/> and supplies facts, and
/// does not choose which of them count. Pure.
/// </summary>
public static class EffectGate
{
    /// <param name="pods">The names of the pods that the effect acts on, if any.</param>
    /// <returns>Null if the effect may proceed.</returns>
    public static Denial? Decide(EffectClass effect, GateFacts facts, params IEnumerable<string> pods) =>
        FindAll(facts, pods).FirstOrDefault(denial => effect.IsStoppedBy(denial.Blocker));

    private static IEnumerable<Denial> FindAll(GateFacts facts, IEnumerable<string> pods)
    {
        if (facts.IsCanceled)
            yield return new(Blocker.Cancellation, "a new request", "the operation was canceled; request it again");
        if (facts.Staleness is { } staleness)
            yield return Unconfirmed(Blocker.StaleRequest, staleness);
        if (facts.SuspendedResource is { } resource)
            yield return Suspended(Blocker.ResourceSuspension, resource, "this resource");
        if (facts.SuspendedSource is { } source)
            yield return Suspended(Blocker.SourceSuspension, source, $"{source}");
        if (facts.IsReconcilerPaused)
            yield return new(
                Blocker.ReconcilerPause,
                "reconciliation to be resumed",
                "reconciliation is paused; resume it to apply this change"
            );
        if (facts.IsSuperseded)
            yield return new(Blocker.NewerRequest, "the newer change to start", "a newer change replaces this one");
        if (facts.UnreadSource is { } unread)
            yield return new(
                Blocker.UnknownHead,
                $"{unread} to read a valid commit, because the next step cannot be undone",
                $"the newest commit of {unread} is unread or has errors; "
                    + "push a valid commit, or restore the access to the repository"
            );
        if (facts.Doubt is { } doubt)
            yield return Unconfirmed(Blocker.Unconfirmed, doubt);
        if (facts.Restore is { } restore)
            yield return new(Blocker.Restore, $"{restore.Holder} to finish", restore.Message);
        if (facts.MissingApproval is { } approval)
            yield return new(Blocker.Approval, "an approval", approval);
        if (facts.IsPaused)
            yield return Annotated(Blocker.Pause, MetadataKeys.Paused, "restarts are paused");
        if (pods.FirstOrDefault(pod => facts.HeldPods.Contains(pod)) is { } held)
            yield return Annotated(Blocker.Hold, MetadataKeys.Hold, $"{held} is held");
        if (facts.BudgetWait is { } recovery)
            yield return new(
                Blocker.ErrorBudget,
                recovery,
                $"clients are affected; wait for {recovery}, or set spec.monitoring.objectives.pauseChanges to false"
            );
        if (facts.IsOutsideWindow)
            yield return new(
                Blocker.Window,
                "a window in spec.rolling.windows to open",
                "no maintenance window is open; wait for the next one, or edit spec.rolling.windows"
            );
    }

    private static Denial Unconfirmed(Blocker blocker, string doubt) =>
        new(
            blocker,
            "the reconciler to confirm the change",
            $"{doubt}, so the reconciler must confirm this update, which cannot be undone"
        );

    private static Denial Suspended(Blocker blocker, ResourceKey key, string subject) =>
        new(
            blocker,
            $"{key} to be resumed",
            $"{subject} is suspended; to apply this change, run: {Suspension.ResumeCommand(key)}"
        );

    private static Denial Annotated(Blocker blocker, string annotation, string cause) =>
        new(blocker, $"annotation {annotation} to be removed", $"{cause}; remove the annotation {annotation}");
}
