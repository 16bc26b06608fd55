using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Worker.Writes;
using Microsoft.Extensions.Time.Testing;
using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Worker.Applying;

public sealed class NameConflictTests
{
    private const string Orders = "gitopskafka.io/v1alpha1 KafkaCluster orders";
    private const string Strimzi = "kafka.strimzi.io/v1beta2 Kafka orders";

    private static readonly ApplyOptions Ours = new("gitopskafka");
    private static readonly ApplyOptions Theirs = new("other-operator");

    private readonly FakeTimeProvider _time = new();
    private readonly SimulatedKubernetes _api;

    public NameConflictTests() =>
        _api = new SimulatedKubernetes(_time, new Random(1), new() { GarbageCollectionDelay = TimeSpan.FromHours(1) });

    [Theory]
    [InlineData(null, null, true)]
    [InlineData("payments", null, true)]
    [InlineData("orders", Strimzi, true)]
    [InlineData(null, "example.com/v1 KafkaCluster orders", true)]
    [InlineData(null, "gitopskafka.io/v1alpha1 KafkaUser orders", true)]
    [InlineData(null, "gitopskafka.io/v1alpha1 KafkaCluster payments", true)]
    [InlineData("orders", null, false)]
    [InlineData(null, Orders, false)]
    public async Task Object_is_written_only_if_its_owner_or_label_matches(string? label, string? owner, bool isForeign)
    {
        var live = await _api.ApplyAsync(Secret(label, owner, "theirs"), Theirs, default);

        Assert.Equal(isForeign, await IsRejectedAsync(_api, Secret("orders", Orders, "ours")));
        Assert.Equal(isForeign ? "theirs" : "ours", SecretText.Read(await _api.GetAsync(live.Key, default), "ca.crt"));
    }

    [Theory]
    [InlineData("orders cluster CA v3", false)]
    [InlineData("payments cluster CA v1", true)]
    [InlineData("cluster-ca v0", true)]
    public async Task CA_that_was_restored_without_labels_is_recognized_by_its_subject(string name, bool isForeign)
    {
        var ca = CertificateAuthority.Create(name, TimeSpan.FromDays(1), _time.GetUtcNow());
        await _api.ApplyAsync(Secret(null, null, ca.CertificatesPem), Theirs, default);

        Assert.Equal(isForeign, await IsRejectedAsync(_api, Secret("orders", Orders, "ours")));
    }

    [Fact]
    public async Task Object_that_appears_after_the_check_is_not_adopted() =>
        Assert.True(await IsRejectedAsync(new RacingKubernetes(_api), Secret("orders", Orders, "ours")));

    [Fact]
    public async Task Service_that_appears_after_the_check_is_not_adopted()
    {
        var service = Of(
            ResourceType.Services,
            """{"metadata": {"name": "orders", "namespace": "streaming"}, "spec": {"ports": [{"port": 80, "protocol": "TCP"}]}}"""
        );

        Assert.True(await IsRejectedAsync(new RacingKubernetes(_api, service), service));
    }

    [Theory]
    [InlineData("{}", "other", false)]
    [InlineData("""{"kustomize.toolkit.fluxcd.io/name": "volumes"}""", "other", false)]
    [InlineData("""{"app.kubernetes.io/managed-by": "Helm"}""", "other", false)]
    [InlineData("{}", "data-0-orders-0", true)]
    [InlineData("""{"strimzi.io/cluster": "orders"}""", "other", true)]
    [InlineData("""{"app.kubernetes.io/managed-by": "other-operator"}""", "other", true)]
    public async Task PVC_is_mounted_unless_another_workload_claims_it(string labels, string mounted, bool isForeign)
    {
        var claim = Of(
            ResourceType.PersistentVolumeClaims,
            $$"""
            {"metadata": {"name": "data-0-orders-0", "namespace": "streaming", "labels": {{labels}} },
             "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"} } } }
            """
        );
        var pod = Of(
            ResourceType.Pods,
            $$"""
            {"metadata": {"name": "database", "namespace": "streaming"},
             "spec": {"containers": [{"name": "main", "image": "database"}],
                      "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "{{mounted}}"} }]} }
            """
        );
        var nodes = Of(
            ResourceType.StatefulSets,
            """
            {"metadata": {"name": "orders", "namespace": "streaming", "labels": {"gitopskafka.io/cluster": "orders"}},
             "spec": {"template": {}, "volumeClaimTemplates": [{"metadata": {"name": "data-0"}}]}}
            """
        );
        await _api.ApplyAsync(claim, Theirs, default);
        await _api.ApplyAsync(pod, Theirs, default);

        var failure = await Record.ExceptionAsync(() =>
            new OwnershipCheck(_api).RequireAsync(nodes.Key, nodes, default)
        );

        Assert.Equal(isForeign ? typeof(KubernetesApiException) : null, failure?.GetType());
    }

    private async Task<bool> IsRejectedAsync(IKubernetesApi api, KubeObject desired)
    {
        try
        {
            await new OwnedKubernetes(api, new NameConflicts(_time)).ApplyAsync(desired, Ours, default);
            return false;
        }
        catch (KubernetesApiException rejection) when (rejection.Reason == "NameTaken")
        {
            Assert.StartsWith($"{desired.Key} already exists", rejection.Message, StringComparison.Ordinal);
            return true;
        }
    }

    private static KubeObject Secret(string? label, string? owner, string text, string key = "ca.crt")
    {
        var metadata = new JsonObject { ["name"] = "orders-cluster-ca-key", ["namespace"] = "streaming" };
        if (label is not null)
            metadata["labels"] = new JsonObject { ["gitopskafka.io/cluster"] = label };
        if (owner?.Split(' ') is [var version, var kind, var name])
            metadata["ownerReferences"] = new JsonArray(
                new JsonObject
                {
                    ["apiVersion"] = version,
                    ["kind"] = kind,
                    ["name"] = name,
                    ["uid"] = owner,
                    ["controller"] = owner != Strimzi,
                }
            );
        var data = new JsonObject { [key] = Convert.ToBase64String(Encoding.UTF8.GetBytes(text)) };
        return KubeObject.Of(
            ResourceType.Secrets,
            new JsonObject
            {
                ["apiVersion"] = "v1",
                ["kind"] = "Secret",
                ["metadata"] = metadata,
                ["data"] = data,
            }
        );
    }

    private sealed class RacingKubernetes(IKubernetesApi inner, KubeObject? rival = null)
        : DelegatingKubernetesApi(inner)
    {
        public override async Task<KubeObject?> GetAsync(ObjectKey key, CancellationToken cancellationToken)
        {
            var live = await base.GetAsync(key, cancellationToken);
            await ApplyAsync(rival ?? Secret(null, null, "theirs"), Theirs, cancellationToken);
            return live;
        }
    }
}
