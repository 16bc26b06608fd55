using GitOpsKafka.Tests.Support.Generated.Model;
using static GitOpsKafka.Tests.Simulation.Groups.GroupPlatform;

namespace GitOpsKafka.Tests.Simulation.Groups;

/// <summary>Tests that irreversible work does not start after a revert that sends no request to the worker.</summary>
public sealed class WithdrawnWorkTests
{
    private const string Untouched = "50 50 50";
    private const string InvalidManifest = "---\napiVersion: gitopskafka.io/v1alpha1\nkind: KafkaTopic\nspec: 1\n";

    private static readonly ResourceKey Orders = ResourceKey.Of("KafkaTopic", "streaming", Topic);

    [Theory]
    [InlineData("suspended source")]
    [InlineData("no pruning")]
    [InlineData("rejected commit")]
    public void Waiting_reset_runs_only_if_the_newest_commit_has_it(string obstacle) =>
        Run(async group =>
        {
            group.Platform.Environment.Prunes = obstacle != "no pruning";
            await group.CommitAsync(spec: null);
            group.StartMember();
            await group.PushAsync(Reset("skip", to: "latest"));
            await group.Platform.WaitAsync(TimeSpan.FromSeconds(10));
            Assert.Equal("GroupActive", group.Reason);

            await SuspendSourceAsync(group, obstacle == "suspended source");
            await group.PushAsync(spec: null, obstacle == "rejected commit" ? InvalidManifest : "");
            await group.Platform.WaitAsync(TimeSpan.FromSeconds(5));
            group.StopMember();
            await group.Platform.WaitAsync(TimeSpan.FromMinutes(15));
            Assert.Equal(Untouched, group.Offsets);

            await group.PushAsync(Reset("skip", to: "latest"));
            await group.Platform.WaitAsync(TimeSpan.FromSeconds(5));
            await SuspendSourceAsync(group, isSuspended: false);
            await group.Platform.WaitAsync(TimeSpan.FromMinutes(1));
            Assert.Equal(("GroupReady", "100 100 100"), (group.Reason, group.Offsets));
        });

    [Theory]
    [InlineData("partitions: 6, config: {retention.ms: 604800000}", false)]
    [InlineData("partitions: 3, config: {retention.ms: 3600000}", false)]
    [InlineData("partitions: 3, config: {retention.ms: 3600000}", true)]
    public void Delayed_edit_of_a_topic_is_not_applied_after_a_suspended_revert(string edit, bool isQueued) =>
        Run(async group =>
        {
            group.ClusterSpec = "allowDataLoss: true";
            var original = Dependent(Orders, "partitions: 3, config: {retention.ms: 604800000}");
            await group.CommitAsync(null, original);
            await DelayAsync(true);
            await group.PushAsync(null, Dependent(Orders, edit));
            await group.Platform.WaitAsync(TimeSpan.FromSeconds(20));

            await SuspendSourceAsync(group, isSuspended: true);
            await group.PushAsync(null, original);
            await group.Platform.WaitAsync(TimeSpan.FromSeconds(10));
            await DelayAsync(false);
            await group.Platform.WaitAsync(TimeSpan.FromMinutes(10));

            var topic = group.Kafka.Topics.View([Topic])[Topic];
            Assert.Equal((3, "604800000"), (topic.Partitions.Length, topic.Config["retention.ms"]));
            await SuspendSourceAsync(group, isSuspended: false);
            await group.Platform.WaitAsync(TimeSpan.FromMinutes(3));
            Assert.Empty(await group.Platform.FindProblemsAsync());

            Task DelayAsync(bool isDelayed)
            {
                group.Platform.Environment.LateKind = isDelayed && isQueued ? Orders.Kind : null;
                var availability = new Incident.ServerAvailability(ExternalHosts.Kafka, isQueued || !isDelayed);
                return group.Platform.CauseAsync(availability);
            }
        });

    [Fact]
    public void Topics_of_one_commit_share_a_confirmation() =>
        Run(async group =>
        {
            var names = Enumerable.Range(0, 20).Select(number => $"topic-{number}").ToList();
            await group.CommitAsync(null, Topics("604800000"));
            var start = group.Platform.Writes.Count;

            group.Platform.Environment.LateKind = Orders.Kind;
            await group.PushAsync(null, Topics("3600000"));
            await group.Platform.WaitAsync(TimeSpan.FromSeconds(3));
            group.Platform.Environment.LateKind = null;
            await group.Platform.WaitAsync(TimeSpan.FromSeconds(30));

            Assert.All(group.Kafka.Topics.View([.. names]).Values, topic =>
                Assert.Equal("3600000", topic.Config["retention.ms"])
            );
            var statusWrites = group
                .Platform.Writes.Skip(start)
                .Count(write => write.Verb == "status" && write.Target.Contains("/topic-", StringComparison.Ordinal));
            Assert.Equal(names.Count + 1, statusWrites);

            string Topics(string retention) =>
                string.Concat(
                    names.Select(name =>
                        Dependent(
                            ResourceKey.Of("KafkaTopic", "streaming", name),
                            $"partitions: 1, config: {{retention.ms: {retention}}}"
                        )
                    )
                );
        });

