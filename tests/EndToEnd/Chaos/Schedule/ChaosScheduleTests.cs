using GitOpsKafka.Tests.EndToEnd.Chaos.Faults;

namespace GitOpsKafka.Tests.EndToEnd.Chaos.Schedule;

public sealed class ChaosScheduleTests
{
    private static readonly List<ChaosSchedule> Schedules =
    [
        .. Enumerable.Range(1, 200).Select(seed => ChaosSchedule.Generate(seed, minutes: 20)),
    ];

    [Fact]
    public void Seed_determines_the_schedule()
    {
        Assert.Equal(Describe(ChaosSchedule.Generate(7, 20)), Describe(ChaosSchedule.Generate(7, 20)));
        Assert.NotEqual(Describe(ChaosSchedule.Generate(7, 20)), Describe(ChaosSchedule.Generate(8, 20)));
    }

    [Fact]
    public void Shorter_run_repeats_the_first_rounds() =>
        Assert.Equal(Describe(ChaosSchedule.Generate(7, 20)).Take(4), Describe(ChaosSchedule.Generate(7, 6)));

    [Fact]
    public void Every_kind_of_fault_and_commit_occurs_in_twenty_minutes() => Assert.All(Schedules, schedule =>
        {
            Assert.Empty(Enum.GetValues<FaultKind>().Except(schedule.Rounds.Select(round => round.Fault)));
            Assert.Empty(Enum.GetValues<CommitKind>().Except(schedule.Commits.Select(commit => commit.Kind)));
        });

    [Fact]
    public void Every_commit_changes_a_manifest_and_undoes_nothing_irreversible() => Assert.All(Schedules, schedule =>
        {
            var before = schedule.Initial;
            foreach (var after in schedule.Commits.Select(commit => commit.Platform))
            {
                Assert.NotEqual(before.ToYaml(), after.ToYaml());
                Assert.Contains(DesiredPlatform.LoadTopic, after.Topics.Keys);
                Assert.DoesNotContain(after.Topics, topic =>
                    topic.Value.Partitions < before.Topics.GetValueOrDefault(topic.Key)?.Partitions
                );
                if (before is { Version: DesiredPlatform.NewVersion, IsFinalizationHeld: false })
                    Assert.Equal(DesiredPlatform.NewVersion, after.Version);
                before = after;
            }

            Assert.False(before.IsFinalizationHeld);
        });

    [Fact]
    public void Short_schedule_upgrades_Kafka()
    {
        var schedule = ChaosSchedule.Short(seed: 1);

        Assert.Equal(DesiredPlatform.OldVersion, schedule.Initial.Version);
        Assert.Equal(DesiredPlatform.NewVersion, Assert.Single(schedule.Rounds).CommitBefore.Platform.Version);
    }

    private static List<string> Describe(ChaosSchedule schedule) =>
        [
            .. schedule.Rounds.Select(round =>
                $"{round} {round.CommitBefore.Platform.ToYaml()} {round.CommitDuring?.Platform.ToYaml()}"
            ),
        ];
}
