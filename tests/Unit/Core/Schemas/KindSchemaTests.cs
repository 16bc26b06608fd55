using GitOpsKafka.Core.CrdSchemas;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Tests.Unit.Core.Schemas;

public sealed class KindSchemaTests
{
    public static TheoryData<string> Kinds => AllKinds.Names;

    public static TheoryData<string> BoundedKinds =>
        [
            .. ResourceKinds
                .All.Select(kind => kind.Type.Kind)
                .Except([KafkaCluster.KindName, KafkaTopic.KindName, KafkaUser.KindName]),
        ];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Every_spec_field_has_a_description(string kind) =>
        Assert.Empty(
            Fields(SchemaOf(kind).Spec, "spec")
                .Where(field => field.Property.Description.Length == 0)
                .Select(field => field.Path)
        );

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Every_default_is_valid_for_its_field(string kind) =>
        Assert.Empty(
            Fields(SchemaOf(kind).Spec, "spec")
                .Where(field =>
                    field.Property.Default is { } value && !SchemaCheck.Check(field.Property.Node, value).IsEmpty
                )
                .Select(field => field.Path)
        );

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Lists_whose_items_have_an_id_or_a_name_are_keyed_by_it(string kind) =>
        Assert.Empty(
            Fields(SchemaOf(kind).Spec, "spec")
                .Where(field =>
                    field.Property.Node is SchemaNode.List { Key: null, Items: SchemaNode.Object item }
                    && (item.Find("id") ?? item.Find("name")) is not null
                    // Two parents of a route can have the same name, in different namespaces or sections.
                    && field.Property.Name != "parentRefs"
                    // A reset is one request, so the topics of two field managers must not be merged.
                    && field.Path != "spec.offsetReset.topics"
                )
                .Select(field => field.Path)
        );

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Patterns_are_anchored_and_match_the_same_strings_in_the_API_server(string kind) =>
        Assert.Empty(
            Fields(SchemaOf(kind).Spec, "spec")
                .Where(field =>
                    field.Property.Node is SchemaNode.Text { Pattern.Expression: var pattern }
                    && (
                        pattern.Contains("(?")
                        || pattern.Contains(@"\d")
                        || pattern.Contains(@"\w")
                        || pattern.Contains(@"\s")
                        || !pattern.StartsWith('^')
                        || !pattern.EndsWith('$')
                    )
                )
                .Select(field => field.Path)
        );

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Merge_key_of_each_list_matches_the_key_in_the_schema(string kind) =>
        Assert.All(Fields(SchemaOf(kind).Spec, "spec").Where(field => field.Property.Node is SchemaNode.List), field =>
            Assert.Equal(
                (field.Path, ((SchemaNode.List)field.Property.Node).Key),
                (field.Path, MergeKeys.Of(ResourceKinds.Get(kind).Type, field.Property.Name).SingleOrDefault()?.Name)
            )
        );

    /// <summary>
    /// Without an upper bound, the API server assumes the worst-case cost for every CEL rule that reads the field. No
    /// rule reads the value of an environment variable. Source:
    /// https://kubernetes.io/docs/reference/using-api/cel/#estimated-cost-limit.
    /// </summary>
    [Theory]
    [MemberData(nameof(BoundedKinds))]
    public void Lists_maps_and_strings_have_an_upper_bound(string kind) =>
        Assert.Empty(
            Fields(SchemaOf(kind).Spec, "spec")
                .Where(field =>
                    field.Property.Node
                        is SchemaNode.List { Count.Max: null }
                            or SchemaNode.Map { Count.Max: null }
                            or SchemaNode.Text { Allowed.IsEmpty: true, Length.Max: null }
                )
                .Select(field => field.Path)
                .Except(["spec.template.extraEnv[].value"])
        );

    [Fact]
    public void Schema_default_equals_the_deserialized_value_of_an_omitted_field()
    {
        var cluster = ResourceJson.Read<KafkaCluster>(
            JsonElement.Parse(
                """{"spec":{"version":"4.2.1","brokers":{"storage":{"volumes":[{"id":0,"size":"1Gi"}]}}}}"""
            )
        );

        Assert.Equal("3", DefaultOf("spec.brokers.replicas"));
        Assert.Equal(3, cluster.Spec.Brokers.Replicas);
        Assert.Equal("\"Retain\"", DefaultOf("spec.brokers.storage.reclaimPolicy"));
        Assert.Equal(ReclaimPolicy.Retain, cluster.Spec.Brokers.Storage!.ReclaimPolicy);
        Assert.Equal("\"10m\"", DefaultOf("spec.rolling.deadlinePerNode"));
        Assert.Equal("10m", cluster.Spec.Rolling.DeadlinePerNode);
        Assert.Equal("false", DefaultOf("spec.deletionProtection"));
        Assert.False(cluster.Spec.DeletionProtection);
    }

    [Fact]
    public void Object_with_nested_defaults_defaults_to_an_empty_object() =>
        Assert.Equal("{}", DefaultOf("spec.rolling"));

    [Fact]
    public void Optional_object_has_no_default() => Assert.Null(DefaultOf("spec.controllers"));

    [Fact]
    public void Volumes_are_keyed_by_id_and_conditions_by_type()
    {
        var cluster = SchemaOf("KafkaCluster");

        Assert.Equal(
            "id",
            Assert
                .IsType<SchemaNode.List>(
                    Fields(cluster.Spec, "spec")
                        .First(field => field.Path == "spec.brokers.storage.volumes")
                        .Property.Node
                )
                .Key
        );
        Assert.Equal(
            "type",
            Assert
                .IsType<SchemaNode.List>(
                    Fields(cluster.Status!, "status").Single(field => field.Path == "status.conditions").Property.Node
                )
                .Key
        );
    }

    [Fact]
    public void Computed_properties_are_not_in_the_schema() =>
        Assert.DoesNotContain(Fields(SchemaOf("KafkaTopic").Spec, "spec"), field =>
            field.Path is "spec.clusterKey" or "spec.key"
        );

    private static KindSchema SchemaOf(string kind) => KindSchema.Of(ResourceKinds.Get(kind));

    private static string? DefaultOf(string path) =>
        Fields(SchemaOf("KafkaCluster").Spec, "spec")
            .Single(field => field.Path == path)
            .Property.Default?.GetRawText();

    private static IEnumerable<(string Path, SchemaProperty Property)> Fields(SchemaNode node, string path) =>
        node switch
        {
            SchemaNode.Object fields => fields.Properties.SelectMany(property =>
                Fields(property.Node, $"{path}.{property.Name}").Prepend(($"{path}.{property.Name}", property))
            ),
            SchemaNode.List list => Fields(list.Items, $"{path}[]"),
            SchemaNode.Map map => Fields(map.Values, $"{path}[]"),
            _ => [],
        };
}
