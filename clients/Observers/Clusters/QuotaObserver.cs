using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Quotas;

namespace GitOpsKafka.Clients.Observers.Clusters;

/// <summary>Observes the quotas of the clusters that declare some.</summary>
internal class QuotaObserver(IKafkaAdminProvider kafka) : KindObserver<QuotasView>
{
    public override ResourceType Type => ResourceKinds.Clusters;

    public override ResourceType ServerType => Type;

    public override IEnumerable<ResourceKey> FindServers(ObservedState live) =>
        live.OfType(Type)
            .Values.Where(QuotaPlanning.AreDeclaredIn)
            .Select(found => ResourceKinds.ResourceOf(found.Key));

    public override Task<QuotasView> ObserveAsync(ResourceKey server, CancellationToken cancellationToken) =>
        ReadAsync(kafka.For(server), cancellationToken);

    public override Task ProbeAsync(ResourceKey server, CancellationToken cancellationToken) =>
        kafka.For(server).DescribeClusterAsync(cancellationToken);

    /// <summary>The first entries of a cluster may replace limits that others have set.</summary>
    public override async Task<ObservedState> AddPreviewStateAsync(
        ObservedState observed,
        Change change,
        CancellationToken cancellationToken
    ) =>
        change.Effects.OfType<SetClientQuota>().Any()
        && observed.Find(ResourceKinds.ObjectOf(change.Key)) is { } live
        && !QuotaPlanning.AreDeclaredIn(live)
            ? observed.WithView(change.Key, await ObserveAsync(change.Key, cancellationToken))
            : observed;

    public static async Task<QuotasView> ReadAsync(IKafkaAdmin admin, CancellationToken cancellationToken)
    {
        var cluster = await admin.DescribeClusterAsync(cancellationToken);
        return new QuotasView(cluster.ClusterId, await admin.DescribeQuotasAsync(cancellationToken));
    }
}
