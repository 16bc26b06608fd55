using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Users.Logins;

namespace GitOpsKafka.Tests.Integration;

/// <summary>
/// Tests the lifecycle of a KafkaUser. All changes are commits, except for the drift and the rotation request.
/// </summary>
[Collection(LivePlatformCollection.Name)]
[Trait("Category", "MainPath")]
public sealed class UserTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    private const long ProducerByteRate = 1_048_576;

    private static ObjectKey User { get; } = KeyOf("KafkaUser", "anna");

    private static ObjectKey Secret { get; } = KeyOf(ResourceType.Secrets, "anna");

    [SkippableFact]
    public Task User_is_created_healed_rotated_and_deleted() =>
        RunOnPlatformAsync(async () =>
        {
            await Platform.PushAsync(
                Files(("guests/cluster.yaml", ClusterManifest), ("guests/anna.yaml", UserManifest)),
                "Let anna in"
            );
            await WaitForReadyAsync("KafkaUser", "anna");
            await Eventually.TrueAsync(
                async () => (await GetLiveAsync(Secret)).At("data", "login.properties") is not null,
                "the client properties in the Secret"
            );
            await WaitForUserAsync(
                anna => anna is { Iterations: 4096, Quotas.ProducerByteRate: ProducerByteRate },
                "the password and the quota in Kafka"
            );

            await Platform.Admin.SetQuotaAsync(new QuotaEntity { User = new("anna") }, QuotaLimits.None, default);
            await Platform.Events.WaitForAsync<PlatformEvent.DriftDetected>(
                drift => drift.Resource.Name == "anna" && drift.Deltas.Any(delta => delta.Path == "kafka.quotas"),
                "the removed quota to be reported as drift"
            );
            await WaitForUserAsync(
                anna => anna.Quotas.ProducerByteRate == ProducerByteRate,
                "the quota to be restored"
            );
            await WaitForReadyAsync("KafkaUser", "anna");

            var password = await ReadPasswordAsync();
            await Platform.Kubectl.GetAsync(
                default,
                "-n",
                "streaming",
                "annotate",
                "kafkauser",
                "anna",
                "gitopskafka.io/rotate=2027-01"
            );
            await Eventually.TrueAsync(
                async () => (await GetLiveAsync(User)).At("status", "rotation")?.GetString() == "2027-01",
                "the password to be rotated"
            );
            Assert.NotEqual(password, await ReadPasswordAsync());
            await AssertNotLeakedAsync(User, password, await ReadPasswordAsync());

            await Platform.PushAsync(Files(("guests/anna.yaml", null)), "Let anna go");
            await Eventually.TrueAsync(
                async () => await Platform.Api.GetAsync(User, default) is null,
                "the KafkaUser to be deleted"
            );
            await WaitForUserAsync(anna => anna == UserView.None, "the user to be removed from Kafka");
            await Eventually.TrueAsync(
                async () => await Platform.Api.GetAsync(Secret, default) is null,
                "the user's Secret to be deleted"
            );
        });

    /// <summary>The worker checks for the end of a grace period only once a minute.</summary>
    [SkippableFact]
    [Trait("Category", "Soak")]
    public Task Graceful_rotation_revokes_the_previous_password_without_drift() =>
        RunOnPlatformAsync(async () =>
        {
            var manifest = UserManifest
                .Replace("anna", "bob", StringComparison.Ordinal)
                .Replace("scram-sha-512", "scram-sha-512, rotation: {gracePeriod: 5s}", StringComparison.Ordinal);
            await Platform.PushAsync(
                Files(("guests/cluster.yaml", ClusterManifest), ("guests/bob.yaml", manifest)),
                "Let bob in"
            );
            await WaitForReadyAsync("KafkaUser", "bob");

            await Platform.Kubectl.GetAsync(
                default,
                "-n",
                "streaming",
                "annotate",
                "kafkauser",
                "bob",
                "gitopskafka.io/rotate=2027-01"
            );
            await Eventually.TrueAsync(
                async () =>
                    CredentialsStatus.Read(await GetLiveAsync(KeyOf("KafkaUser", "bob")))
                        is { ActiveUserName: "bob_alt", Previous: null },
                "the grace period to end",
                TimeSpan.FromMinutes(3)
            );

            var users = await Platform.Admin.DescribeUsersAsync(null, default);
            Assert.Equal(users["bob_alt"] with { Iterations = null }, users["bob"]);
            Assert.Equal(4097, users["bob_alt"].Iterations);
            var secret = await GetLiveAsync(KeyOf(ResourceType.Secrets, "bob"));
            Assert.Equal(
                ("bob_alt", null),
                (SecretText.Read(secret, "username"), SecretText.Read(secret, "next-password"))
            );
            Assert.Null(secret.Annotation("gitopskafka.io/rotated-at"));
            await AssertNotLeakedAsync(KeyOf("KafkaUser", "bob"), SecretText.Read(secret, "password")!);

            await Platform.PushAsync(Files(("guests/bob.yaml", null)), "Let bob go");
            await Eventually.TrueAsync(
                async () =>
                    !(await Platform.Admin.DescribeUsersAsync(null, default)).Keys.Intersect(["bob", "bob_alt"]).Any(),
                "both names to be removed from Kafka"
            );
            Assert.DoesNotContain(
                Platform.Events.All.Select(arrival => arrival.Envelope.Data).OfType<PlatformEvent.DriftDetected>(),
                drift => drift.Resource.Name == "bob"
            );
        });

    private static string ClusterManifest { get; } =
        Manifests.Cluster("guests", security: OpenCluster.LinesWithoutListeners)
        + """
              listeners:
                - {name: login, port: 9093, tls: false, authentication: {type: scram-sha-512}}

            """;

    private static string UserManifest { get; } =
        """
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaUser
            metadata: {name: anna, namespace: streaming}
            spec:
              clusterRef: {name: guests}
              authentication: {type: scram-sha-512}
              quotas: {producerByteRate: 1Mi}

            """;

    private async Task<string> ReadPasswordAsync() =>
        Encoding.UTF8.GetString((await GetLiveAsync(Secret)).At("data", "password")!.Value.GetBytesFromBase64());

    /// <summary>
    /// Waits until the test user meets the condition in Kafka. One broker stands in for all clusters, so the users of
    /// other tests are ignored.
    /// </summary>
    private Task WaitForUserAsync(Func<UserView, bool> condition, string description) =>
        Eventually.TrueAsync(
            async () =>
                condition(
                    (await Platform.Admin.DescribeUsersAsync("anna", default)).GetValueOrDefault("anna", UserView.None)
                ),
            description
        );

    /// <summary>Asserts that no password appears in a log, in an event or in the resource.</summary>
    private async Task AssertNotLeakedAsync(ObjectKey user, params string[] passwords)
    {
        var texts = new List<string>
        {
            Platform.Worker.Log,
            Platform.Reconciler.Log,
            (await GetLiveAsync(user)).Json.GetRawText(),
        };
        texts.AddRange(
            (await Platform.AuditLog.ReadRecordsAsync()).Select(record => Encoding.UTF8.GetString(record.Bytes.Span))
        );
        Assert.DoesNotContain(texts, text =>
            passwords.Any(password => text.Contains(password, StringComparison.Ordinal))
        );
    }
}
