using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Credentials;
using GitOpsKafka.Core.Kinds.Clusters;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Clients.Kafka;

public sealed class OperatorCredentialsTests
{
    private static readonly ResourceKey Orders = ResourceKey.Parse("KafkaCluster/streaming/orders");
    private static readonly ApplyOptions Apply = new(MetadataKeys.FieldManager);

    private readonly SimulatedKubernetes _api = new(new FakeTimeProvider(), new Random(1));

    [Fact]
    public async Task Cluster_without_internal_TLS_needs_no_credentials()
    {
        Assert.Null(await FindAsync());

        await ApplyClusterAsync(hasInternalTls: false);

        Assert.Null(await FindAsync());
    }

    [Fact]
    public async Task Lookup_fails_temporarily_until_the_Secret_exists()
    {
        await ApplyClusterAsync(hasInternalTls: true);

        var failure = await Assert.ThrowsAsync<ServerApiException>(FindAsync);

        Assert.False(failure.IsRejection);
        Assert.Contains("Secret orders-operator-certs does not contain a client certificate yet", failure.Message);
    }

    [Fact]
    public async Task Credentials_are_read_from_the_Secret()
    {
        await ApplyClusterAsync(hasInternalTls: true);
        var now = new DateTimeOffset(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
        var ca = CertificateAuthority.Create("orders cluster CA v1", TimeSpan.FromDays(100), now);
        var issued = CertificateIssuer.ForClient(ca, null, "gitopskafka-operator", TimeSpan.FromDays(10), now);
        await ApplySecretAsync(
            ("cluster-ca.crt", ca.CertificatesPem),
            ("gitopskafka-operator.pem", issued.RevealKeystore())
        );

        var credentials = await FindAsync();

        Assert.Equal(new KafkaCredentials(ca.CertificatesPem, issued), credentials);
    }

    [Fact]
    public async Task Lookup_fails_if_the_Secret_has_no_usable_key_or_CA()
    {
        await ApplyClusterAsync(hasInternalTls: true);
        await ApplySecretAsync(("cluster-ca.crt", "hello"));

        await Assert.ThrowsAsync<ServerApiException>(FindAsync);
    }

    [Fact]
    public async Task Lookup_fails_if_the_cluster_does_not_match_its_schema()
    {
        await ApplyClusterAsync(hasInternalTls: true, config: """{"x": {} }""");

        var failure = await Assert.ThrowsAsync<ServerApiException>(FindAsync);

        Assert.Contains("does not match the schema of its kind", failure.Message, StringComparison.Ordinal);
    }

    private async Task<KafkaCredentials?> FindAsync() =>
        (await new KafkaEndpointResolver(_api, new KafkaAdminOptions()).ResolveAsync(Orders, default)).Credentials;

    private Task<KubeObject> ApplyClusterAsync(bool hasInternalTls, string config = "{}") =>
        _api.ApplyAsync(
            KubeObject.Of(
                ResourceKinds.Clusters,
                JsonElement.Parse(
                    $$"""
                    {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "KafkaCluster", "metadata": {"name": "orders", "namespace": "streaming"},
                     "spec": {"version": "4.3.1", "internalTls": {{(
                        hasInternalTls ? "true" : "false"
                    )}}, "brokers": {"replicas": 1}, "config": {{config}} } }
                    """
                )
            ),
            Apply,
            default
        );

    private Task<KubeObject> ApplySecretAsync(params (string Name, string Text)[] files) =>
        _api.ApplyAsync(
            KubeObject.Of(
                ResourceType.Secrets,
                JsonSerializer.SerializeToElement(
                    new
                    {
                        apiVersion = "v1",
                        kind = "Secret",
                        metadata = new { name = "orders-operator-certs", @namespace = "streaming" },
                        data = files.ToDictionary(
                            file => file.Name,
                            file => System.Text.Encoding.UTF8.GetBytes(file.Text)
                        ),
                    }
                )
            ),
            Apply,
            default
        );
}
