using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Worker.Clusters.Certificates;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Worker.Applying;

/// <summary>Starts with a topic that matches an earlier commit, and blocks the change from the latest commit.</summary>
public sealed class BlockReporterTests : IAsyncLifetime, IDisposable
{
    private static readonly BlockReason PartitionDecrease = new(
        "PartitionsCannotDecrease",
        "the topic has 6 partitions, 3 are wanted; raise spec.partitions"
    );

    private readonly FakeTimeProvider _clock = new(World.Commit.Time);
    private readonly SimulatedKubernetes _api;
    private readonly ServiceProvider _services;

    public BlockReporterTests()
    {
        _api = new SimulatedKubernetes(_clock, new Random(1));
        _services = TestWorkerServices.Create(_api, new TopicsOnlyKafka(), _clock).BuildServiceProvider();
    }

    public async Task InitializeAsync()
    {
        await _api.ApplyAsync(World.Topic().Manifest, new ApplyOptions(MetadataKeys.FieldManager), default);
        await WriteStatusAsync();
    }

    public Task DisposeAsync() => Task.CompletedTask;

    public void Dispose() => _services.Dispose();

    [Fact]
    public async Task Block_that_was_planned_before_a_delay_started_keeps_the_delay()
    {
        var deletion = Blocked(new BlockReason("Suspended", "the source is suspended")) with
        {
            Operation = ChangeOperation.Delete,
        };
        await ReportAsync(deletion with { Reason = new BlockReason(DeletionDelays.Reason, ""), DelaySeconds = 600 });

        await ReportAsync(deletion);

        Assert.True(DeletionDelays.HasStarted(await GetLiveAsync()));
    }

    [Fact]
    public async Task Delay_starts_again_only_for_an_event_that_names_its_deadline()
    {
        var delay = Blocked(new BlockReason(DeletionDelays.Reason, "")) with
        {
            Operation = ChangeOperation.Delete,
            DelaySeconds = 600,
        };
        await ReportAsync(delay);
        var first = await GetLiveAsync();
        _clock.Advance(TimeSpan.FromMinutes(1));

        await ReportAsync(delay);
        Assert.Equal(DeletionDelays.DeadlineOf(first), DeletionDelays.DeadlineOf(await GetLiveAsync()));

        await ReportAsync(delay with { ReplacedDeadline = first.Annotation(MetadataKeys.DeleteAt) });
        var restarted = await GetLiveAsync();
        Assert.Equal(DeletionDelays.DeadlineOf(first)!.Value.AddMinutes(1), DeletionDelays.DeadlineOf(restarted));
        Assert.Equal(Removals.Of(first)!.Since, Removals.Of(restarted)!.Since);
    }

    [Fact]
    public async Task Blocked_condition_is_added_next_to_Ready_and_redelivery_changes_nothing()
    {
        await ReportAsync(Blocked(PartitionDecrease));
        var reported = await GetLiveAsync();
        _clock.Advance(TimeSpan.FromDays(1));
        await ReportAsync(Blocked(PartitionDecrease));

        Assert.Equal(["Ready True TopicReady", "Blocked True PartitionsCannotDecrease"], Conditions(reported));
        Assert.Equal(reported.ResourceVersion, (await GetLiveAsync()).ResourceVersion);
        Assert.Equal(
            [
                "Warning ChangeBlocked Update from commit aaaaaaaa: "
                    + "the topic has 6 partitions, 3 are wanted; raise spec.partitions [PartitionsCannotDecrease]",
            ],
            await EventsAsync()
        );
    }

    [Fact]
    public async Task Other_status_writers_preserve_and_ignore_the_Blocked_condition()
    {
        await ReportAsync(Blocked(PartitionDecrease));

        Assert.False(await WriteStatusAsync());
        Assert.True(await WriteStatusAsync("Other"));
        Assert.Equal(
            ["Blocked True PartitionsCannotDecrease", "Ready True Other"],
            Conditions(await GetLiveAsync()).Order()
        );
    }

    [Fact]
    public async Task New_reason_replaces_the_previous_one()
    {
        await ReportAsync(Blocked(PartitionDecrease));
        _clock.Advance(TimeSpan.FromMinutes(1));
        await ReportAsync(Blocked(new BlockReason("Paused", "resume it")));

        Assert.Equal(
            new ReportedBlock(World.OrdersTopic, new BlockReason("Paused", "resume it"), World.Commit.Time),
            ReportedBlock.Of(await GetLiveAsync())
        );
        Assert.Equal(2, (await EventsAsync()).Count());
    }

