using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Certificates;

public sealed class CertificateOrderTests : IDisposable
{
    private readonly CertificateFixture _fixture = new();

    public void Dispose() => _fixture.Dispose();

    [Fact]
    public async Task Certificates_are_written_before_the_StatefulSet_that_needs_them()
    {
        var desired = World.ClusterOf(
            """
            "version": "4.2.1", "brokers": {"replicas": 2}, "listeners": [{"name": "tls", "port": 9093, "tls": true}]
            """
        );
        await using var services = CreateServices();

        // The first step applies the KafkaCluster, and the second applies the objects rendered from it.
        await ApplyOneStepAsync(services, desired);
        await ApplyOneStepAsync(services, desired);

        Assert.True(
            ResourceVersionOf((await _fixture.GetSecretAsync("orders-brokers-certs"))!)
                < ResourceVersionOf((await GetBrokerStatefulSetAsync())!)
        );
    }

    [Fact]
    public async Task Brokers_are_not_created_until_the_user_provided_listener_certificate_exists()
    {
        var desired = World.ClusterOf(
            """
            "version": "4.2.1", "brokers": {"replicas": 2},
            "listeners": [{"name": "public", "port": 9094, "type": "nodeport", "tls": true, "external": {"certificateAndKey": {"secretName": "kafka-public"} } }]
            """
        );
        await using var services = CreateServices();
        await ApplyOneStepAsync(services, desired);
        await ApplyOneStepAsync(services, desired);
        Assert.Null(await GetBrokerStatefulSetAsync());

        var issued = CertificateIssuer.ForNode(
            CertificateAuthority.Create("Example CA", TimeSpan.FromDays(9), _fixture.Clock.GetUtcNow()),
            null,
            new NodeNames("kafka.example.com", ["kafka.example.com"]),
            TimeSpan.FromDays(9),
            _fixture.Clock.GetUtcNow()
        );
        await _fixture.Api.ApplyAsync(
            KubeObject.Of(
                ResourceType.Secrets,
                new JsonObject
                {
                    ["apiVersion"] = "v1",
                    ["kind"] = "Secret",
                    ["metadata"] = new JsonObject { ["name"] = "kafka-public", ["namespace"] = "streaming" },
                    ["data"] = new JsonObject
                    {
                        ["tls.crt"] = Base64(issued.ChainPem),
                        ["tls.key"] = Base64(issued.Key.Reveal()),
                    },
                }
            ),
            new ApplyOptions("cert-manager"),
            default
        );
        await ApplyOneStepAsync(services, desired);

        Assert.NotNull(await GetBrokerStatefulSetAsync());
        Assert.EndsWith(
            issued.ChainPem,
            await _fixture.ReadSecretTextAsync("orders-brokers-certs", "public.keystore"),
            StringComparison.Ordinal
        );
    }

    /// <summary>
    /// Applies a change that is already superseded, so it ends after its next step or after the first poll of a wait.
    /// </summary>
    private async Task ApplyOneStepAsync(ServiceProvider services, DesiredResource desired)
    {
        var request = new PlatformEvent.ChangeRequested(
            "change-1",
            "plan-1",
            ChangeOperation.Create,
            desired.Key,
            CauseData.Of(new Cause.FromCommit(World.Commit)),
            [],
            [],
            desired.Manifest.Json
        );
        using var superseded = new CancellationTokenSource();
        await superseded.CancelAsync();

        var change = services.ApplyAsync(request, desired, superseded.Token);
        for (; !change.IsCompleted; await Task.Delay(1))
            _fixture.Clock.Advance(TimeSpan.FromSeconds(1));

        Assert.IsType<Outcome.Superseded>(await change);
    }

    private Task<KubeObject?> GetBrokerStatefulSetAsync() =>
        _fixture.Api.GetAsync(new ObjectKey(ResourceType.StatefulSets, "streaming", "orders-brokers"), default);

    private static string Base64(string text) => Convert.ToBase64String(Encoding.UTF8.GetBytes(text));

    private static long ResourceVersionOf(KubeObject live) =>
        long.Parse(live.ResourceVersion, CultureInfo.InvariantCulture);

    private ServiceProvider CreateServices() =>
        TestWorkerServices.Create(_fixture.Api, _fixture, _fixture.Clock).BuildServiceProvider();
}