    [Theory]
    [InlineData(true, Untouched)]
    [InlineData(false, "100 100 100")]
    public void Queued_reset_is_confirmed_again(bool isRemoved, string offsets) =>
        Run(async group =>
        {
            group.Platform.Environment.Prunes = false;
            await group.CommitAsync(spec: null);
            group.Platform.Environment.LateKind = group.Key.Kind;
            await group.PushAsync(Reset("skip", to: "latest"));
            await group.Platform.WaitAsync(TimeSpan.FromSeconds(10));

            if (isRemoved)
                await group.PushAsync(spec: null);
            group.Platform.Environment.LateKind = null;

            await group.Platform.WaitAsync(TimeSpan.FromMinutes(1));

            Assert.Equal(offsets, group.Offsets);
        });

    [Theory]
    [InlineData(true, true)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [InlineData(false, false)]
    public void Short_wait_of_a_reset_is_followed_by_a_fetch(bool isReverted, bool isQueued) =>
        Run(async group =>
        {
            await group.CommitAsync(spec: null);
            var original = group.Platform.Environment.Repository.Files;
            group.StartMember();
            group.Platform.Environment.LateKind = isQueued ? group.Key.Kind : null;
            await group.PushAsync(Reset("skip", to: "latest"));
            await group.Platform.WaitAsync(TimeSpan.FromSeconds(2));

            // No Git webhook announces this commit.
            if (isReverted)
                group.Platform.RestoreCommits([original]);
            group.StopMember();
            group.Platform.Environment.LateKind = null;
            await group.Platform.WaitAsync(TimeSpan.FromSeconds(isReverted ? 180 : 4));

            Assert.Equal(isReverted ? Untouched : "100 100 100", group.Offsets);
        });

    [Theory]
    [InlineData(6, "604800000", true)]
    [InlineData(3, "3600000", true)]
    [InlineData(6, "3600000", false)]
    public void Short_queue_of_a_topic_is_followed_by_a_fetch(int partitions, string retention, bool isReverted) =>
        Run(async group =>
        {
            group.ClusterSpec = "allowDataLoss: true";
            await group.CommitAsync(null, Dependent(Orders, "partitions: 3, config: {retention.ms: 604800000}"));
            var original = group.Platform.Environment.Repository.Files;
            group.Platform.Environment.LateKind = Orders.Kind;
            await group.PushAsync(
                null,
                Dependent(Orders, $"partitions: {partitions}, config: {{retention.ms: {retention}}}")
            );
            await group.Platform.WaitAsync(TimeSpan.FromSeconds(2));

            if (isReverted)
                group.Platform.RestoreCommits([original]);
            group.Platform.Environment.LateKind = null;
            await group.Platform.WaitAsync(TimeSpan.FromSeconds(2));

            for (var second = 0; second < 90; second++)
            {
                await group.Platform.WaitAsync(TimeSpan.FromSeconds(1));
                var topic = group.Kafka.Topics.View([Topic])[Topic];
                Assert.Equal(
                    isReverted ? (3, "604800000") : (partitions, retention),
                    (topic.Partitions.Length, topic.Config["retention.ms"])
                );
            }
        });

    [Fact]
    public void Revert_at_the_start_of_a_change_is_fetched() =>
        Run(async group =>
        {
            Action? onStart = null;
            group.Platform.DecoratePorts = (_, _, ports) =>
                ports with
                {
                    Events = new StartObserver(ports.Events, () => Interlocked.Exchange(ref onStart, null)?.Invoke()),
                };
            await group.CommitAsync(null, Dependent(Orders, "partitions: 3"));
            var original = group.Platform.Environment.Repository.Files;
            onStart = () => group.Platform.RestoreCommits([original]);

            await group.PushAsync(null, Dependent(Orders, "partitions: 6"));
            await group.Platform.WaitAsync(TimeSpan.FromSeconds(90));

            Assert.Null(onStart);
            Assert.Equal(3, group.Kafka.Topics.View([Topic])[Topic].Partitions.Length);
        });

    [Fact]
    public void Repeated_reset_follows_a_fetch_without_the_status_of_the_source() =>
        Run(async group =>
        {
            var environment = group.Platform.Environment;
            await group.CommitAsync(spec: null);
            var rejected = environment.Repository.Files.Add("typo.yaml", InvalidManifest);
            await environment.Kubernetes.DeleteAsync(RepositoryConfigMap.KeyIn("gitopskafka"), null, default);
            group.StartMember();
            await group.PushAsync(Reset("skip", to: "latest"));
            await group.Platform.WaitAsync(TimeSpan.FromSeconds(10));

            group.Platform.RestoreCommits([rejected]);
            group.StopMember();
            await group.Platform.WaitAsync(TimeSpan.FromMinutes(3));
            Assert.Equal(Untouched, group.Offsets);

            await group.PushAsync(Reset("skip", to: "latest"));
            await group.Platform.WaitAsync(TimeSpan.FromMinutes(1));
            Assert.Equal("100 100 100", group.Offsets);
        });

    [Theory]
    [InlineData(0, 2, true)]
    [InlineData(1, 7, true)]
    [InlineData(3, 30, true)]
    [InlineData(3, 30, false)]
    public void Each_queued_attempt_is_followed_by_a_fetch_without_the_status_of_the_source(
        int earlierAttempts,
        int queueSeconds,
        bool isReverted
    ) =>
        Run(async group =>
        {
            var environment = group.Platform.Environment;
            await group.CommitAsync(null, Dependent(Orders, "partitions: 3"));
            var original = environment.Repository.Files;
            await environment.Kubernetes.DeleteAsync(RepositoryConfigMap.KeyIn("gitopskafka"), null, default);
            environment.LateKind = Orders.Kind;
            await group.PushAsync(null, Dependent(Orders, "partitions: 6"));

            // A restarted worker does not trust its request, so each restart causes another one.
            for (var attempt = 0; attempt < earlierAttempts; attempt++)
            {
                await group.Platform.WaitAsync(TimeSpan.FromSeconds(1));
                group.Platform.Kill("worker");
                await group.Platform.WaitAsync(TimeSpan.FromSeconds(5));
                environment.LateKind = null;
                await group.Platform.WaitAsync(TimeSpan.FromSeconds(2));
                environment.LateKind = Orders.Kind;
                var requests = CountRequests();
                for (var second = 0; second < 120 && CountRequests() == requests; second++)
                    await group.Platform.WaitAsync(TimeSpan.FromSeconds(1));
            }

            await group.Platform.WaitAsync(TimeSpan.FromSeconds(queueSeconds));
            Assert.Equal(3, CountPartitions());
            if (isReverted)
                group.Platform.RestoreCommits([original]);
            environment.LateKind = null;
            await group.Platform.WaitAsync(TimeSpan.FromMinutes(2));

            Assert.Equal(isReverted ? 3 : 6, CountPartitions());

            int CountPartitions() => group.Kafka.Topics.View([Topic])[Topic].Partitions.Length;

            int CountRequests() => group.Platform.Events.OfType<PlatformEvent.ChangeRequested>().Count();
        });

    [Theory]
    [InlineData(20, true)]
    [InlineData(20, false)]
    [InlineData(90, true)]
    [InlineData(90, false)]
    public void Slow_Git_host_does_not_starve_an_update(int fetchSeconds, bool hasStatus) =>
        Run(async group =>
        {
            var environment = group.Platform.Environment;
            await group.CommitAsync(null, Dependent(Orders, "partitions: 3"));
            if (!hasStatus)
                await environment.Kubernetes.DeleteAsync(RepositoryConfigMap.KeyIn("gitopskafka"), null, default);
            environment.Repository.Latency = TimeSpan.FromSeconds(fetchSeconds);

            await group.PushAsync(null, Dependent(Orders, "partitions: 6"));
            await group.Platform.WaitAsync(TimeSpan.FromMinutes(10));

            Assert.Equal(6, group.Kafka.Topics.View([Topic])[Topic].Partitions.Length);
        });

    private static async Task SuspendSourceAsync(GroupPlatform group, bool isSuspended)
    {
        var key = RepositoryConfigMap.KeyIn("gitopskafka");
        var json = new JsonObject
        {
            ["apiVersion"] = key.Type.ApiVersion,
            ["kind"] = key.Type.Kind,
            ["metadata"] = new JsonObject
            {
                ["name"] = key.Name,
                ["namespace"] = key.Namespace,
                ["annotations"] = new JsonObject { [MetadataKeys.Suspend] = isSuspended ? "true" : "false" },
            },
        };
        var options = ApplyOptions.CliPatch;
        await group.Platform.Environment.Kubernetes.ApplyAsync(KubeObject.Of(key.Type, json), options, default);
        await group.Platform.WaitAsync(TimeSpan.FromSeconds(2));
    }

    private sealed class StartObserver(IEventPublisher inner, Action onStart) : IEventPublisher
    {
        public Task PublishAsync(IReadOnlyList<PlatformEvent> events, CancellationToken cancellationToken)
        {
            if (events.OfType<PlatformEvent.ChangeStarted>().Any())
                onStart();
            return inner.PublishAsync(events, cancellationToken);
        }
    }
}
