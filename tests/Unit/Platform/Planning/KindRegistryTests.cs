using GitOpsKafka.Platform.Kinds;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Topics;

namespace GitOpsKafka.Tests.Unit.Platform.Planning;

public sealed class KindRegistryTests
{
    [Fact]
    public void Built_in_kinds_have_unique_names_and_follow_the_kinds_that_they_reference()
    {
        var registry = new KindRegistry([]);

        foreach (var kind in BuiltInKinds.All)
            registry.Add(kind);

        Assert.Equal(BuiltInKinds.All.Select(kind => kind.Name), registry.All.Select(kind => kind.Name));
    }

    [Fact]
    public void Kind_with_a_taken_name_is_rejected()
    {
        var registry = new KindRegistry([ClusterKind.Instance]);

        var error = Assert.Throws<ArgumentException>(() => registry.Add(ClusterKind.Instance));

        Assert.Contains("uses a name of kind KafkaCluster", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Kind_that_references_an_unknown_kind_is_rejected()
    {
        var registry = new KindRegistry([]);

        var error = Assert.Throws<ArgumentException>(() => registry.Add(TopicKind.Instance));

        Assert.Contains("references kind KafkaCluster", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Kind_cannot_be_added_after_the_first_read()
    {
        var registry = new KindRegistry([ClusterKind.Instance]);
        Assert.Equal(-1, registry.IndexOf(KafkaTopic.KindName));

        Assert.Throws<InvalidOperationException>(() => registry.Add(TopicKind.Instance));
    }
}
