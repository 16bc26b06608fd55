using System.Diagnostics;
using static GitOpsKafka.Tests.Integration.ExternalClusters.ExternalTeam;

namespace GitOpsKafka.Tests.Integration.ExternalClusters;

/// <summary>Tests a broker that rejects topic settings and denies operations, as a managed service does.</summary>
[Collection(LivePlatformCollection.Name)]
[Trait("Category", "Soak")]
public sealed class ExternalRejectionTests(LivePlatform platform, ITestOutputHelper output)
    : LiveTests(platform, output)
{
    private const SecuredListener Listener = SecuredListener.ScramSha256;
    private const string Unlimited = "partitions: 1, config: {retention.ms: -1}";

    /// <summary>The first attempt, and the retries after about 30, 60 and 120 seconds.</summary>
    private const int MaxAttempts = 4;

    private static readonly TimeSpan Window = TimeSpan.FromSeconds(100);

    [SkippableFact]
    public Task Rejected_changes_are_blocked_with_backoff_and_recover() =>
        RunOnPlatformAsync(async () =>
        {
            using var folder = new TempFolder("policy");
            await using var kafka = await SecuredKafka.StartAsync();
            await RetentionPolicy.InstallAsync(kafka.Broker, folder);
            var tools = new KafkaTools(kafka.Broker);
            var principal = kafka.PrincipalOf(Listener, SecuredKafka.Limited);
            string[] operations = ["Create", "Alter", "AlterConfigs", "Describe", "DescribeConfigs"];
            await tools.AllowAsync(principal, operations, "--topic", "app.", "--resource-pattern-type", "prefixed");
            await tools.AllowAsync(principal, ["Describe", "DescribeConfigs"], "--topic", "readonly");
            await tools.TopicsAsync("--create", "--topic", "app.existing");
            await using var team = await CreateAsync(Platform, "restricted");
            await team.SetSecretAsync(kafka.SecretData(Listener, SecuredKafka.Limited));
            var unchanged =
                team.Cluster(kafka.Spec(Listener, Legacy), "allowDeletion: true")
                + team.Topic("readonly")
                + team.Topic("hidden")
                + team.User("reader", $"principal: 'User:reader', {Acl("app.fine", "Read")}");
            var forbidden = team.Topic("app.new", Unlimited) + team.Topic("app.existing", Unlimited);

            var watch = Stopwatch.StartNew();
            await team.PushAsync(unchanged + forbidden + team.Topic("app.fine") + team.Topic("app.old"));
            await AssertBlockedAsync(team);
            await team.WaitForReadyAsync(LegacyCluster, "KafkaTopic/app.fine", "KafkaTopic/app.old");

            // Another commit must not repeat the rejected requests. Kafka denies the deletion that it requests.
            var fine = team.Topic("app.fine", "partitions: 2");
            await team.PushAsync(unchanged + forbidden + fine);
            await team.WaitForAsync("KafkaTopic/app.old", "Stalled", "PermissionDenied");
            await Task.Delay(TimeSpan.FromTicks(Math.Max(0, (Window - watch.Elapsed).Ticks)));
            AssertFewRequests(tools, watch.Elapsed);
            Assert.Matches(@"PartitionCount: 2\s", await tools.TopicsAsync("--describe", "--topic", "app.fine"));
            await team.WaitForAsync("KafkaUser/reader", "Stalled", "PermissionDenied", TimeSpan.FromSeconds(20));

            await tools.AllowAsync(principal, ["All"], "--topic", "*", "--cluster");
            watch.Restart();
            await team.WaitForReadyAsync("KafkaTopic/readonly", "KafkaTopic/hidden", "KafkaUser/reader");
            await team.WaitForDeletionAsync("KafkaTopic/app.old");
            Output.WriteLine($"recovered {watch.Elapsed.TotalSeconds:0} s after the grant");

            await team.PushAsync(unchanged + forbidden.Replace("-1", "3600000", StringComparison.Ordinal) + fine);
            await team.WaitForReadyAsync("KafkaTopic/app.new", "KafkaTopic/app.existing");
            Assert.Empty(team.Events.OfType<PlatformEvent.DriftDetected>());
            Assert.Equal(
                ["app.existing", "app.fine", "app.new", "hidden", "readonly"],
                (await tools.TopicsAsync("--list")).Split('\n', StringSplitOptions.RemoveEmptyEntries)
            );
        });

    private async Task AssertBlockedAsync(ExternalTeam team)
    {
        (string Resource, string Condition, string Reason, string Text)[] expected =
        [
            ("KafkaTopic/app.new", "Blocked", "RefusedByKafka", RetentionPolicy.Message),
            ("KafkaTopic/app.existing", "Blocked", "RefusedByKafka", RetentionPolicy.Message),
            ("KafkaTopic/readonly", "Blocked", "PermissionDenied", "create topic readonly"),
            ("KafkaTopic/hidden", "Blocked", "PermissionDenied", "describe topic hidden"),
            ("KafkaUser/reader", "Blocked", "PermissionDenied", "describe ACLs: ClusterAuthorizationFailed; grant"),
            (LegacyCluster, "UsersReadable", "PermissionDenied", "on the cluster"),
        ];
        foreach (var (resource, condition, reason, text) in expected)
        {
            var message = await team.WaitForAsync(resource, condition, reason);
            Output.WriteLine($"{resource}: {reason}: {message}");
            Assert.Contains(text, message);
        }
    }

    private void AssertFewRequests(KafkaTools tools, TimeSpan elapsed)
    {
        int[] counts =
        [
            tools.CountLogLines(RetentionPolicy.LogPrefix + "app.new"),
            tools.CountLogLines(RetentionPolicy.LogPrefix + "app.existing"),
            tools.CountLogLines("is Denied", "request = CreateTopics", "Topic:LITERAL:readonly"),
            tools.CountLogLines("is Denied", "request = DeleteTopics", "Topic:LITERAL:app.old"),
        ];
        Output.WriteLine($"rejected writes in {elapsed.TotalSeconds:0} s: {string.Join(", ", counts)}");
        Assert.All(counts, count => Assert.InRange(count, 1, MaxAttempts));
    }
}
