using GitOpsKafka.Tests.Support.Generated.Model.Fields;
using static GitOpsKafka.Tests.Simulation.Generated.Crashes.WrittenWorkloads;

namespace GitOpsKafka.Tests.Simulation.Generated.Crashes;

/// <summary>Commits that must not take effect, each followed by one that must not release it either.</summary>
internal static class BlockedWorkloads
{
    private const string Guard = """{"spec": {"allowDataLoss": false}}""";

    private static readonly ResourceKey Cluster = ResourceKey.Of("KafkaCluster", "streaming", "orders");
    private static readonly ResourceKey Topic = ResourceKey.Of("KafkaTopic", "streaming", "orders.v1");

    private static readonly ManifestSet Plain = Baselines.Get("single-node").Manifests;
    private static readonly ManifestSet Guarded = Patch(Plain, Cluster, Guard);

    public static Workload GuardedRemoval { get; } =
        Create("guarded-removal", minutes: 0, Guarded, Guarded.Without(Topic), Plain.Without(Topic));

    public static IEnumerable<Workload> All() => InOwnCluster().Concat(InObservedCluster());

    private static IEnumerable<Workload> InOwnCluster()
    {
        yield return GuardedRemoval;

        const string Cut = """{"spec": {"config": {"retention.ms": 3600000}}}""";
        yield return Create("guarded-edit", minutes: 0, Guarded, Patch(Guarded, Topic, Cut), Patch(Plain, Topic, Cut));

        var locked = Patch(Plain, Topic, """{"spec": {"deletionProtection": true}}""");
        var removed = locked.Without(Topic);
        yield return Create("protected-removal", minutes: 0, locked, removed, Touch(removed, Cluster));

        var delayed = Patch(Plain, Cluster, """{"spec": {"deletionDelay": "24h"}}""");
        yield return Create("long-delay", minutes: 0, delayed, delayed.Without(Topic), Plain.Without(Topic));
    }

    private static IEnumerable<Workload> InObservedCluster()
    {
        const string Manage = """{"spec": {"mode": "Manage", "allowDeletion": true}}""";
        var cluster = ResourceKey.Of("ExternalKafkaCluster", "streaming", "legacy");
        var topic = ResourceKey.Of("KafkaTopic", "streaming", "legacy.orders");
        var observed = Baselines.Get("external-drifted").Manifests;
        var removed = observed.Without(topic);
        yield return Create("observed-removal", minutes: 0, removed, observed, Patch(removed, cluster, Manage));

        var guarded = Patch(observed, cluster, Guard);
        var managed = Patch(guarded, cluster, Manage);
        yield return Create("guarded-switch", minutes: 0, guarded.Without(topic), guarded, managed);
    }
}
