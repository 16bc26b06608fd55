using GitOpsKafka.Tests.EndToEnd.Chaos.Faults;

namespace GitOpsKafka.Tests.EndToEnd.Chaos.Schedule;

/// <summary>
/// The commits and faults of a chaos run, as a pure function of a seed and a duration. A slow machine needs longer
/// for them, but omits none. Immutable.
/// </summary>
/// <param name="Minutes">The nominal duration, or 0 for the <see cref="Short"/> schedule.</param>
/// <param name="LastCommit">Finalizes an upgrade that is still held after the last round, or null.</param>
internal sealed record ChaosSchedule(
    int Seed,
    int Minutes,
    DesiredPlatform Initial,
    IReadOnlyList<ChaosRound> Rounds,
    ScheduledCommit? LastCommit
)
{
    private static readonly TimeSpan RoundLength = TimeSpan.FromSeconds(90);

    public IReadOnlyList<ScheduledCommit> Commits =>
        [
            .. Rounds.SelectMany(round => new[] { round.CommitBefore, round.CommitDuring }).OfType<ScheduledCommit>(),
            .. LastCommit is null ? Array.Empty<ScheduledCommit>() : [LastCommit],
        ];

    public string ReplayCommand =>
        Minutes == 0
            ? $"GITOPSKAFKA_SEED={Seed} ./test.sh e2e --filter ChaosTests"
            : $"./test.sh chaos --seed {Seed} --minutes {Minutes}";

    /// <summary>
    /// Returns a schedule in which every kind of fault occurs before any kind occurs again. The rounds of a shorter
    /// run are the first rounds of a longer run with the same seed.
    /// </summary>
    public static ChaosSchedule Generate(int seed, int minutes)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(minutes);
        var random = new Random(seed);
        var initial = DesiredPlatform.Initial(hasDedicatedControllers: true);
        var commits = new CommitDeck(initial, random);
        var faults = new Deck<FaultKind>(Enum.GetValues<FaultKind>(), random);
        var count = Math.Max(1, (int)(TimeSpan.FromMinutes(minutes) / RoundLength));
        var rounds = new List<ChaosRound>();
        for (var index = 0; index < count; index++)
        {
            var before = commits.Next();
            var fault = faults.Draw();
            rounds.Add(
                new ChaosRound(
                    Start: RoundLength * index,
                    before,
                    Lead: TimeSpan.FromSeconds(random.Next(2, 25)),
                    fault,
                    Variant: seed + rounds.Count(round => round.Fault == fault),
                    TargetSeed: random.Next(),
                    // A user must clean up if a commit removes something that the restored state does not know.
                    CommitDuring: fault == FaultKind.EtcdRestore ? commits.NextWithoutRemoval()
                        : index % 4 == 0 ? null
                        : commits.Next(),
                    Hold: TimeSpan.FromSeconds(random.Next(5, 35))
                )
            );
        }

        var last = commits.Current.IsFinalizationHeld ? commits.UpgradeAndFinalize() : null;
        return new ChaosSchedule(seed, minutes, initial, rounds, last);
    }

    /// <summary>Returns a rolling upgrade of three combined nodes, which a brief fault interrupts.</summary>
    public static ChaosSchedule Short(int seed)
    {
        var random = new Random(seed);
        var initial = DesiredPlatform.Initial(hasDedicatedControllers: false);
        var commits = new CommitDeck(initial, random);
        var round = new ChaosRound(
            Start: TimeSpan.Zero,
            CommitBefore: commits.UpgradeAndFinalize(),
            Lead: TimeSpan.FromSeconds(random.Next(8, 16)),
            Fault: seed % 2 == 0 ? FaultKind.FrozenProcess : FaultKind.ApiServerOutage,
            Variant: seed,
            TargetSeed: random.Next(),
            CommitDuring: commits.CreateTopic(),
            Hold: TimeSpan.FromSeconds(3)
        );
        return new ChaosSchedule(seed, Minutes: 0, initial, [round], LastCommit: null);
    }
}
