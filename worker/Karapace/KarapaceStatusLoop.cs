using System.Collections.Immutable;
using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Controllers.Approvals;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Scheduling;
using GitOpsKafka.Platform.Approvals;
using GitOpsKafka.Platform.Kinds.Karapace;
using GitOpsKafka.Platform.Kinds.Karapace.Registries;
using GitOpsKafka.Platform.Kinds.Karapace.RestProxies;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Karapace;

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
