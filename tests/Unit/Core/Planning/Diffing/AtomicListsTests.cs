using GitOpsKafka.Core.Kinds.Users;
using static GitOpsKafka.Tests.Unit.Core.Planning.Diffing.Objects;

namespace GitOpsKafka.Tests.Unit.Core.Planning.Diffing;

public sealed class AtomicListsTests
{
    [Fact]
    public void Keyed_list_whose_entries_have_owners_is_merged() =>
        Assert.Empty(
            ListenerDeltas(
                ManagedFieldsEntry("helm", "Apply", """{"f:spec": {"f:listeners": {"k:{\"name\":\"billing\"}": {}}}}""")
            )
        );

    [Fact]
    public void Field_that_a_commit_removes_from_an_acl_is_a_delta() =>
        Assert.Equal(["spec.acls"], AclDeltas("prefixed", "gitopskafka", isApplied: false));

    [Fact]
    public void Field_that_kubectl_adds_to_an_acl_is_drift() =>
        Assert.Equal(["spec.acls"], AclDeltas("prefixed", "kubectl", isApplied: true));

    [Fact]
    public void Field_that_mutating_admission_adds_to_an_acl_is_not_drift() =>
        Assert.Empty(AclDeltas("prefixed", "gitopskafka", isApplied: true));

    [Fact]
    public void Default_of_an_acl_is_not_drift() => Assert.Empty(AclDeltas("literal", "kubectl", isApplied: true));

    private static string[] ListenerDeltas(params string[] owners)
    {
        var manifest = ClusterOf("""{"listeners": [{"name": "clients", "port": 9092}]}""");
        var live = ClusterOf(
            """
            {"listeners": [
              {"name": "clients", "port": 9092, "type": "internal", "authentication": {"type": "oauth"}},
              {"name": "billing", "port": 9093, "type": "internal", "tls": false}]}
            """,
            ManagedFields(owners)
        );
        return [.. ObjectDiff.OfManifest(manifest, live, isApplied: false).Select(delta => delta.Path)];
    }

    private static string[] AclDeltas(string livePatternType, string owner, bool isApplied)
    {
        var manifest = Of(ResourceKinds.Users, """{"acls": [{"resource": {"type": "topic", "name": "orders"}}]}""", "");
        var live = Of(
            ResourceKinds.Users,
            $$"""
            {"acls": [{"resource": {"type": "topic", "name": "orders", "patternType": "{{livePatternType}}"},
              "host": "*", "permission": "allow"}]}
            """,
            ManagedFields(
                ManagedFieldsEntry(owner, "Apply", """{"f:spec": {"f:acls": {}}}"""),
                ManagedFieldsEntry("helm", "Apply", """{"f:spec": {"f:quotas": {}}}""")
            )
        );
        return [.. ObjectDiff.OfManifest(manifest, live, isApplied).Select(delta => delta.Path)];
    }
}
