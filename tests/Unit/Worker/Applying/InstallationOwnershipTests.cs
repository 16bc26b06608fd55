using System.Security.Cryptography;
using GitOpsKafka.Clients.Bus.Delivering;
using GitOpsKafka.Clients.Leases;
using GitOpsKafka.Queries.Sources;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.AuditCheckpoints;
using GitOpsKafka.Tests.Unit.EventClusters;
using GitOpsKafka.Webhook;
using GitOpsKafka.Webhook.Certificates;
using GitOpsKafka.Webhook.Certificates.SelfManaged;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Worker.Applying;

/// <summary>Tests the writers of the installation's state with objects that someone else created.</summary>
public sealed class InstallationOwnershipTests : CheckpointTestBase
{
    private const string ForeignData = """ "data": {"name": "dGhlaXJz", "ca.key": "dGhlaXJz"} """;

    [Theory]
    [InlineData("""{"holderIdentity": "other-operator"}""", false)]
    [InlineData("""{"renewTime": "2027-01-01T00:00:00.000000Z"}""", false)]
    [InlineData("{}", true)]
    public async Task Lease_is_used_only_if_no_other_program_has_used_it(string spec, bool isUsed)
    {
        var live = await CreateAsync(ResourceType.Leases, "workers", $"\"spec\": {spec}");
        var client = new LeaseClient(Kubernetes, live.Key, TimeSpan.FromSeconds(5), Harness.Time, NullLogger.Instance);

        Assert.Equal(isUsed, await client.TryAsync(client.ReadOrCreateAsync, default));
    }

    [Fact]
    public async Task Unrelated_ConfigMap_gets_no_requests()
    {
        var cluster = SampleEventCluster.Default;
        var key = cluster.RequestsKey;
        var json = $$"""{"metadata": {"name": "{{key.Name}}", "namespace": "{{key.Namespace}}"}, {{ForeignData}} }""";
        var live = await Kubernetes.ApplyAsync(Of(key.Type, json), new ApplyOptions("other-operator"), default);
        var store = new RequestQueueStore(Kubernetes, cluster);

        await AssertRejectedAsync(live, () => store.UpdateAsync(queue => queue, default));
    }

    [Fact]
    public async Task Unrelated_Secret_gets_no_audit_key()
    {
        var live = await CreateAsync(ResourceType.Secrets, SecretKey.Name, ForeignData);

        await AssertRejectedAsync(live, () => SignAsync());
    }

    [Fact]
    public async Task Audit_key_of_another_owner_signs_without_being_changed()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var pem = Convert.ToBase64String(Encoding.UTF8.GetBytes(key.ExportPkcs8PrivateKeyPem()));
        var owner = await CreateAsync(ResourceType.ConfigMaps, "vault", ForeignData);
        var live = await CreateAsync(
            ResourceType.Secrets,
            SecretKey.Name,
            $$""" "data": {"private-key.pem": "{{pem}}"} """,
            $$""", "ownerReferences": [{"apiVersion": "v1", "kind": "ConfigMap", "name": "vault", "uid": "{{owner.Uid}}"}]"""
        );
        Publish("worker-1", 3);

        await SignAsync(times: 2);

        Assert.Equal("worker-1#3", await ReadHeadsAsync());
        Assert.Equal(live.ResourceVersion, (await GetAsync(live.Key)).ResourceVersion);
    }

    [Fact]
    public async Task Unrelated_ConfigMap_is_not_a_source_that_commands_annotate()
    {
        await CreateAsync(ResourceType.ConfigMaps, "gitopskafka-repository", """ "data": {"name": "theirs"} """);

        Assert.Null(await new ResourceLocator(Kubernetes).FindOwnRepositoryAsync(Namespace, default));
    }

    [Theory]
    [InlineData("validate.gitopskafka.io", ForeignData)]
    [InlineData("validate.example.com", "\"data\": {}")]
    public async Task Webhook_writes_no_foreign_CA_or_configuration(string webhook, string data)
    {
        var secret = await CreateAsync(ResourceType.Secrets, "gitopskafka-webhook-ca", data);
        var configuration = Of(
            ResourceType.ValidatingWebhookConfigurations,
            $$"""
            {"metadata": {"name": "gitopskafka"},
             "webhooks": [{"name": "{{webhook}}", "clientConfig": {"url": "https://webhook.test"} }]}
            """
        );
        var reconciler = new WebhookCaReconciler(
            new WithObject(Kubernetes, configuration),
            Options.Create(new WebhookOptions { Namespace = Namespace, Replica = "webhook-0" }),
            new ServingCertificate(Harness.Time),
            Harness.Time,
            NullLogger<WebhookCaReconciler>.Instance
        );

        await AssertRejectedAsync(secret, () => reconciler.ReconcileAsync(default));
    }

    private async Task AssertRejectedAsync(KubeObject live, Func<Task> write)
    {
        Assert.Equal("NameTaken", (await Assert.ThrowsAsync<KubernetesApiException>(write)).Reason);
        Assert.Equal(live.ResourceVersion, (await GetAsync(live.Key)).ResourceVersion);
    }

    private Task<KubeObject> CreateAsync(ResourceType type, string name, string fields, string metadata = "") =>
        Kubernetes.ApplyAsync(
            Of(
                type,
                $$"""{"metadata": {"name": "{{name}}", "namespace": "{{Namespace}}"{{metadata}} }, {{fields}} }"""
            ),
            new ApplyOptions("other-operator"),
            default
        );

    /// <summary>The simulated server has no webhook configurations.</summary>
    private sealed class WithObject(IKubernetesApi inner, KubeObject added) : DelegatingKubernetesApi(inner)
    {
        public override async Task<KubeObject?> GetAsync(ObjectKey key, CancellationToken cancellationToken)
        {
            if (key.Type.Group != added.Key.Type.Group)
                return await base.GetAsync(key, cancellationToken);
            return key == added.Key ? added : null;
        }
    }
}
