using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Tests.Simulation.Backups;
using GitOpsKafka.Tests.Support.Histories;

namespace GitOpsKafka.Tests.Simulation.Users;

/// <summary>Tests graceful rotation with the real reconciler and worker, and with the pods that use the user.</summary>
public sealed class GracefulRotationTests
{
    private const string ClientsYaml = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaConnect
        metadata: {name: shop, namespace: streaming}
        spec: {clusterRef: {name: orders}, userRef: {name: checkout}, restApi: {protection: networkPolicy}, replicas: 1}
        ---
        apiVersion: gitopskafka.io/v1alpha1
        kind: SchemaRegistry
        metadata: {name: schemas, namespace: streaming}
        spec: {clusterRef: {name: orders}, userRef: {name: checkout}, authentication: {type: none}, replicas: 1}

        """;

    private static readonly ResourceKey Cluster = ResourceKey.Of("KafkaCluster", "streaming", "orders");
    private static readonly ResourceKey User = ResourceKey.Of("KafkaUser", "streaming", "checkout");

    private static readonly string ClusterYaml =
        new ClusterManifest("orders", 0, 1, "4.2.1", ImmutableSortedDictionary<string, string>.Empty)
        {
            Security = OpenCluster.LinesWithoutListeners,
        }.ToYaml() + "  listeners: [{name: login, port: 9093, tls: false, authentication: {type: scram-sha-512}}]\n";

    private readonly BackupPlatform _platform = new();

    [Fact]
    [Trait("Category", "Soak")]
    public void Rotations_from_Git_and_kubectl_survive_kills_of_the_worker_and_are_never_drift() =>
        _platform.Run(async () =>
        {
            await _platform.CommitAsync("cluster.yaml", ClusterYaml);
            await _platform.CommitAsync("user.yaml", UserYaml(request: null));
            await _platform.CommitAsync("clients.yaml", ClientsYaml);
            await _platform.WaitAsync(minutes: 2);

            // A rotation takes a little more than 2 seconds, so the worker is killed before, during and after it.
            foreach (var (round, killAfter) in new[] { 0.01, 0.5, 2, 3 }.Index())
            {
                var (previous, connectPods) = (await ReadLoginAsync(), await ReadConnectTemplateAsync());
                var request =
                    round < 2 ? AnnotateAsync($"r{round}") : _platform.CommitAsync("user.yaml", UserYaml($"r{round}"));
                await _platform.WaitAsync(seconds: killAfter);
                _platform.KillWorker();

                await AssertAcceptedAsync(previous, seconds: 290);
                await request;
                Assert.Equal($"r{round}", (await StatusAsync()).Rotation);
                Assert.NotEqual(previous.Name, (await ReadLoginAsync()).Name);
                Assert.NotEqual(connectPods, await ReadConnectTemplateAsync());

                await _platform.WaitAsync(minutes: 3);
                Assert.False(Accepts(previous));
                Assert.Null((await StatusAsync()).Credentials!.Previous);
            }

            await _platform.CommitAsync("clients.yaml", null);
            await _platform.CommitAsync("user.yaml", null);
            Assert.Empty(await _platform.Environment.Kafka.For(Cluster).DescribeUsersAsync(null, default));
            Assert.Empty(_platform.Events.OfType<PlatformEvent.DriftDetected>());
            Assert.Equal(
                4,
                _platform
                    .Events.OfType<PlatformEvent.ChangeApplied>()
                    .Count(applied =>
                        applied.Effects.Any(effect =>
                            effect.StartsWith("revoke the password", StringComparison.Ordinal)
                        )
                    )
            );
        });

    private static string UserYaml(string? request) =>
        $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaUser
            metadata: {name: checkout, namespace: streaming, annotations: { {{(
                request is null ? "" : $"{MetadataKeys.Rotate}: {request}"
            )}} } }
            spec:
              clusterRef: {name: orders}
              authentication: {type: scram-sha-512, rotation: {gracePeriod: 5m} }
              quotas: {requestPercentage: 10}

            """;

    /// <summary>Asserts, twice a second, that Kafka accepts the given credential and the one in the Secret.</summary>
    private async Task AssertAcceptedAsync((string Name, string Password) previous, int seconds)
    {
        for (var check = 0; check < 2 * seconds; check++)
        {
            Assert.True(Accepts(await ReadLoginAsync()));
            Assert.True(Accepts(previous));
            await _platform.WaitAsync(seconds: 0.5);
        }
    }

    private bool Accepts((string Name, string Password) login) =>
        _platform.Environment.Kafka.Cluster(Cluster).Accepts(login.Name, login.Password);

    private Task AnnotateAsync(string request) =>
        _platform.ApplyAsync(
            ResourceKinds.Users,
            $$"""{"metadata": {"name": "checkout", "namespace": "streaming", "annotations": {"{{MetadataKeys.Rotate}}": "{{request}}"} } }"""
        );

    private async Task<(string Name, string Password)> ReadLoginAsync()
    {
        var secret = await _platform.FindAsync(new ObjectKey(ResourceType.Secrets, "streaming", "checkout"));
        return (SecretText.Read(secret, "username")!, SecretText.Read(secret, "password")!);
    }

    private async Task<KafkaUserStatus> StatusAsync() =>
        ResourceJson.Read<KafkaUser>((await _platform.FindAsync(User))!.Json).Status!;

    private async Task<string> ReadConnectTemplateAsync()
    {
        var statefulSet = await _platform.FindAsync(
            new ObjectKey(ResourceType.StatefulSets, "streaming", "shop-connect")
        );
        return statefulSet!.At("spec", "template")!.Value.GetRawText();
    }
}
