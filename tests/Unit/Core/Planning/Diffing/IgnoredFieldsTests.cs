namespace GitOpsKafka.Tests.Unit.Core.Planning.Diffing;

public sealed class IgnoredFieldsTests
{
    private const string Containers = "spec.template.spec.containers";

    private static readonly KubeObject Rendered = StatefulSet(
        """
        {"metadata":{"name":"orders-brokers","labels":{"gitopskafka.io/cluster":"orders","a.io/x":"1","b.io/x":"1"}},
         "spec":{"replicas":3,"template":{"spec":{"priorityClassName":"high","tolerations":[{"key":"a"}],
           "containers":[{"name":"kafka","image":"kafka"},{"name":"exporter","image":"exporter"}]}}}}
        """
    );

    private static readonly KubeObject Live = StatefulSet(
        """
        {"metadata":{"name":"orders-brokers","labels":{"gitopskafka.io/cluster":"other","a.io/x":"2","b.io/x":"2"}},
         "spec":{"replicas":2,"template":{"spec":{"tolerations":[{"key":"b"}],
           "containers":[{"name":"mesh"},{"name":"kafka","image":"x"},{"name":"exporter","image":"y"}]}}}}
        """
    );

    [Theory]
    [InlineData("metadata.labels[a.io/x]", "metadata.labels[a.io/x]")]
    [InlineData("metadata.labels[b.io/*]", "metadata.labels[b.io/x]")]
    [InlineData("metadata.labels", "metadata.labels[a.io/x]", "metadata.labels[b.io/x]")]
    [InlineData("spec.template.spec.priorityClassName", "spec.template.spec.priorityClassName")]
    [InlineData("spec.template.spec.tolerations", "spec.template.spec.tolerations")]
    [InlineData(Containers + "[name=kafka].image", Containers + "[name=kafka].image")]
    [InlineData(Containers + "[*].image", Containers + "[name=exporter].image", Containers + "[name=kafka].image")]
    [InlineData(Containers + "[name=mesh].image")]
    [InlineData("spec.replicas")]
    [InlineData("spec[*]")]
    [InlineData("/spec/replicas")]
    public void Rule_hides_exactly_the_differences_that_it_names(string path, params string[] hidden) =>
        Assert.Equal(hidden, Differences(Rendered).Except(Differences(Ignoring(path))));

    [Theory]
    [InlineData("StatefulSet", null, true)]
    [InlineData(null, "orders-brokers", true)]
    [InlineData("Service", "orders-brokers", false)]
    [InlineData("StatefulSet", "orders-controllers", false)]
    public void Target_selects_objects_by_kind_and_name(string? kind, string? name, bool applies)
    {
        var kept = Ignoring("metadata.labels", new DriftIgnoreTarget { Kind = kind, Name = name });

        Assert.Equal(applies ? "2" : "1", kept.Label("a.io/x"));
    }

    [Fact]
    public void Ignored_list_entry_keeps_its_position()
    {
        var containers = Ignoring(Containers + "[name=mesh]").At("spec", "template", "spec", "containers")!.Value;

        Assert.Equal(
            ["mesh", "kafka", "exporter"],
            containers.EnumerateArray().Select(entry => $"{entry.GetProperty("name")}")
        );
    }

    private static KubeObject Ignoring(string path, DriftIgnoreTarget? target = null) =>
        IgnoredFields.KeepLive(Rendered, Live, new() { Ignore = [new() { Paths = [path], Target = target }] });

    private static IEnumerable<string> Differences(KubeObject desired) =>
        ObjectDiff.Between(desired, Live, MetadataKeys.FieldManager).Select(delta => delta.Path);

    private static KubeObject StatefulSet(string json) =>
        KubeObject.Of(ResourceType.StatefulSets, JsonNode.Parse(json)!);
}
