using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Core.Tenancy;
using GitOpsKafka.Tests.Simulation.Approvals;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Platform;
using static GitOpsKafka.Tests.Simulation.Approvals.GuardedPlatform;

namespace GitOpsKafka.Tests.Simulation.Users;

/// <summary>Tests the removal of a tenant's grant with kubectl, while a user of that tenant has access.</summary>
public sealed class RemovedGrantTests
{
    private const string Grant =
        """[{"namespaces": ["shop"], "topicPrefixes": ["shop."], "userPrefixes": ["shop-"]}]""";

    private const string Reads = """
        "acls": [{"resource": {"type": "topic", "name": "shop.carts"}, "operations": ["Read"]}]
        """;

    private static readonly ResourceKey Shared = ResourceKey.Of("KafkaCluster", "streaming", "shared");
    private static readonly ResourceKey Web = ResourceKey.Of("KafkaUser", "shop", "shop-web");

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Removal_is_blocked_until_the_deletion_of_the_user_has_revoked_its_access(bool isInGit) =>
        Run(async platform =>
        {
            var cluster = await GrantAndRemoveAsync(platform, isInGit);
            Assert.Equal(TenantAccess.AccessRemains, platform.BlockOf(cluster)?.Code);
            Assert.True(HasAccess(KafkaOf(platform, cluster)));

            await platform.Platform.CauseAsync(new Incident.ResourceDeleted(Web));
            await platform.WaitAsync();

            Assert.False(HasAccess(KafkaOf(platform, cluster)));
            Assert.Null(platform.BlockOf(cluster));
        });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Owner_ends_the_access_of_a_team_that_keeps_its_user(bool isInGit) =>
        Run(async platform =>
        {
            var cluster = await GrantAndRemoveAsync(platform, isInGit);
            var successor = ResourceKey.Of("KafkaUser", "streaming", Web.Name);
            await ApplyUserAsync(platform, successor, cluster, """ "acls": [] """);
            Assert.Equal(TenantAccess.AccessRemains, platform.BlockOf(cluster)?.Code);
            Assert.True(HasAccess(KafkaOf(platform, cluster)));

            await platform.AnnotateAsync(successor, platform.SuggestionOf(successor));
            Assert.False(HasAccess(KafkaOf(platform, cluster)));
            Assert.Null(platform.BlockOf(cluster));

            await platform.Platform.CauseAsync(new Incident.ResourceDeleted(successor));
            await platform.WaitAsync();
            Assert.Null(platform.BlockOf(cluster));
        });

    private static async Task<ResourceKey> GrantAndRemoveAsync(GuardedPlatform platform, bool isInGit)
    {
        var cluster = isInGit ? Cluster : Shared;
        await (
            isInGit
                ? platform.CommitAsync(ClusterFile, $"{ClusterYaml}  tenants: {Grant}\n")
                : ApplySharedAsync(platform, Grant)
        );
        await ApplyUserAsync(platform, Web, cluster, Reads);

        if (isInGit)
            await platform.CommitAsync(ClusterFile, ClusterYaml);
        var patch = JsonNode.Parse("""{"spec": {"tenants": null}}""")!.AsObject();
        var api = platform.Platform.Environment.Kubernetes;
        await api.PatchAsync(ResourceKinds.ObjectOf(cluster), patch, "kubectl", default);
        await platform.WaitAsync();
        return cluster;
    }

    private static SimulatedKafkaCluster KafkaOf(GuardedPlatform platform, ResourceKey cluster) =>
        platform.Platform.Environment.Kafka.Cluster(cluster);

    private static bool HasAccess(SimulatedKafkaCluster kafka) =>
        kafka.Users.View(Web.Name).Values.Any(view => !view.Acls.IsEmpty);

    private static Task ApplySharedAsync(GuardedPlatform platform, string tenants) =>
        ApplyAsync(
            platform,
            Shared,
            $$"""
            "version": "4.2.1", "internalTls": true, "authorization": {"type": "simple"}, "tenants": {{tenants}},
            "brokers": {"replicas": 1, "storage": {"volumes": [{"id": 0, "size": "10Gi"}]} },
            "listeners": [{"name": "tls", "port": 9093, "tls": true, "authentication": {"type": "mtls"} }]
            """
        );

    private static Task ApplyUserAsync(GuardedPlatform platform, ResourceKey key, ResourceKey cluster, string spec) =>
        ApplyAsync(
            platform,
            key,
            $$""" "clusterRef": {"name": "{{cluster.Name}}", "namespace": "streaming"}, {{spec}}"""
        );

    private static async Task ApplyAsync(GuardedPlatform platform, ResourceKey key, string spec)
    {
        var api = platform.Platform.Environment.Kubernetes;
        api.Writer.RequiresNamespaces = false;
        var json = JsonNode.Parse(
            $$"""
            {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "{{key.Kind}}",
             "metadata": {"name": "{{key.Name}}", "namespace": "{{key.Namespace}}"}, "spec": { {{spec}} } }
            """
        )!;
        var manifest = KubeObject.Of(ResourceKinds.Get(key.Kind).Type, json.AsObject());
        await api.ApplyAsync(manifest, new ApplyOptions("kubectl"), default);
        await platform.WaitAsync();
    }
}
