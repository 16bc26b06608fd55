using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters;
using CertificateAuthority = GitOpsKafka.Core.Certificates.CertificateAuthority;

namespace GitOpsKafka.Tests.Integration.Certificates;

/// <summary>
/// The KafkaCluster <c>orders</c> with one pod in a simulated API server, and the Secrets that a worker manages for it.
/// </summary>
internal sealed class SimulatedClusterResources
{
    public SimulatedKubernetes Api { get; } = new(TimeProvider.System, new Random(1));

    public async Task CreateAsync(string spec)
    {
        var apply = new ApplyOptions(MetadataKeys.FieldManager);
        await Api.ApplyAsync(
            ParseObject(
                ResourceKinds.Clusters,
                $$"""
                {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "KafkaCluster", "metadata": {"name": "orders", "namespace": "streaming"}, "spec": {{spec}} }
                """
            ),
            apply,
            default
        );
        var pod = ParseObject(
            ResourceType.Pods,
            """
            {"apiVersion": "v1", "kind": "Pod",
             "metadata": {"name": "orders-brokers-0", "namespace": "streaming", "labels": {"gitopskafka.io/cluster": "orders", "gitopskafka.io/role": "combined"}},
             "spec": {"containers": [{"name": "kafka", "image": "apache/kafka:4.3.1",
               "securityContext": {"runAsNonRoot": true, "allowPrivilegeEscalation": false,
                 "capabilities": {"drop": ["ALL"]}, "seccompProfile": {"type": "RuntimeDefault"} }}]},
             "status": {"hostIP": "127.0.0.1"}}
            """
        );
        await Api.ApplyAsync(pod, apply, default);
        await Api.ApplyStatusAsync(pod, apply, default);
    }

    /// <summary>Makes the cluster use a new intermediate CA of the root.</summary>
    /// <param name="kind"><c>cluster</c> or <c>clients</c>.</param>
    public async Task ProvideCaAsync(string kind, TestCluster.CompanyRoot root)
    {
        var (certificates, key) = root.IssueCa($"orders {kind}");
        var options = new ApplyOptions($"kubectl-{kind}");
        var secret = $$"""
            {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "company-{{kind}}", "namespace": "streaming"},
             "stringData": {"ca.crt": {{JsonSerializer.Serialize(certificates)}},
                            "ca.key": {{JsonSerializer.Serialize(key)}} } }
            """;
        await Api.ApplyAsync(ParseObject(ResourceType.Secrets, secret), options, default);
        var annotated = $$"""
            {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "KafkaCluster",
             "metadata": {"name": "orders", "namespace": "streaming",
                          "annotations": {"gitopskafka.io/{{kind}}-ca-secret": "company-{{kind}}"} } }
            """;
        await Api.ApplyAsync(ParseObject(ResourceKinds.Clusters, annotated), options, default);
    }

    public async Task<KubeObject> GetSecretAsync(string name) =>
        (await Api.GetAsync(new ObjectKey(ResourceType.Secrets, "streaming", name), default))!;

    public async Task<string> ReadSecretTextAsync(string secret, string file) =>
        Encoding.UTF8.GetString((await GetSecretAsync(secret)).At("data", file)!.Value.GetBytesFromBase64());

    /// <summary>Issues a client certificate from the current clients CA.</summary>
    public async Task<IssuedCertificate> IssueClientCertificateAsync(string client)
    {
        var now = TimeProvider.System.GetUtcNow();
        var clientsCa = CertificateAuthority.Read(
            await ReadSecretTextAsync("orders-clients-ca-key", "ca.crt"),
            new PrivateKeyPem(await ReadSecretTextAsync("orders-clients-ca-key", "ca.key")),
            now
        );
        return CertificateIssuer.ForClient(
            Assert.IsType<CaReadResult.Usable>(clientsCa).Ca,
            null,
            client,
            TimeSpan.FromDays(1),
            now
        );
    }

    private static KubeObject ParseObject(ResourceType type, string json) =>
        KubeObject.Of(type, JsonElement.Parse(json));
}
