using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Worker.Applying;

/// <summary>
/// Tests a manifest that moves from one source to another. The commit sequence numbers of different sources are not
/// comparable.
/// </summary>
public sealed class TakeoverTests : IDisposable
{
    private static readonly Commit OldSourceCommit = World.Commit with { Sequence = 905 };

    private static readonly Commit NewSourceCommit = World.Commit with
    {
        Source = ResourceKey.Of("GitSource", "gitopskafka", "payments"),
        Sequence = 3,
    };

    private readonly TopicsOnlyKafka _kafka = new();
    private readonly SimulatedKubernetes _api;
    private readonly ServiceProvider _services;

    public TakeoverTests()
    {
        var clock = new FakeTimeProvider(World.Commit.Time);
        _api = new SimulatedKubernetes(clock, new Random(1));
        _services = TestWorkerServices.Create(_api, _kafka, clock).BuildServiceProvider();
    }

    public void Dispose() => _services.Dispose();

    [Fact]
    public async Task Topic_adopted_by_another_source_survives_its_removal_from_the_first_source()
    {
        await _api.ApplyAsync(World.Cluster().Manifest, new ApplyOptions(MetadataKeys.FieldManager), default);
        await HandleAsync(OldSourceCommit, "change-1", ChangeOperation.Create);
        var removal = Planner.PlanDelete(World.OrdersTopic, OldSourceCommit, await ObserveAsync())!;

        await HandleAsync(NewSourceCommit, "change-2", ChangeOperation.Update);
        Assert.Equal("payments", (await GetLiveTopicAsync())!.Label(MetadataKeys.Source));
        // The first source still has the manifest, but plans no change until that manifest differs from the topic.
        Assert.Null(Planner.PlanOne(World.Topic(), OldSourceCommit, await ObserveAsync()));
        Assert.NotNull(Planner.PlanOne(World.Topic(partitions: 12), OldSourceCommit, await ObserveAsync()));
        await HandleAsync(OldSourceCommit, "change-3", ChangeOperation.Update);
        Assert.Equal("payments", (await GetLiveTopicAsync())!.Label(MetadataKeys.Source));

        await HandleAsync(OldSourceCommit, removal.Id, ChangeOperation.Delete);
        Assert.NotNull(await GetLiveTopicAsync());
        Assert.Equal(["orders.v1"], _kafka.Topics.Keys);
    }

    private Task HandleAsync(Commit commit, string id, ChangeOperation operation) =>
        _services
            .GetRequiredService<ChangeHandler>()
            .HandleAsync(
                new(
                    id,
                    "plan-1",
                    operation,
                    World.OrdersTopic,
                    CauseData.Of(new Cause.FromCommit(commit)),
                    [],
                    [],
                    World.Topic().Manifest.Json
                ),
                1,
                default,
                default
            );

    private Task<ObservedState> ObserveAsync() =>
        _services
            .GetRequiredService<UncachedObserver>()
            .ObserveResourceAsync(ResourceKinds.ObjectOf(World.OrdersTopic), default);

    private Task<KubeObject?> GetLiveTopicAsync() => _api.GetAsync(ResourceKinds.ObjectOf(World.OrdersTopic), default);
}
