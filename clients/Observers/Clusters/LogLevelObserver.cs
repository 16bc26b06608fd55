using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;

namespace GitOpsKafka.Clients.Observers.Clusters;

/// <summary>Observes the log levels of the brokers and controllers whose role declares some.</summary>
internal sealed class LogLevelObserver(IKafkaAdminProvider kafka) : KindObserver<LoggersView>
{
    public override ResourceType Type => ResourceKinds.Clusters;

    public override ResourceType ServerType => ResourceKinds.Clusters;

    public override IEnumerable<ResourceKey> FindServers(ObservedState live) =>
        from cluster in live.OfType(Type).Values
        where NodeLogLevels.FindConfirmed(cluster, live).Any()
        select ResourceKinds.ResourceOf(cluster.Key);

    /// <summary>Returns a view in which all nodes are unknown, because only their pods identify them.</summary>
    public override Task<LoggersView> ObserveAsync(ResourceKey server, CancellationToken cancellationToken) =>
        Task.FromResult(new LoggersView(ImmutableDictionary<string, ImmutableSortedDictionary<string, string>>.Empty));

    public override async Task<LoggersView> PreviewAsync(
        ResourceKey server,
        ObservedState live,
        CancellationToken cancellationToken
    )
    {
        var cluster = live.Find(ResourceKinds.ObjectOf(server));
        var nodes = NodeLogLevels.FindConfirmed(cluster, live).ToList();
        var levels = await Task.WhenAll(nodes.Select(node => TryReadAsync(server, node.Node, cancellationToken)));
        return new LoggersView(
            nodes
                .Zip(levels)
                .Where(pair => pair.Second is not null)
                .ToImmutableDictionary(
                    pair => LoggersView.KeyOf(pair.First.Desired.Pod, cluster),
                    pair => pair.Second!,
                    StringComparer.Ordinal
                )
        );
    }

    private async Task<ImmutableSortedDictionary<string, string>?> TryReadAsync(
        ResourceKey server,
        BrokerView node,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await kafka.For(server).DescribeLoggersAsync(node, cancellationToken);
        }
        catch (ServerApiException failure) when (!failure.IsRejection)
        {
            // The node stays unknown. A CLI that reaches only the brokers can still compare everything else.
            return null;
        }
    }
}
