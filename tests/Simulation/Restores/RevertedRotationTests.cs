using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Tests.Simulation.ExternalServices;

namespace GitOpsKafka.Tests.Simulation.Restores;

public sealed class RevertedRotationTests : ServiceScenario
{
    private const string ClusterSpec =
        "version: '4.2.1', brokers: {replicas: 1, storage: {volumes: [{id: 0, size: 10Gi}]}}, "
        + "internalTls: true, authorization: {type: simple}, "
        + "listeners: [{name: login, port: 9093, tls: false, authentication: {type: scram-sha-512}}, "
        + "{name: mutual, port: 9094, tls: true, authentication: {type: mtls}}]";

    private static readonly ResourceKey Cluster = ResourceKey.Parse("KafkaCluster/streaming/secure");
    private static readonly ResourceKey User = ResourceKey.Parse("KafkaUser/streaming/checkout");

    [Theory]
    [InlineData("", 0, 1)]
    [SoakData("", 1, 1)]
    [SoakData(", rotation: {gracePeriod: 0s}", 0, 1)]
    [InlineData(", rotation: {gracePeriod: 0s}", 0, 2)]
    public void Password_that_an_etcd_restore_brings_back_is_reported_and_never_set_again(
        string rotation,
        int rotationsBefore,
        int rotationsAfter
    ) =>
        Platform.Run(async () =>
        {
            var spec = "clusterRef: {name: secure}, authentication: {type: scram-sha-512" + rotation + "}";
            await CommitAsync(Manifest(Cluster, ClusterSpec), Manifest(User, spec));
            await Platform.WaitAsync(minutes: 5);
            for (var count = 0; count < rotationsBefore; count++)
                await RotateAsync($"routine-{count}");
            var leaked = await ReadPasswordAsync();
            var snapshot = new EtcdSnapshot(Platform.Environment.Kubernetes);
            for (var count = 0; count < rotationsAfter; count++)
                await RotateAsync($"leak-{count}");
            var current = await ReadPasswordAsync();

            snapshot.Restore();
            Platform.KillWorker();
            await Platform.WaitAsync(minutes: 7);
            Assert.Equal("PasswordOutdated", await ReadStalledReasonAsync());

            await CommitAsync(
                Manifest(Cluster, ClusterSpec),
                Manifest(User, spec + ", quotas: {requestPercentage: 5}")
            );
            await Platform.WaitAsync(minutes: 2);
            Assert.Equal("PasswordOutdated", await ReadStalledReasonAsync());
            Assert.True(Accepts(current));
            Assert.False(Accepts(leaked));

            await RotateAsync("restored");
            Assert.Null(await ReadStalledReasonAsync());
            Assert.True(Accepts(await ReadPasswordAsync()));
            Assert.False(Accepts(leaked));
        });

    [Theory]
    [InlineData("", false)]
    [SoakData("", true)]
    [SoakData(", rotation: {gracePeriod: 0s}", false)]
    [SoakData(", rotation: {gracePeriod: 0s}", true)]
    public void Recreated_user_keeps_its_password_after_an_etcd_restore(string rotation, bool wasRotated) =>
        Platform.Run(async () =>
        {
            var cluster = Manifest(Cluster, ClusterSpec);
            var spec = "clusterRef: {name: secure}, authentication: {type: scram-sha-512" + rotation + "}";
            await CommitAsync(cluster, Manifest(User, spec));
            await Platform.WaitAsync(minutes: 5);
            if (wasRotated)
                await RotateAsync("routine");
            var leaked = await ReadPasswordAsync();
            var snapshot = new EtcdSnapshot(Platform.Environment.Kubernetes);
            await CommitAsync(cluster);
            await Platform.WaitAsync(minutes: 2);
            await CommitAsync(cluster, Manifest(User, spec));
            await Platform.WaitAsync(minutes: 2);
            var current = await ReadPasswordAsync();
            Assert.NotEqual(leaked, current);

            snapshot.Restore();
            Platform.KillWorker();
            await Platform.WaitAsync(minutes: 7);
            Assert.Equal("PasswordOutdated", await ReadStalledReasonAsync());
            await CommitAsync(cluster, Manifest(User, spec[..^1] + ", iterations: 8192}"));
            await Platform.WaitAsync(minutes: 2);
            Assert.Equal("PasswordOutdated", await ReadStalledReasonAsync());
            Assert.True(Accepts(current));
            Assert.False(Accepts(leaked));

            await RotateAsync("restored");
            Assert.Null(await ReadStalledReasonAsync());
            Assert.True(Accepts(await ReadPasswordAsync()));
            Assert.False(Accepts(leaked));
        });

