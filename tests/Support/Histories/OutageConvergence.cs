using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>Compares the simulated servers with the desired state of an outage history.</summary>
internal static class OutageConvergence
{
    private static readonly ResourceKey Cluster = Key(KafkaCluster.KindName, "orders");
    private static readonly ResourceKey Registry = Key(SchemaRegistry.KindName, "shop");
    private static readonly ResourceKey Connect = Key(KafkaConnect.KindName, "shop");

    /// <summary>
    /// Returns the resources that are not Ready, differ on their server, or should have been deleted.
    /// </summary>
    /// <param name="desired">All resources, including those that are applied with kubectl.</param>
    public static async Task<HashSet<ResourceKey>> FindDifferingAsync(
        SimulationEnvironment environment,
        Revision desired,
        bool usesKubectl
    )
    {
        ObservedState observed;
        try
        {
            observed = await ObserveAsync(environment);
        }
        catch (ServerApiException)
        {
            // The pods of a server are not ready yet.
            return [Cluster];
        }

        var revision = environment.Repository.RevisionOf(environment.Repository.Head);
        var differing = Planner
            .Plan(revision, observed, PlanPolicy.Default, includeInProgress: true)
            .Changes.Select(change => change.Key)
            .ToHashSet();
        differing.UnionWith(desired.Resources.Keys.Where(key => !IsReady(key, observed)));
        differing.UnionWith(FindLeftovers(observed, usesKubectl).Where(key => !desired.Resources.ContainsKey(key)));
        return differing;
    }

    private static bool IsReady(ResourceKey key, ObservedState observed) =>
        observed.Find(ResourceKinds.ObjectOf(key)) is { } live
        && live.IsConditionTrue("Ready")
        && live.At("status", "observedGeneration")?.GetInt64() == live.Generation;

    /// <summary>A topic or subject stays on its server when its resource is deleted with kubectl.</summary>
    private static IEnumerable<ResourceKey> FindLeftovers(ObservedState observed, bool usesKubectl) =>
        [
            .. ResourceKinds.All.SelectMany(kind => observed.OfType(kind.Type).Keys).Select(ResourceKinds.ResourceOf),
            .. observed.Users[Cluster].Keys.Select(name => Key(KafkaUser.KindName, name)),
            .. observed.Connectors[Connect].Keys.Select(name => Key(KafkaConnector.KindName, name)),
            .. observed.Topics[Cluster].Keys.Where(_ => !usesKubectl).Select(name => Key(KafkaTopic.KindName, name)),
            .. observed
                .Registries[Registry]
                .Subjects.Keys.Where(_ => !usesKubectl)
                .Select(name => Key(Schema.KindName, name)),
        ];

    private static async Task<ObservedState> ObserveAsync(SimulationEnvironment environment)
    {
        var objects = WatchScope
            .All(null)
            .Select(scope => scope.Type)
            .ToImmutableDictionary(
                type => type,
                type => environment.Kubernetes.Store.List(type, null).Items.ToImmutableDictionary(live => live.Key)
            );
        var kafka = environment.Kafka.For(Cluster);
        return new ObservedState(objects)
            .WithView(Cluster, await kafka.DescribeTopicsAsync(null, default))
            .WithView(Cluster, await kafka.DescribeUsersAsync(null, default))
            .WithView(Cluster, await kafka.DescribeBrokerConfigsAsync(default))
            .WithView(Registry, await environment.Kafka.ForRegistry(Registry).DescribeAsync([], default))
            .WithView(Connect, await environment.Connects.For(Connect).DescribeConnectorsAsync(default));
    }

    private static ResourceKey Key(string kind, string name) => ResourceKey.Of(kind, PlatformManifests.Namespace, name);
}
