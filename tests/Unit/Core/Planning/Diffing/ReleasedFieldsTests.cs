using static GitOpsKafka.Tests.Unit.Core.Planning.Diffing.Objects;

namespace GitOpsKafka.Tests.Unit.Core.Planning.Diffing;

public sealed class ReleasedFieldsTests
{
    private const string OwnedFields =
        """{"f:spec": {"f:partitions": {}, "f:config": {"f:retention.ms": {}, "f:cleanup.policy": {}}}}""";

    [Fact]
    public void Applied_field_that_is_no_longer_desired_is_removed() =>
        Assert.Equal(
            ["spec.config[cleanup.policy]: \"compact\" → absent"],
            Lines(
                Diff(
                    Topic("""{"partitions": 3, "config": {"retention.ms": 1}}"""),
                    Topic(
                        """{"partitions": 3, "config": {"retention.ms": 1, "cleanup.policy": "compact"}}""",
                        ManagedFields(ManagedFieldsEntry("gitopskafka", "Apply", OwnedFields))
                    )
                )
            )
        );

    [Fact]
    public void Map_that_is_no_longer_desired_is_removed_leaf_by_leaf() =>
        Assert.Equal(
            ["spec.config[cleanup.policy]", "spec.config[retention.ms]"],
            Diff(
                    Topic("""{"partitions": 3}"""),
                    Topic(
                        """{"partitions": 3, "config": {"retention.ms": 1, "cleanup.policy": "compact", "foreign": 1}}""",
                        ManagedFields(ManagedFieldsEntry("gitopskafka", "Apply", OwnedFields))
                    )
                )
                .Select(delta => delta.Path)
        );

    [Fact]
    public void Field_of_another_manager_is_kept() =>
        Assert.Empty(
            Diff(
                Topic("""{"partitions": 3}"""),
                Topic(
                    """{"partitions": 3, "config": {"retention.ms": 1}}""",
                    ManagedFields(
                        ManagedFieldsEntry("kubectl-edit", "Update", OwnedFields),
                        ManagedFieldsEntry("gitopskafka", "Update", OwnedFields)
                    )
                )
            )
        );

    [Fact]
    public void Field_that_is_shared_with_another_manager_is_kept() =>
        Assert.Equal(
            ["spec.config[cleanup.policy]"],
            Diff(
                    Topic("""{"partitions": 3}"""),
                    Topic(
                        """{"partitions": 3, "config": {"retention.ms": 1, "cleanup.policy": "compact"}}""",
                        ManagedFields(
                            ManagedFieldsEntry("gitopskafka", "Apply", OwnedFields),
                            ManagedFieldsEntry("helm", "Update", """{"f:spec": {"f:config": {"f:retention.ms": {}}}}""")
                        )
                    )
                )
                .Select(delta => delta.Path)
        );

    [Fact]
    public void Field_that_is_already_absent_is_not_a_difference() =>
        Assert.Empty(
            Diff(
                Topic("""{"partitions": 3}"""),
                Topic(
                    """{"partitions": 3, "config": {}}""",
                    ManagedFields(ManagedFieldsEntry("gitopskafka", "Apply", OwnedFields))
                )
            )
        );

    [Fact]
    public void Provenance_annotations_are_not_removed()
    {
        var fields = """{"f:metadata": {"f:annotations": {"f:gitopskafka.io/commit": {}, "f:team": {}}}}""";
        var live = Topic(
            "{}",
            "\"annotations\": {\"gitopskafka.io/commit\": \"a\", \"team\": \"shop\"}, "
                + ManagedFields(ManagedFieldsEntry("gitopskafka", "Apply", fields))
        );

        Assert.Equal(["metadata.annotations[team]: \"shop\" → absent"], Lines(Diff(Topic("{}"), live)));
    }

    [Fact]
    public void Keyed_list_entry_is_removed_as_a_whole_and_a_field_of_an_entry_individually()
    {
        var fields = """
            {"f:spec": {"f:ports": {"k:{\"port\":9092,\"protocol\":\"TCP\"}": {".": {}, "f:port": {}, "f:name": {}}, "k:{\"port\":9093,\"protocol\":\"TCP\"}": {".": {}, "f:port": {}}}}}
            """;
        var live = Objects.Of(
            ResourceType.Services,
            """{"ports": [{"port": 9092, "protocol": "TCP", "name": "plain"}, {"port": 9093, "protocol": "TCP"}]}""",
            ManagedFields(ManagedFieldsEntry("gitopskafka", "Apply", fields))
        );

        Assert.Equal(
            [
                "spec.ports[port=9092,protocol=TCP].name: \"plain\" → absent",
                "spec.ports[port=9093,protocol=TCP]: {\"port\": 9093, \"protocol\": \"TCP\"} → absent",
            ],
            Lines(Diff(Service("""{"ports": [{"port": 9092}]}"""), live))
        );
    }

    [Theory]
    [InlineData("", "metadata.ownerReferences[uid=7]")]
    [InlineData("""{"uid": "7"}""", "metadata.ownerReferences[uid=7].controller")]
    [InlineData("""{"uid": "7", "controller": true}""", null)]
    public void Atomic_owner_reference_is_replaced_as_a_whole(string desired, string? path)
    {
        var fields = """{"f:metadata": {"f:ownerReferences": {"k:{\"uid\":\"7\"}": {}}}}""";
        var live = Topic(
            "{}",
            "\"ownerReferences\": [{\"uid\": \"7\", \"controller\": true}, {\"uid\": \"8\"}], "
                + ManagedFields(ManagedFieldsEntry("gitopskafka", "Apply", fields))
        );

        var deltas = Diff(Topic("{}", $"\"ownerReferences\": [{desired}]"), live);

        Assert.Equal(path, deltas.SingleOrDefault()?.Path);
    }

    [Theory]
    [InlineData("gitopskafka")]
    [InlineData("kubectl")]
    public void Extra_key_is_removed_from_an_atomic_selector(string manager)
    {
        var live = Objects.Of(
            ResourceType.Services,
            """{"selector": {"app": "orders", "track": "canary"}}""",
            ManagedFields(ManagedFieldsEntry(manager, "Apply", """{"f:spec": {"f:selector": {}}}"""))
        );

        var deltas = Diff(Service("""{"selector": {"app": "orders"}}"""), live);

        Assert.Equal("spec.selector.track", Assert.Single(deltas).Path);
    }

    [Fact]
    public void Own_finalizer_is_removed_and_other_finalizers_are_kept()
    {
        var fields = """{"f:metadata": {"f:finalizers": {"v:\"gitopskafka.io/drain\"": {}}}}""";
        var live = Topic(
            "{}",
            "\"finalizers\": [\"gitopskafka.io/drain\", \"other.io/hold\"], "
                + ManagedFields(ManagedFieldsEntry("gitopskafka", "Apply", fields))
        );

        Assert.Equal(
            ["metadata.finalizers[gitopskafka.io/drain]: \"gitopskafka.io/drain\" → absent"],
            Lines(Diff(Topic("{}"), live))
        );
    }
}
