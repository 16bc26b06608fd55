using System.Buffers;
using GitOpsKafka.Core.CrdSchemas;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Tests.Support.Admission;
using GitOpsKafka.Webhook.Admission;
using GitOpsKafka.Webhook.Serving;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Webhook;

public sealed class ContainerDeletionTests
{
    private const string ClaimUid = "uid-of-the-claim";

    [Theory]
    [InlineData("Retain", false, false)]
    [InlineData("Delete", true, false)]
    [InlineData("Delete", false, true)]
    public void Namespace_is_deleted_only_if_its_cluster_neither_retains_nor_protects_its_volumes(
        string policy,
        bool isProtected,
        bool isAllowed
    )
    {
        var cluster = JsonNode.Parse(Reviews.Prod)!;
        cluster["spec"]!["brokers"]!["storage"]!["reclaimPolicy"] = policy;
        cluster["spec"]!["deletionProtection"] = isProtected;

        var response = Delete("streaming", Observe(KubeObject.Of(ResourceKinds.Clusters, cluster), Claim()));

        Assert.Equal(isAllowed, response.IsAllowed());
    }

    [Fact]
    public void Volumes_of_a_deleted_cluster_protect_only_their_own_namespace()
    {
        var observed = Observe(Claim());

        Assert.EndsWith(
            "has 1 retained PVC of prod; to delete the data of prod, delete that resource and run: "
                + "kubectl -n streaming delete pvc -l gitopskafka.io/cluster=prod --wait=false [GEN-187]",
            Delete("streaming", observed).Message(),
            StringComparison.Ordinal
        );
        Assert.True(Delete("shop", observed).IsAllowed());
    }

    [Fact]
    public void Deleted_PVC_does_not_protect_its_namespace() =>
        Assert.True(Delete("streaming", Observe(Claim(deletedAt: "2027-01-01T00:00:00Z"))).IsAllowed());

    [Theory]
    [InlineData(0, "", false)]
    [InlineData(0, "delete until 1999-01-01", false)]
    [InlineData(0, "delete until 2099-01-01", true)]
    [InlineData(3, "", true)]
    public void PVC_needs_an_approval_unless_its_broker_was_removed(int broker, string approval, bool isAllowed)
    {
        var cluster = JsonNode.Parse(Reviews.Prod)!;
        cluster["spec"]!["brokers"]!["replicas"] = 3;
        var observed = Observe(KubeObject.Of(ResourceKinds.Clusters, cluster));
        var name = $"data-0-prod-brokers-{broker}";
        var claim = Claim().ToNode();
        claim["metadata"]!["name"] = name;
        claim["metadata"]!["annotations"] = new JsonObject { ["gitopskafka.io/approve"] = approval };

        var response = Delete(name, observed, Claim().Key.Type, claim.ToJsonString());

        Assert.Equal(isAllowed, response.IsAllowed());
    }

    [Theory]
    [InlineData("prod-cluster-ca-key", "cluster", null, "", false)]
    [InlineData("prod-cluster-ca-key", "cluster", "uid-of-a-deleted-cluster", "", true)]
    [InlineData("prod-clients-ca-key", "volume", null, "", false)]
    [InlineData("prod-clients-ca-key", "volume", ClaimUid, "", false)]
    [InlineData("prod-clients-ca-key", "deleted volume", ClaimUid, "", true)]
    [InlineData("prod-clients-ca-key", "cluster", null, "delete until 2099-01-01", true)]
    [InlineData("prod-brokers-certs", "cluster", null, "", true)]
    public void Key_of_a_CA_needs_an_approval_while_its_cluster_or_a_retained_volume_exists(
        string name,
        string live,
        string? owner,
        string approval,
        bool isAllowed
    )
    {
        var observed = Observe(
            live == "cluster"
                ? KubeObject.Of(ResourceKinds.Clusters, JsonNode.Parse(Reviews.Prod)!)
                : Claim(live == "volume" ? null : "2027-01-01T00:00:00Z")
        );
        var owners = owner is null ? "" : $$"""{"uid": "{{owner}}"}""";
        var secret = $$"""
            {"metadata": {"name": "{{name}}", "labels": {"gitopskafka.io/cluster": "prod"},
               "annotations": {"gitopskafka.io/approve": "{{approval}}"}, "ownerReferences": [{{owners}}]} }
            """;

        var response = Delete(name, observed, ResourceType.Secrets, secret);

        Assert.Equal(isAllowed, response.IsAllowed());
    }

    [Fact]
    public void Stale_caches_deny_the_deletion_of_what_may_be_guarded()
    {
        const string Guarded = """{"metadata": {"labels": {"gitopskafka.io/retained-volumes": "true"} } }""";
        Assert.False(Delete("streaming", observed: null, ResourceType.Namespaces, Guarded).IsAllowed());
        Assert.True(Delete("scratch", observed: null).IsAllowed());
        Assert.False(Delete(Claim().Key.Name, observed: null, Claim().Key.Type, $"{Claim().Json}").IsAllowed());
        Assert.False(Delete("kafkatopics.gitopskafka.io", observed: null, CrdWriter.Definitions).IsAllowed());
        Assert.True(Delete("kafkatopics.kafka.strimzi.io", observed: null, CrdWriter.Definitions).IsAllowed());
    }

