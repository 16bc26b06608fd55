using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Groups;

namespace GitOpsKafka.Tests.Simulation.Backups;

/// <summary>Tests that a restore cannot undo an offset reset that was requested after it.</summary>
public sealed class ResetDuringRestoreTests
{
    private const string GroupYaml = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaGroup
        metadata: {name: billing, namespace: streaming}
        spec:
          clusterRef: {name: orders}
          offsetReset: {id: replay, until: '2026-01-31', topics: [{name: orders.v1, to: earliest}]}

        """;

    private static readonly ResourceKey Group = ResourceKey.Of(KafkaGroup.KindName, "streaming", "billing");

    private readonly BackupPlatform _platform = new();

    [Fact]
    public void Reset_runs_after_the_restore_has_set_the_offsets() =>
        _platform.Run(async () =>
        {
            await RequestResetDuringAsync(BackupPlatform.RestoreYaml);

            var held = (await _platform.FindAsync(Group))!;
            Assert.Equal(BackupPlatform.RestoreKey, Hold.HolderOf(held));
            Assert.Null(GroupStatus.Read(held)?.OffsetReset);

            var completed = new RestoreReport { Phase = RestorePhase.Completed };
            _platform.RestorePod.Update(_ => new JobReport { Restore = completed });
            await _platform.WaitAsync(minutes: 2);

            await AssertAppliedAsync();
        });

    [Theory]
    [InlineData("{include: [orders.v1]}\n  groups: {include: [shipping]}")]
    [InlineData("{include: [payments.v1]}")]
    public void Reset_does_not_wait_for_a_restore_of_other_offsets(string selection) =>
        _platform.Run(async () =>
        {
            await RequestResetDuringAsync(BackupPlatform.RestoreYaml.Replace("{include: [orders.v1]}", selection));

            await AssertAppliedAsync();
        });

    private async Task RequestResetDuringAsync(string restore)
    {
        await _platform.CommitAsync("undo.yaml", restore);
        var kafka = _platform.Environment.Kafka.Cluster(ResourceKey.Of("KafkaCluster", "streaming", "orders"));
        kafka.Topics.Create("orders.v1", 1, 1, ImmutableDictionary<string, string>.Empty);
        await _platform.CommitAsync("group.yaml", GroupYaml);
        await _platform.WaitAsync(minutes: 2);
    }

    private async Task AssertAppliedAsync()
    {
        var live = (await _platform.FindAsync(Group))!;
        Assert.True(GroupStatus.Read(live)?.OffsetReset?.State == ResetState.Applied, $"{live.At("status")}");
        Assert.True(live.IsConditionTrue("Ready"));
    }
}
