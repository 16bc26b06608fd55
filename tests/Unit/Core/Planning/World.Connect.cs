using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connect.Rendering;

namespace GitOpsKafka.Tests.Unit.Core.Planning;

internal sealed partial class World
{
    private readonly Dictionary<ResourceKey, ImmutableSortedDictionary<string, ConnectorView>> _connectors = [];

    /// <summary>
    /// Returns the KafkaConnect <c>shop</c>, which has two workers and uses the cluster <c>orders</c>.
    /// </summary>
    /// <param name="spec">Additional spec fields, as a JSON fragment.</param>
    public static DesiredResource Connect(string spec = """ "config":{} """) =>
        Manifest("KafkaConnect", "shop", $$""" "clusterRef":{"name":"orders"},"replicas":2, {{spec}} """);

    /// <summary>Returns the KafkaConnector <c>letters</c>, which runs on the KafkaConnect <c>shop</c>.</summary>
    /// <param name="config">The connector's configuration, as a JSON object.</param>
    /// <param name="spec">Additional spec fields, as a JSON fragment.</param>
    public static DesiredResource Connector(
        string config = """{"file":"/tmp/letters","topic":"letters"}""",
        string spec = """ "state":"running" """
    ) =>
        Manifest(
            "KafkaConnector",
            "letters",
            $$""" "connectRef":{"name":"shop"},"class":"FileStreamSource","config":{{config}}, {{spec}} """
        );

    /// <summary>Returns the KafkaMirror <c>legacy</c>, which runs on the KafkaConnect <c>shop</c>.</summary>
    public static DesiredResource Mirror() =>
        Manifest(
            "KafkaMirror",
            "legacy",
            """ "connectRef":{"name":"shop"},"sourceRef":{"name":"old"},"topics":{"include":["orders.*"]} """
        );

    /// <summary>Adds the objects that are rendered from a live KafkaConnect.</summary>
    public World HasWorkersOf(DesiredResource connect)
    {
        var value = (KafkaConnect)connect.Value;
        foreach (
            var child in ConnectRenderer.Render(
                value,
                Uid(connect.Manifest.Key),
                ConnectReferences.Of(value, Observed, out _)!
            )
        )
            Store(child, null);
        return this;
    }

    /// <summary>
    /// Sets the connectors that Kafka Connect reports. Without arguments, it reports that it has none.
    /// </summary>
    public World HasConnectors(params ConnectorView[] views)
    {
        _connectors[ResourceKey.Of(KafkaConnect.KindName, "streaming", "shop")] = views.ToImmutableSortedDictionary(
            view => view.Config["name"],
            view => view,
            StringComparer.Ordinal
        );
        return this;
    }
}
