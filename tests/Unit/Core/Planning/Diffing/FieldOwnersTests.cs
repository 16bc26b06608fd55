using static GitOpsKafka.Tests.Unit.Core.Planning.Diffing.Objects;

namespace GitOpsKafka.Tests.Unit.Core.Planning.Diffing;

public sealed class FieldOwnersTests
{
    [Fact]
    public void Owners_are_the_managers_of_the_fields_that_differ()
    {
        var live = Topic(
            """{"partitions": 6, "replicationFactor": 3, "config": {"retention.ms": 1}}""",
            ManagedFields(
                ManagedFieldsEntry("kubectl-edit", "Update", """{"f:spec": {"f:partitions": {}}}"""),
                ManagedFieldsEntry("kubectl", "Apply", """{"f:spec": {"f:config": {"f:retention.ms": {}}}}"""),
                ManagedFieldsEntry("helm", "Update", """{"f:spec": {"f:replicationFactor": {}}}"""),
                ManagedFieldsEntry("gitopskafka", "Apply", """{"f:spec": {"f:partitions": {}}}"""),
                ManagedFieldsEntry("gitopskafka-status", "Apply", """{"f:spec": {"f:partitions": {}}}""")
            )
        );

        var owners = FieldOwners.Of(live, Diff(Topic("""{"partitions": 3, "config": {"retention.ms": 2}}"""), live));

        Assert.Equal(["kubectl", "kubectl-edit"], owners.AsEnumerable());
    }

    [Fact]
    public void Owners_are_found_inside_keyed_entries_and_for_atomic_lists()
    {
        var live = StatefulSet(
            """{"template": {"spec": {"containers": [{"name": "kafka", "image": "kafka:1", "args": ["a"]}]}}}""",
            ManagedFields(
                ManagedFieldsEntry(
                    "kubectl-set",
                    "Update",
                    """{"f:spec": {"f:template": {"f:spec": {"f:containers": {"k:{\"name\":\"kafka\"}": {"f:image": {}}}}}}}"""
                ),
                ManagedFieldsEntry(
                    "helm",
                    "Update",
                    """{"f:spec": {"f:template": {"f:spec": {"f:containers": {"k:{\"name\":\"kafka\"}": {"f:args": {}}}}}}}"""
                )
            )
        );

        var image = Diff(
            StatefulSet("""{"template": {"spec": {"containers": [{"name": "kafka", "image": "kafka:2"}]}}}"""),
            live
        );
        var arguments = Diff(
            StatefulSet("""{"template": {"spec": {"containers": [{"name": "kafka", "args": ["b"]}]}}}"""),
            live
        );

        Assert.Equal("kubectl-set", Assert.Single(FieldOwners.Of(live, image)));
        Assert.Equal("helm", Assert.Single(FieldOwners.Of(live, arguments)));
    }

    [Fact]
    public void Only_GitOpsKafka_field_managers_that_act_for_a_person_are_reported()
    {
        var managers = typeof(MetadataKeys)
            .GetFields()
            .Where(field => field.Name.EndsWith("Manager", StringComparison.Ordinal))
            .Select(field => (string)field.GetRawConstantValue()!)
            // Objects of 0.2.0 have the first two.
            .Concat(["gitopskafka-scaling", "gitopskafka-cli-suspend", "gitopskafkaesque"]);
        var live = Topic(
            """{"partitions": 6}""",
            ManagedFields([
                .. managers.Select(manager =>
                    ManagedFieldsEntry(manager, "Apply", """{"f:spec": {"f:partitions": {}}}""")
                ),
            ])
        );

        Assert.Equal(
            [
                "gitopskafka-cli",
                "gitopskafka-cli-suspend",
                "gitopskafka-install",
                "gitopskafka-setup",
                "gitopskafkaesque",
            ],
            FieldOwners.Of(live, Diff(Topic("""{"partitions": 3}"""), live)).AsEnumerable()
        );
    }

    [Fact]
    public void Removed_field_has_no_owner() =>
        Assert.Empty(FieldOwners.Of(Topic("{}"), Diff(Topic("""{"partitions": 3}"""), Topic("{}"))));
}