    [Theory]
    [InlineData("kafkaclusters.gitopskafka.io", false)]
    [InlineData("kafkaoperations.operations.gitopskafka.io", false)]
    [InlineData("kafkatopics.gitopskafka.io", false)]
    [InlineData("kafkatopics.kafka.strimzi.io", true)]
    public void CRD_is_deleted_only_if_no_resource_exists(string name, bool isAllowed)
    {
        var observed = Observe(KubeObject.Of(ResourceKinds.Clusters, JsonNode.Parse(Reviews.Prod)!));

        Assert.Equal(isAllowed, Delete(name, observed, CrdWriter.Definitions).IsAllowed());
        Assert.True(Delete(name, Observe(), CrdWriter.Definitions).IsAllowed());
    }

    [Theory]
    [InlineData(OperationPhase.Running, "live", "", false)]
    [InlineData(OperationPhase.Running, "unknown", "", false)]
    [InlineData(OperationPhase.Running, "live", "delete until 1999-01-01", false)]
    [InlineData(OperationPhase.Running, "live", "delete until 2099-01-01", true)]
    [InlineData(OperationPhase.Running, "terminating", "", true)]
    [InlineData(OperationPhase.Running, "deleted", "", true)]
    [InlineData(OperationPhase.Waiting, "live", "", true)]
    [InlineData(OperationPhase.Succeeded, "unknown", "", true)]
    public void Record_of_a_running_operation_needs_an_approval_while_its_cluster_stays(
        OperationPhase phase,
        string state,
        string approval,
        bool isAllowed
    )
    {
        const string Prod = "KafkaCluster/streaming/prod";
        var cluster = JsonNode.Parse(Reviews.Prod)!;
        if (state == "terminating")
            cluster["metadata"]!["deletionTimestamp"] = "2027-01-01T00:00:00Z";
        var observed = state == "deleted" ? Observe() : Observe(KubeObject.Of(ResourceKinds.Clusters, cluster));
        var record = new KafkaOperation
        {
            Spec = new()
            {
                Type = "replacement",
                Target = "1",
                Resource = Prod,
                Parent = Prod,
            },
            Status = new() { Phase = phase },
        };
        var json = record.ToObject().ToNode();
        json["metadata"]!["annotations"] = new JsonObject { [MetadataKeys.Approve] = approval };

        var response = Delete(record.Key.Name, state == "unknown" ? null : observed, record.Key.Type, $"{json}");

        Assert.Equal(isAllowed, response.IsAllowed());
        if (!isAllowed && state == "live")
            Assert.Contains($"'gitopskafka operations cancel {record.Key.Name} -n streaming'", response.Message());
    }

    private static KubeObject Claim(string? deletedAt = null)
    {
        var json = JsonNode.Parse(
            """
            {"apiVersion": "v1", "kind": "PersistentVolumeClaim",
             "metadata": {"name": "data-0-prod-brokers-0", "namespace": "streaming",
               "labels": {"gitopskafka.io/cluster": "prod", "gitopskafka.io/role": "broker"}}}
            """
        )!;
        json["metadata"]!["uid"] = ClaimUid;
        if (deletedAt is not null)
            json["metadata"]!["deletionTimestamp"] = deletedAt;
        return KubeObject.Of(ResourceType.PersistentVolumeClaims, json);
    }

    private static ObservedState Observe(params KubeObject[] objects) =>
        new(
            AdmissionCache
                .Scopes(null)
                .ToImmutableDictionary(
                    scope => scope.Type,
                    scope => objects.Where(live => live.Key.Type == scope.Type).ToImmutableDictionary(live => live.Key)
                )
        );

    private static ReviewResponse Delete(
        string name,
        ObservedState? observed,
        ResourceType? type = null,
        string? claim = null
    )
    {
        var old = claim ?? $$"""{"metadata": {"name": "{{name}}"} }""";
        type ??= ResourceType.Namespaces;
        var review = $$$"""
            {"kind": "AdmissionReview", "apiVersion": "admission.k8s.io/v1",
             "request": {"uid": "{{{Reviews.Uid}}}",
               "kind": {"group": "{{{type.Group}}}", "version": "v1", "kind": "{{{type.Kind}}}"},
               "name": "{{{name}}}", "operation": "DELETE", "userInfo": {"username": "ada", "groups": ["system:masters"]},
               "namespace": "{{{(claim is null ? "" : "streaming")}}}", "oldObject": {{{old}}} } }
            """;
        var reviewer = new AdmissionReviewer(
            () => NoRelatedResources.Instance,
            UpdatePreview.None,
            new FakeTimeProvider()
        )
        {
            Observe = () => observed,
        };
        return reviewer.Review(new ReadOnlySequence<byte>(Encoding.UTF8.GetBytes(review)));
    }
}
