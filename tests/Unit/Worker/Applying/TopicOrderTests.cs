using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Worker.Applying;

/// <summary>
/// A commit can add a cluster and its topics together, and the bootstrap address can respond before the KafkaCluster
/// exists.
/// </summary>
public sealed class TopicOrderTests : IDisposable
{
    private readonly FakeTimeProvider _clock = new(World.Commit.Time);
    private readonly TopicsOnlyKafka _kafka = new();
    private readonly SimulatedKubernetes _api;
    private readonly ServiceProvider _services;

    public TopicOrderTests()
    {
        _api = new SimulatedKubernetes(_clock, new Random(1));
        _services = TestWorkerServices.Create(_api, _kafka, _clock).BuildServiceProvider();
    }

    public void Dispose() => _services.Dispose();

    [Fact]
    public async Task Topic_is_created_only_after_its_KafkaCluster_exists()
    {
        Assert.IsType<Outcome.Superseded>(await ApplyTopicAsync());
        Assert.Empty(_kafka.Topics);

        await CreateClusterAsync();
        Assert.IsType<Outcome.Applied>(await ApplyTopicAsync());
        Assert.Equal(["orders.v1"], _kafka.Topics.Keys);
    }

    /// <summary>
    /// A topic can depend on a change of its cluster in the same commit, such as the broker for a fourth replica.
    /// </summary>
    [Fact]
    public async Task Topic_is_applied_once_the_webhook_allows_it()
    {
        await CreateClusterAsync();
        _api.UseAdmission(review => DeniedDeleteTests.Respond(review, isAllowed: false));
        Assert.IsType<Outcome.Superseded>(await ApplyTopicAsync());

        _api.UseAdmission(null);
        Assert.IsType<Outcome.Applied>(await ApplyTopicAsync());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Topic_is_deleted_from_Kafka_only_if_its_KafkaCluster_exists(bool clusterExists)
    {
        await CreateClusterAsync();
        await ApplyTopicAsync();
        if (!clusterExists)
            await _api.DeleteAsync(KeyOf(World.OrdersCluster), null, default);

        var observed = await _services
            .GetRequiredService<UncachedObserver>()
            .ObserveResourceAsync(KeyOf(World.OrdersTopic), default);
        var change = Planner.PlanDelete(World.OrdersTopic, World.Commit, observed)!;
        Assert.IsType<Outcome.Applied>(
            await _services
                .GetRequiredService<ChangeRunner>()
                .DeleteAsync(ChangeRequests.Of(World.Topic(), change.Id, ChangeOperation.Delete), default, default)
        );

        Assert.Equal(clusterExists ? 0 : 1, _kafka.Topics.Count);
        Assert.Null(await _api.GetAsync(KeyOf(World.OrdersTopic), default));
    }

    private Task<KubeObject> CreateClusterAsync() =>
        _api.ApplyAsync(World.Cluster().Manifest, new ApplyOptions(MetadataKeys.FieldManager), default);

    /// <summary>
    /// Applies the topic with a change that is already superseded, so any wait ends after the first attempt.
    /// </summary>
    private async Task<Outcome> ApplyTopicAsync()
    {
        using var superseded = new CancellationTokenSource();
        await superseded.CancelAsync();
        return await _services.ApplyAsync(
            ChangeRequests.Of(World.Topic(), "change-1", ChangeOperation.Create),
            World.Topic(),
            superseded.Token
        );
    }

    private static ObjectKey KeyOf(ResourceKey key) => new(ResourceKinds.Get(key.Kind).Type, key.Namespace, key.Name);
}