    [Fact]
    public async Task Same_block_of_a_new_generation_updates_only_the_condition()
    {
        await ReportAsync(Blocked(PartitionDecrease));
        var edited = World.Topic().Manifest.ToNode();
        edited["spec"]!["partitions"] = 99;
        await _api.ApplyAsync(
            KubeObject.Of(ResourceKinds.ObjectOf(World.OrdersTopic).Type, edited),
            new ApplyOptions(MetadataKeys.FieldManager),
            default
        );

        await ReportAsync(Blocked(PartitionDecrease));

        var conditions = ResourceJson.Read<KafkaTopic>((await GetLiveAsync()).Json).Status!.Conditions;
        Assert.Equal(2, conditions.Single(condition => condition.Type == "Blocked").ObservedGeneration);
        Assert.Single(await EventsAsync());
    }

    [Fact]
    public async Task Unblocking_removes_only_the_Blocked_condition()
    {
        var before = Conditions(await GetLiveAsync());
        await ReportAsync(Blocked(PartitionDecrease));
        var unblocked = new PlatformEvent.ChangeUnblocked(
            World.OrdersTopic,
            PartitionDecrease.Code,
            ReportedBlock.Of(await GetLiveAsync())!.Since
        );
        await ReportAsync(unblocked with { Since = unblocked.Since.AddSeconds(-1) });
        Assert.NotNull(ReportedBlock.Of(await GetLiveAsync()));

        await ReportAsync(unblocked);
        await ReportAsync(unblocked);

        Assert.Equal(before, Conditions(await GetLiveAsync()));
        Assert.Single(await EventsAsync(), reported =>
            reported == "Normal ChangeUnblocked the change is no longer blocked [PartitionsCannotDecrease]"
        );
    }

    [Fact]
    public async Task Superseded_event_is_ignored()
    {
        using var superseded = new CancellationTokenSource();
        await superseded.CancelAsync();

        await _services
            .GetRequiredService<BlockReporter>()
            .ReportAsync(Blocked(PartitionDecrease), superseded.Token, default);

        Assert.Null(ReportedBlock.Of(await GetLiveAsync()));
    }

    [Fact]
    public async Task Missing_resource_is_not_created()
    {
        await ReportAsync(Blocked(PartitionDecrease) with { Resource = World.OrdersCluster });

        Assert.Null(await _api.GetAsync(ResourceKinds.ObjectOf(World.OrdersCluster), default));
        Assert.Empty(await EventsAsync());
    }

    [Fact]
    public async Task Concurrently_deleted_resource_is_skipped()
    {
        var racing = new RacingKubernetes(_api, key => _api.DeleteAsync(key, null, default));
        await using var services = TestWorkerServices
            .Create(racing, new TopicsOnlyKafka(), _clock)
            .BuildServiceProvider();

        await services.GetRequiredService<BlockReporter>().ReportAsync(Blocked(PartitionDecrease), default, default);

        Assert.Empty(await EventsAsync());
    }

    private static PlatformEvent.ChangeBlocked Blocked(BlockReason reason) =>
        new(
            "c1",
            ChangeOperation.Update,
            World.OrdersTopic,
            CauseData.Of(new Cause.FromCommit(World.Commit)),
            reason,
            []
        );

    private Task ReportAsync(PlatformEvent blockEvent) =>
        _services.GetRequiredService<BlockReporter>().ReportAsync(blockEvent, default, default);

    private async Task<bool> WriteStatusAsync(string reason = "TopicReady")
    {
        var live = await GetLiveAsync();
        return await _services
            .GetRequiredService<StatusWriter>()
            .WriteIfUnchangedAsync(
                live,
                TopicStatus.Of(live, null, new Health.Ready(reason, "as desired"), _clock.GetUtcNow()),
                default
            );
    }

    private async Task<KubeObject> GetLiveAsync() =>
        (await _api.GetAsync(ResourceKinds.ObjectOf(World.OrdersTopic), default))!;

    private static IEnumerable<string> Conditions(KubeObject live) =>
        ResourceJson
            .Read<KafkaTopic>(live.Json)
            .Status!.Conditions.Select(condition => $"{condition.Type} {condition.Status} {condition.Reason}");

    private async Task<IEnumerable<string>> EventsAsync() =>
        (await _api.ListAsync(ResourceType.Events, "streaming", null, default)).Items.Select(kubeEvent =>
            $"{kubeEvent.At("type")} {kubeEvent.At("reason")} {kubeEvent.At("message")}"
        );
}
