using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Planning;

namespace GitOpsKafka.Tests.Unit.Core.Planning.Clusters;

public sealed class RenderedClusterTests
{
    private readonly KafkaCluster _cluster = (KafkaCluster)World.Cluster().Value;

    [Fact]
    public void Objects_are_rendered_again_only_for_another_input()
    {
        var first = RenderedCluster.Of(_cluster, "uid-1", null);

        Assert.Same(first, RenderedCluster.Of(_cluster, "uid-1", null));
        Assert.All(RenderedCluster.Of(_cluster, "uid-2", null).Objects, child => Assert.True(child.IsOwnedBy("uid-2")));
        Assert.NotSame(RenderedCluster.Of(_cluster, "uid-2", null), RenderedCluster.Of(_cluster, "uid-2", "3.8"));
    }

    [Fact]
    public void Comparison_is_repeated_when_the_live_object_changes()
    {
        var rendered = RenderedCluster.Of(_cluster, "uid-1", null);
        var service = rendered.Objects.First(child => child.Key.Type == ResourceType.Services);
        var edited = service.ToNode();
        edited["spec"]!["type"] = "NodePort";

        var unchanged = rendered.Compare(service, Observe(service));

        Assert.False(unchanged.MustApply);
        Assert.Same(unchanged, rendered.Compare(service, Observe(service)));
        Assert.True(rendered.Compare(service, Observe(KubeObject.Of(ResourceType.Services, edited))).MustApply);
        Assert.Null(rendered.Compare(service, Observe()).Live);
    }

    private static ObservedState Observe(params KubeObject[] services) =>
        new(ObservedState.Unknown.Objects.Add(ResourceType.Services, services.ToImmutableDictionary(live => live.Key)));
}