    [Fact]
    public void Etcd_restore_during_the_grace_period_of_a_password_is_reported() =>
        Platform.Run(async () =>
        {
            const string Spec =
                "clusterRef: {name: secure}, authentication: {type: scram-sha-512, rotation: {gracePeriod: 1h}}";
            await CommitAsync(Manifest(Cluster, ClusterSpec), Manifest(User, Spec));
            await Platform.WaitAsync(minutes: 5);
            var leaked = await ReadPasswordAsync();
            var snapshot = new EtcdSnapshot(Platform.Environment.Kubernetes);
            await RotateAsync("leak");
            var current = await ReadPasswordAsync();

            snapshot.Restore();
            await Platform.WaitAsync(minutes: 7);

            Assert.Equal("PasswordOutdated", await ReadStalledReasonAsync());
            Assert.True(Accepts(current));
            await RotateAsync("restored");
            Assert.False(Accepts(leaked));
        });

    [Theory]
    [SoakData(false)]
    [InlineData(true)]
    public void Certificate_is_revoked_although_etcd_is_restored_during_its_grace_period(bool restartsWorker) =>
        Platform.Run(async () =>
        {
            const string Spec =
                "clusterRef: {name: secure}, authentication: {type: mtls, rotation: {gracePeriod: 6m}}, "
                + "acls: [{resource: {type: topic, name: orders}, operations: [Write]}]";
            await CommitAsync(Manifest(Cluster, ClusterSpec), Manifest(User, Spec));
            await Platform.WaitAsync(minutes: 5);
            var snapshot = new EtcdSnapshot(Platform.Environment.Kubernetes);
            await RotateAsync("leak");
            var newer = await ReadSecretAsync("username");
            var kafka = Platform.Environment.Kafka.For(Cluster);
            Assert.NotEmpty(await kafka.DescribeUsersAsync("checkout", default));

            snapshot.Restore();
            if (restartsWorker)
                Platform.KillWorker();
            await Platform.WaitAsync(minutes: 16);

            Assert.Equal(newer, await ReadSecretAsync("username"));
            Assert.NotEmpty(await kafka.DescribeUsersAsync(newer, default));
            Assert.Empty(await kafka.DescribeUsersAsync("checkout", default));
        });

    [Fact]
    public void Certificate_of_a_deleted_user_stays_revoked_after_an_etcd_restore() =>
        Platform.Run(async () =>
        {
            const string Spec =
                "clusterRef: {name: secure}, authentication: {type: mtls}, "
                + "acls: [{resource: {type: topic, name: orders}, operations: [Write]}]";
            var (cluster, kafka) = (Manifest(Cluster, ClusterSpec), Platform.Environment.Kafka.For(Cluster));
            await CommitAsync(cluster, Manifest(User, Spec));
            await Platform.WaitAsync(minutes: 5);
            var snapshot = new EtcdSnapshot(Platform.Environment.Kubernetes);
            await CommitAsync(cluster);
            await CommitAsync(cluster, Manifest(User, Spec));
            await Platform.WaitAsync(minutes: 2);
            Assert.Empty(await kafka.DescribeUsersAsync("checkout", default));
            var newer = await ReadSecretAsync("username");

            snapshot.Restore();
            Platform.KillWorker();
            await Platform.WaitAsync(minutes: 10);

            Assert.Equal(newer, await ReadSecretAsync("username"));
            Assert.NotEmpty(await kafka.DescribeUsersAsync(newer, default));
            Assert.Empty(await kafka.DescribeUsersAsync("checkout", default));
        });

    private bool Accepts(string password)
    {
        var kafka = Platform.Environment.Kafka.Cluster(Cluster);
        return kafka.Accepts("checkout", password) || kafka.Accepts("checkout_alt", password);
    }

    private async Task<string?> ReadStalledReasonAsync() =>
        (await Platform.FindAsync(ResourceKinds.ObjectOf(User)))!.FindTrueCondition("Stalled")?.Reason;

    private Task<string> ReadPasswordAsync() => ReadSecretAsync("password");

    private async Task<string> ReadSecretAsync(string key)
    {
        var secret = await Platform.FindAsync(new ObjectKey(ResourceType.Secrets, User.Namespace, User.Name));
        return Encoding.UTF8.GetString(secret!.At("data", key)!.Value.GetBytesFromBase64());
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
        await Platform.WaitAsync(minutes: 4);
    }
}
