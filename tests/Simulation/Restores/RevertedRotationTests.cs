using System.Text;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Tests.Simulation.ExternalServices;

namespace GitOpsKafka.Tests.Simulation.Restores;

public sealed class RevertedRotationTests : ServiceScenario
{
    private const string ClusterSpec =
        "version: '4.2.1', brokers: {replicas: 3, storage: {volumes: [{id: 0, size: 10Gi}]}}, "
        + "internalTls: true, authorization: {type: simple}, "
        + "controllers: {replicas: 1, storage: {volumes: [{id: 0, size: 10Gi}]}}, "
        + "listeners: [{name: login, port: 9093, authentication: {type: scram-sha-512}}]";

    private static readonly ResourceKey Cluster = ResourceKey.Parse("KafkaCluster/streaming/secure");
    private static readonly ResourceKey User = ResourceKey.Parse("KafkaUser/streaming/checkout");

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Rotation_that_an_etcd_restore_reverts_is_repeated(bool wasRotatedBefore) =>
        Platform.Run(async () =>
        {
            await CommitAsync(
                Manifest(Cluster, ClusterSpec),
                Manifest(User, "clusterRef: {name: secure}, authentication: {type: scram-sha-512}")
            );
            await Platform.WaitAsync(minutes: 5);
            if (wasRotatedBefore)
                await RotateAsync("routine");
            var leaked = await ReadPasswordAsync();
            var snapshot = new EtcdSnapshot(Platform.Environment.Kubernetes);
            await RotateAsync("leak");

            snapshot.Restore();
            Assert.False(Accepts(await ReadPasswordAsync()));
            await Platform.WaitAsync(minutes: 7);

            var password = await ReadPasswordAsync();
            await Platform.WaitAsync(minutes: 7);
            Assert.True(Accepts(password));
            Assert.False(Accepts(leaked));
        });

    private bool Accepts(string password) => Platform.Environment.Kafka.Cluster(Cluster).Accepts(User.Name, password);

    private async Task<string> ReadPasswordAsync()
    {
        var secret = await Platform.FindAsync(new ObjectKey(ResourceType.Secrets, User.Namespace, User.Name));
        return Encoding.UTF8.GetString(secret!.At("data", "password")!.Value.GetBytesFromBase64());
    }

    private async Task RotateAsync(string value)
    {
        await Platform.ApplyAsync(
            ResourceKinds.Users,
            $$"""
            {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "KafkaUser", "metadata":
              {"name": "checkout", "namespace": "streaming", "annotations": {"gitopskafka.io/rotate": "{{value}}"} } }
            """
        );
        await Platform.WaitAsync(minutes: 2);
    }
}
