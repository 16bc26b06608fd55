using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;
using GitOpsKafka.Tests.Unit.Worker.Applying;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Worker.ExternalClusters;

/// <summary>Sends requests straight to a worker whose external cluster accepts topic settings and discards them.</summary>
public sealed class ExternalTopicReconcilerTests
{
    private const string Size = """ "partitions":1, "replicationFactor":1 """;
    private const string AllowDeletion = """, "allowDeletion":true """;

    private readonly SimulatedPlatform _platform = new();
    private readonly ManagedService _kafka = new();

    [Fact]
    public void Setting_that_Kafka_ignores_is_written_once_and_then_blocked() => Run("", async worker =>
        {
            await ApplyAsync(worker, Size);

            var outcome = await ApplyAsync(worker, Size + """, "config":{"segment.bytes":2000000} """);

            Assert.Equal("IgnoredByKafka", Assert.IsType<Outcome.Failed>(outcome).Reason);
            Assert.Equal(["create-topic orders", "alter-topic orders"], _kafka.Writes);
            Assert.True((await GetTopicAsync())!.IsConditionTrue("Stalled"));
        });

    [Theory]
    [InlineData(AllowDeletion, "", true, "delete topic orders and its records")]
    [InlineData(AllowDeletion, "", false, "keep topic orders and its records in Kafka")]
    [InlineData("", "", true, "keep topic orders and its records in Kafka")]
    [InlineData("", """, "deletionPolicy":"Delete" """, true, "keep topic orders and its records in Kafka")]
    [InlineData(AllowDeletion, """, "deletionPolicy":"Retain" """, true, "spec.deletionPolicy is Retain")]
    public void Topic_is_deleted_only_if_the_cluster_the_topic_and_the_request_agree(
        string cluster,
        string policy,
        bool isAnnounced,
        string effect
    ) => Run(cluster, async worker =>
        {
            await ApplyAsync(worker, Size + policy);

            var outcome = Assert.IsType<Outcome.Applied>(await DeleteAsync(worker, isAnnounced));

            Assert.Collection(outcome.Effects, first => Assert.Contains(effect, first), _ => { });
            Assert.Equal(effect.StartsWith("delete", StringComparison.Ordinal), _kafka.Topics.Topics.Count == 0);
            Assert.Null(await GetTopicAsync());
        });

    [Fact]
    public void Topic_of_a_resource_that_was_always_blocked_is_kept() => Run(AllowDeletion, async worker =>
        {
            await _kafka.Topics.CreateTopicAsync("orders", 6, 1, new Dictionary<string, string>(), default);
            await _platform.ApplyAsync(ExternalWorld.Topic(Size).Manifest);
            Assert.Equal(
                "PartitionsCannotDecrease",
                Assert.IsType<Outcome.Failed>(await ApplyAsync(worker, Size)).Reason
            );

            await DeleteAsync(worker, isAnnounced: true);

            Assert.Empty(_kafka.Writes);
            Assert.Null(await GetTopicAsync());
        });

    [Fact]
    public void Rejected_deletion_keeps_the_resource_and_appears_in_its_status() => Run(AllowDeletion, async worker =>
        {
            await ApplyAsync(worker, Size);
            _kafka.Rejection = new ServerApiException(isRejection: true, "denied") { Reason = "PermissionDenied" };

            var outcome = await DeleteAsync(worker, isAnnounced: true);

            Assert.Equal("PermissionDenied", Assert.IsType<Outcome.Failed>(outcome).Reason);
            Assert.True((await GetTopicAsync())!.IsConditionTrue("Stalled"));
        });

    private void Run(string clusterSpec, Func<IServiceProvider, Task> test) =>
        _platform.Run(async () =>
        {
            var cluster = (await _platform.ApplyAsync(ExternalWorld.Cluster(clusterSpec).Manifest)).ToNode();
            cluster["metadata"]!.AsObject().Remove("managedFields");
            cluster["status"] = new JsonObject
            {
                ["observedGeneration"] = 1,
                ["clusterId"] = "c1",
                ["conditions"] = new JsonArray(ExternalWorld.Condition("Ready", "True", "Connected")),
            };
            await _platform.Api.ApplyStatusAsync(
                KubeObject.Of(ResourceKinds.ObjectOf(ExternalWorld.Key).Type, cluster),
                new ApplyOptions(MetadataKeys.StatusManager),
                default
            );
            await using var worker = _platform.WorkerServices(kafka: _kafka).BuildServiceProvider();
            await test(worker);
        });

    private static Task<Outcome> ApplyAsync(IServiceProvider worker, string spec)
    {
        var topic = ExternalWorld.Topic(spec);
        return worker.ApplyAsync(ChangeRequests.Of(topic), topic);
    }

    /// <param name="isAnnounced">Whether the request lists the effects of a plan that did not observe the cluster.</param>
    private async Task<Outcome> DeleteAsync(IServiceProvider worker, bool isAnnounced)
    {
        var topic = ExternalWorld.Topic(Size);
        var observed = UncachedObserver.ToObservedState(topic.Manifest.Key, await GetTopicAsync());
        var change = Planner.PlanDelete(topic.Key, World.Commit, observed)!;
        var request = ChangeRequests.Of(topic, change.Id, ChangeOperation.Delete) with
        {
            Effects = isAnnounced ? [.. change.Effects.Select(EffectData.Of)] : [],
        };
        return await worker.GetRequiredService<ChangeRunner>().DeleteAsync(request, default, default);
    }

    private Task<KubeObject?> GetTopicAsync() =>
        _platform.Api.GetAsync(ExternalWorld.Topic(Size).Manifest.Key, default);

    private sealed class ManagedService : DelegatingKafkaAdmin, IKafkaAdminProvider
    {
        public TopicsOnlyKafka Topics { get; } = new();

        public List<string> Writes { get; } = [];

        /// <summary>The response to every write; null to accept them.</summary>
        public ServerApiException? Rejection { get; set; }

        public IKafkaAdmin For(ResourceKey cluster) => this;

        protected override Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        )
        {
            if (!call.IsWrite)
                return invoke(Topics);
            Writes.Add($"{call}");
            if (Rejection is not null)
                throw Rejection;
            return call.Operation == "alter-topic" ? Task.FromResult(default(T)!) : invoke(Topics);
        }
    }
}
