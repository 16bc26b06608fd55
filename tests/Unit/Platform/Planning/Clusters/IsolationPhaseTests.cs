using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Security;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using static GitOpsKafka.Platform.Kinds.Clusters.Security.IsolationPhase;

namespace GitOpsKafka.Tests.Unit.Platform.Planning.Clusters;

public sealed class IsolationPhaseTests
{
    private static readonly DesiredResource Secured = World.Desired(
        """
        {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "KafkaCluster", "metadata": {"name": "orders", "namespace": "streaming"},
         "spec": {"version": "4.2.1", "controllers": {"replicas": 1}, "brokers": {"replicas": 3}, "internalTls": true,
                  "authorization": {"type": "simple"}, "isolateInternalPrincipals": true} }
        """
    );

    private static KafkaCluster Cluster => (KafkaCluster)Secured.Value;

    [Theory]
    [InlineData(Shared, Shared, null, Isolating, Shared)]
    [InlineData(Shared, Isolating, Shared, Isolating, Isolating)]
    [InlineData(Isolating, Isolating, null, Isolated, Isolating)]
    [InlineData(Isolating, Isolated, Isolating, Isolated, Isolating)]
    [InlineData(Isolating, Isolated, null, Isolated, null)]
    [InlineData(Isolated, Isolated, Isolating, Isolated, Isolated)]
    [InlineData(Isolated, Shared, Isolated, Isolated, Isolated)]
    public void Phase_advances_only_when_all_nodes_run_it_and_never_goes_back(
        IsolationPhase nodes,
        IsolationPhase files,
        IsolationPhase? reported,
        IsolationPhase desired,
        IsolationPhase? reached
    )
    {
        var written = new World().HasNodesOf(InPhase(files)).Observed;
        var observed = new World()
            .Has(Secured, json => json["status"]!["internalPrincipals"] = reported?.ToString())
            .HasNodesOf(InPhase(nodes))
            .Edit(
                key => key.Type == ResourceType.ConfigMaps,
                json => json["data"] = DataOf(written, $"{json["metadata"]!["name"]}")
            )
            .Observed;

        Assert.Equal(desired, PrincipalIsolation.DesiredPhase(Cluster, observed));
        Assert.Equal(reached, PrincipalIsolation.FindReached(Cluster, observed));
    }

    private static JsonNode DataOf(ObservedState observed, string name) =>
        observed.Find(new ObjectKey(ResourceType.ConfigMaps, "streaming", name))!.ToNode()["data"]!.DeepClone();

    private static DesiredResource InPhase(IsolationPhase phase) =>
        Secured with
        {
            Value = Cluster with { Layout = Cluster.Layout with { Isolation = phase } },
        };
}
