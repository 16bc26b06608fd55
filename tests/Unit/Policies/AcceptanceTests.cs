using GitOpsKafka.Core.Policies;

namespace GitOpsKafka.Tests.Unit.Policies;

public sealed class AcceptanceTests
{
    private const string Autoscaler = """
        , {"manager": "hpa", "operation": "Update", "fieldsV1": {"f:spec": {"f:replicas": {} } } }
        """;

    [Theory]
    [InlineData("orders", 1, "", true)]
    [InlineData("orders", 5, Autoscaler, true)]
    [InlineData("other", 1, "", false)]
    public void Version_outlasts_a_generation_with_the_same_applied_fields(
        string cluster,
        int replicas,
        string managers,
        bool isFound
    )
    {
        var applied = Registry(1, "orders", 1, "");
        var acceptance = Acceptance.None.After(DesiredResource.FromManifest(applied), applied);

        Assert.Equal(isFound, acceptance.FindVersion(Registry(2, cluster, replicas, managers)) is not null);
    }

    private static KubeObject Registry(int generation, string cluster, int replicas, string managers) =>
        KubeObject.Of(
            ResourceKinds.Get("SchemaRegistry").Type,
            JsonElement.Parse(
                $$"""
                {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "SchemaRegistry",
                 "metadata": {"name": "schemas", "namespace": "streaming", "generation": {{generation}},
                   "labels": {"{{MetadataKeys.Source}}": "platform"},
                   "managedFields": [{"manager": "{{MetadataKeys.FieldManager}}", "operation": "Apply",
                     "fieldsV1": {"f:spec": {"f:clusterRef": {"f:name": {} } } } } {{managers}}]},
                 "spec": {"clusterRef": {"name": "{{cluster}}"}, "replicas": {{replicas}} } }
                """
            )
        );
}
