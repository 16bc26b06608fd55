using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds.Karapace;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Karapace.RestProxies;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Worker.Approvals;

namespace GitOpsKafka.Worker.Karapace;

/// <summary>Keeps the status of every SchemaRegistry and RestProxy up to date.</summary>
internal sealed class KarapaceStatusLoop(
    WorkTracker workTracker,
    WorkerAssignment assignment,
    StatusWriter status,
    PodProblemLoop podProblems,
    ReceivedApprovals approvals
) : StatusLoop(workTracker, assignment, status, podProblems)
{
    private static readonly ImmutableArray<ResourceType> Subjects = ResourceKinds.AppliedIn(SchemaRegistry.KindName);

    /// <summary>Also watches users, as which the pods authenticate, and schemas, which the status counts.</summary>
    public override LoopSettings Settings { get; } =
        SettingsFor([ResourceKinds.Registries, ResourceKinds.Proxies], type =>
            WatchCaches.IsWorkloadType(type) || type == ResourceKinds.Users || Subjects.Contains(type)
        );

    public override void Subscribe(Action<Predicate<KubeObject>> trigger)
    {
        base.Subscribe(trigger);
        approvals.Received += key =>
        {
            if (key.Kind == ResourceKinds.Registries.Kind)
                trigger(live => ResourceKinds.ResourceOf(live.Key) == key);
        };
    }

    protected override object? StatusOf(KubeObject live, ObservedState observed, DateTimeOffset now)
    {
        if (live.IsTerminating || !IsOwned(live))
            return null;

        var key = ResourceKinds.ResourceOf(live.Key);
        if (approvals.Find(key, Approval.Of(live)) is { } granted)
            observed = observed.WithView(key, granted);
        return KarapaceStatus.Of(live, observed, WorkTracker.Get(key), now);
    }
}
