using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Worker.Mirrors;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Integration.Mirrors;

/// <summary>Tests the generated Secret of a mirror between two KafkaClusters, on a simulated API server.</summary>
public sealed class MirrorSecretTests
{
    private const string Properties = "bootstrap.servers=old:9093\nsasl.jaas.config=hunter2\n";

    private static readonly ApplyOptions Kubectl = new("kubectl");

    private readonly SimulatedKubernetes _api = new(TimeProvider.System, new Random(1));

    [Fact]
    public async Task Secret_has_the_settings_of_both_clusters_and_keeps_its_revision_until_they_change()
    {
        await CreateResourcesAsync();
        await ApplySecretAsync("streaming", "reader", "login.properties", Properties);

        var first = await WriteRevisionAsync();

        var secret = await GetSecretAsync();
        Assert.Equal("hunter2", SecretText.Read(secret, "source.cluster.sasl.jaas.config"));
        Assert.Equal("new-bootstrap.streaming.svc:9092", SecretText.Read(secret, "target.cluster.bootstrap.servers"));
        await ApplySecretAsync("streaming", "legacy-mirror", "note", "added with kubectl");
        Assert.Equal(first, await WriteRevisionAsync());
        await ApplySecretAsync("streaming", "reader", "login.properties", Properties.Replace("hunter2", "hunter3"));
        Assert.NotEqual(first, await WriteRevisionAsync());
    }

    [Fact]
    public async Task Removed_setting_leaves_the_Secret_in_a_new_revision()
    {
        await CreateResourcesAsync();
        await ApplySecretAsync("streaming", "reader", "login.properties", Properties);
        var first = Assert.IsType<Observed<MirrorConnection>.Known>(await WriteAsync()).Value;

        await ApplySecretAsync("streaming", "reader", "login.properties", "bootstrap.servers=old:9093\n");
        var second = Assert.IsType<Observed<MirrorConnection>.Known>(await WriteAsync(reported: first)).Value;

        Assert.NotEqual(first.Revision, second.Revision);
        Assert.Null(SecretText.Read(await GetSecretAsync(), "source.cluster.sasl.jaas.config"));
    }

    [Fact]
    public async Task Credential_in_another_namespace_is_not_used()
    {
        await CreateResourcesAsync();
        await ApplySecretAsync("billing", "reader", "login.properties", Properties);

        Assert.Equal("Secret reader does not have the key login.properties yet", await WriteErrorAsync());
        Assert.Null(SecretText.Read(await GetSecretAsync(), "source.cluster.sasl.jaas.config"));
    }

    [Fact]
    public async Task Credential_for_a_cluster_in_another_namespace_is_not_sent_to_the_source()
    {
        await CreateResourcesAsync("""{"name": "old", "namespace": "billing"}""");
        await ApplySecretAsync("streaming", "reader", "login.properties", Properties);

        Assert.Contains("belongs to KafkaCluster/billing/old", await WriteErrorAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Existing_Secret_with_the_same_name_is_not_overwritten()
    {
        await CreateResourcesAsync();
        await ApplySecretAsync("streaming", "reader", "login.properties", Properties);
        await ApplySecretAsync("streaming", "legacy-mirror", "password", "of another application");
        var before = await GetSecretAsync();

        Assert.Contains("does not belong to this mirror", await WriteErrorAsync(), StringComparison.Ordinal);
        Assert.Equal(before!.ResourceVersion, (await GetSecretAsync())!.ResourceVersion);
    }

    private async Task CreateResourcesAsync(string clusterOfUser = """{"name": "old"}""")
    {
        const string Nodes = """ "version": "4.2.1", "controllers": {"replicas": 1}, "brokers": {"replicas": 1} """;
        const string Scram = """ "authentication": {"type": "scram-sha-512"} """;
        const string Login = $$"""{"name": "login", "port": 9093, "tls": true, {{Scram}} }""";
        await ApplyAsync(
            KafkaCluster.KindName,
            "old",
            OpenCluster.Complete($$"""{ {{Nodes}}, "listeners": [{{Login}}] }""")
        );
        await ApplyAsync(KafkaCluster.KindName, "new", OpenCluster.Complete($$"""{ {{Nodes}} }"""));
        await ApplyAsync(KafkaUser.KindName, "reader", $$"""{"clusterRef": {{clusterOfUser}}, {{Scram}} }""");
        await ApplyAsync(KafkaConnect.KindName, "mover", """{"clusterRef": {"name": "new"}}""");
        await ApplyAsync(
            KafkaMirror.KindName,
            "legacy",
            """
            {"connectRef": {"name": "mover"}, "sourceRef": {"name": "old"}, "sourceUserRef": {"name": "reader"},
             "topics": {"include": ["*"]}}
            """
        );
    }

    private async Task<string> WriteRevisionAsync() =>
        Assert.IsType<Observed<MirrorConnection>.Known>(await WriteAsync()).Value.Revision;

    private async Task<string> WriteErrorAsync() =>
        Assert.IsType<Observed<MirrorConnection>.Unknown>(await WriteAsync()).Reason;

    private async Task<Observed<MirrorConnection>> WriteAsync(MirrorConnection? reported = null)
    {
        var live = await _api.GetAsync(new ObjectKey(MirrorKind.Instance.Type, "streaming", "legacy"), default);
        var connections = new MirrorConnectionReader(_api, Options.Create(new KafkaAdminOptions()));
        return await new MirrorSecretWriter(_api, connections).WriteAsync(
            ResourceJson.Read<KafkaMirror>(live!.Json) with
            {
                Status = new KafkaMirrorStatus { Connection = reported },
            },
            default
        );
    }

    private Task<KubeObject?> GetSecretAsync() => _api.GetAsync(MirrorSecret.KeyOf("streaming", "legacy"), default);

    private Task<KubeObject> ApplyAsync(string kind, string name, string spec) =>
        _api.ApplyAsync(Commits.Desired(kind, name, spec).Manifest, Kubectl, default);

    private Task<KubeObject> ApplySecretAsync(string @namespace, string name, string key, string text)
    {
        var secret = new JsonObject
        {
            ["apiVersion"] = "v1",
            ["kind"] = "Secret",
            ["metadata"] = new JsonObject { ["name"] = name, ["namespace"] = @namespace },
            ["data"] = new JsonObject { [key] = Convert.ToBase64String(Encoding.UTF8.GetBytes(text)) },
        };
        return _api.ApplyAsync(KubeObject.Of(ResourceType.Secrets, secret), Kubectl, default);
    }
}
