using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Core.Connections;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Clients.Kafka.Connections;

public sealed class ConnectionResolverTests
{
    private static readonly KafkaConnectionSpec Scram = new()
    {
        BootstrapServers = "kafka:9093",
        Tls = new ConnectionTlsSpec(),
        Authentication = new KafkaAuthenticationSpec
        {
            Type = KafkaAuthenticationType.ScramSha512,
            SecretRef = new ObjectRef { Name = "admin" },
        },
    };

    private readonly SimulatedKubernetes _api = new(new FakeTimeProvider(), new Random(1));
    private readonly KafkaAdminOptions _options = new();

    [Fact]
    public async Task Endpoint_changes_only_with_the_Secret()
    {
        await ApplySecretAsync("\uFEFFpencil\r\n");
        var first = await ResolveAsync("streaming", Scram);
        Assert.Equal(new SaslSettings.UserPassword("SCRAM-SHA-512", "anna", new SensitiveText("pencil")), first.Sasl);
        Assert.Equal(KafkaEndpoint.Of(first), KafkaEndpoint.Of(await ResolveAsync("streaming", Scram)));

        await ApplySecretAsync("crayon");

        Assert.NotEqual(KafkaEndpoint.Of(first), KafkaEndpoint.Of(await ResolveAsync("streaming", Scram)));
        Assert.DoesNotContain("pencil", KafkaEndpoint.Of(first).ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Secret_of_another_namespace_is_not_found()
    {
        await ApplySecretAsync("pencil");

        var failure = await Assert.ThrowsAsync<ServerApiException>(() => ResolveAsync("tenant", Scram));

        Assert.Equal(ConnectionFailure.SecretNotFound, failure.ConnectionFailure);
        Assert.Equal(("Secret admin does not exist", false), (failure.Message, failure.IsRejection));
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("streaming-2", false)]
    [InlineData("platform, streaming", true)]
    [InlineData("*", true)]
    public async Task AWS_identity_of_the_pod_needs_an_allowed_namespace(string namespaces, bool isAllowed)
    {
        _options.AmbientIdentityNamespaces = namespaces;
        var iam = new KafkaAuthenticationSpec
        {
            Type = KafkaAuthenticationType.AwsMskIam,
            Aws = new AwsIamSpec { Region = "eu-west-1" },
        };

        var failure = await Record.ExceptionAsync(() => ResolveAsync("streaming", Scram with { Authentication = iam }));

        Assert.Equal(isAllowed, failure is null);
        Assert.Equal(
            isAllowed ? null : ConnectionFailure.AmbientIdentityNotAllowed,
            ConnectionException.FailureOf(failure)
        );
    }

    private Task<ResolvedConnection> ResolveAsync(string @namespace, KafkaConnectionSpec spec) =>
        new ConnectionResolver(_api, _options).ResolveAsync(@namespace, spec, default);

    private Task<KubeObject> ApplySecretAsync(string password)
    {
        var secret = new
        {
            apiVersion = "v1",
            kind = "Secret",
            metadata = new { name = "admin", @namespace = "streaming" },
            data = new { username = "anna"u8.ToArray(), password = Encoding.UTF8.GetBytes(password) },
        };
        var manifest = KubeObject.Of(ResourceType.Secrets, JsonSerializer.SerializeToElement(secret));
        return _api.ApplyAsync(manifest, new ApplyOptions(MetadataKeys.FieldManager), default);
    }
}
