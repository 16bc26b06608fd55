using GitOpsKafka.Tests.Support.Generated.Model.Comparison;
using GitOpsKafka.Tests.Support.Generated.Model.Oracles;

namespace GitOpsKafka.Tests.Support.Generated.Model.Chains;

/// <summary>
/// The states that a campaign of chains must reach. Each is recognized by what the servers and the audit log recorded,
/// so a move that has stopped having its effect fails the campaign instead of passing unnoticed.
/// </summary>
internal static class RareStates
{
    public static ImmutableArray<(string Name, Func<StepRecord, bool> IsReachedIn)> All { get; } =
    [
        ("a handover within a namespace", step =>
            FindHandovers(step).Any(pair => pair.From.Namespace == pair.To.Namespace)
        ),
        ("a handover to another namespace", step =>
            FindHandovers(step).Any(pair => pair.From.Namespace != pair.To.Namespace)
        ),
        ("a handover to another parent", step =>
            FindHandovers(step).Any(pair => step.PreviousActive.ParentOf(pair.From) != step.Active.ParentOf(pair.To))
        ),
        ("a handover of a user", step => FindHandovers(step).Any(pair => pair.From.Kind == "KafkaUser")),
        ("a handover of a connector", step => FindHandovers(step).Any(pair => pair.From.Kind == "KafkaConnector")),
        ("a predecessor deleted with kubectl", step =>
            FindKubectlDeletions(step).Any(key => !step.Active.Contains(key))
        ),
        ("a resource recreated after kubectl delete", step =>
            FindKubectlDeletions(step).Any(key => Exists(step.After, key))
        ),
        ("an object declared twice", IsDeclaredTwice),
        ("a deletion on an external server", step =>
            step.Writes.Any(write => write.Verb == "delete" && IsExternal(write))
        ),
        ("a deletion that a delay or a protection holds", step =>
            Blocks(step, "DeletionDelayed") || Blocks(step, "DeletionProtected")
        ),
        ("a change held by a suspension", step => Blocks(step, "Paused")),
        ("a difference in the mode Observe", step => Blocks(step, "DriftReportOnly")),
        ("a write by the commit that sets Manage", WritesAfterSwitchToManage),
        ("a repair of a rejected commit that applies changes", AppliesAfterRejection),
        ("a retry during a commit for another namespace", RetriesDuringOtherCommit),
        ("a resource recreated with its namespace", RecreatesNamespace),
        ("a broker with a lost disk", step =>
            step.Events.Any(found =>
                found is PlatformEvent.DiskLost lost && lost.Pod.Contains("-brokers-", StringComparison.Ordinal)
            )
        ),
        ("a voter added again", step => step.Commit is null && Wrote(step, "add-voter")),
        ("replicas moved while a machine is lost", step => step.LostPods.Count > 0 && Wrote(step, "reassign")),
    ];

    public static IEnumerable<string> ReachedIn(ImmutableArray<StepRecord> steps) =>
        All.Where(state => steps.Any(state.IsReachedIn)).Select(state => state.Name);

    /// <summary>Returns the resources that were deleted while another resource took over their object.</summary>
    private static IEnumerable<(ResourceKey From, ResourceKey To)> FindHandovers(StepRecord step) =>
        from old in step.PreviousActive.Keys
        where Exists(step.Before, old) && !Exists(step.After, old)
        from name in step.PreviousActive.ObjectsOf(old)
        where step.Before.Get(name).Exists() && step.After.Get(name).Exists()
        from successor in step.Active.Declaring(name)
        where successor != old && !Exists(step.Before, successor) && Exists(step.After, successor)
        select (old, successor);

    private static IEnumerable<ResourceKey> FindKubectlDeletions(StepRecord step) =>
        from deleted in step.Incidents.OfType<Incident.ResourceDeleted>()
        where Exists(step.Before, deleted.Resource)
        where UidOf(step.After, deleted.Resource) != UidOf(step.Before, deleted.Resource)
        select deleted.Resource;

    private static bool IsDeclaredTwice(StepRecord step) =>
        step
            .Active.Keys.SelectMany(step.Active.ObjectsOf)
            .Any(name => step.Active.Declaring(name).Count(key => Exists(step.After, key)) > 1);

    private static bool WritesAfterSwitchToManage(StepRecord step) =>
        step.Writes.Any(write =>
            IsExternal(write) && step.Active.Declaring(write.Target).Any(key => step.PreviousActive.IsOnlyObserved(key))
        );

    private static bool AppliesAfterRejection(StepRecord step) =>
        step is { IsRejected: false, Previous.IsRejected: true }
        && step.Events.OfType<PlatformEvent.ChangeApplied>().Any();

    private static bool RetriesDuringOtherCommit(StepRecord step)
    {
        var applied = step
            .Events.OfType<PlatformEvent.ChangeApplied>()
            .Select(change => change.Resource.Namespace)
            .ToList();
        var failedBefore = step.Previous?.Events.OfType<PlatformEvent.ChangeFailed>().Select(failed => failed.Resource)
            ?? [];
        return step.Commit is not null
            && applied.Count > 0
            && step.Events.OfType<PlatformEvent.ChangeRequested>()
                .Any(retry => failedBefore.Contains(retry.Resource) && !applied.Contains(retry.Resource.Namespace));
    }

    private static bool RecreatesNamespace(StepRecord step) =>
        step
            .Incidents.OfType<Incident.NamespaceCreated>()
            .Any(created =>
                step.Events.Any(found =>
                    found is PlatformEvent.ChangeApplied && found.About.Namespace == created.Namespace
                )
            );

    private static bool Blocks(StepRecord step, string reason) =>
        step.Events.Any(found => found is PlatformEvent.ChangeBlocked blocked && blocked.Reason.Code == reason);

    private static bool Wrote(StepRecord step, string operation) =>
        step.Writes.Any(write => write.HadEffect && WriteMatching.OperationOf(write) == operation);

    private static bool IsExternal(PlatformWrite write) =>
        write.HadEffect && ObjectName.Parse(write.Target).Scope.EndsWith(".test", StringComparison.Ordinal);

    private static bool Exists(PlatformSnapshot snapshot, ResourceKey key) => UidOf(snapshot, key) is not null;

    private static string? UidOf(PlatformSnapshot snapshot, ResourceKey key) =>
        snapshot.Get(ObjectName.Of(key)).TextAt("metadata", "uid");
}
