namespace GitOpsKafka.Tests.Simulation.Policies;

public sealed class BudgetRaceTests
{
    /// <summary>No crash, a crash after taking the lock, and a crash after writing the topic.</summary>
    private static readonly string?[] CrashPoints = [null, "ConfigMap", "KafkaTopic"];

    public static TheoryData<int> Seeds { get; } =
    [.. Enumerable.Range(1, Environment.GetEnvironmentVariable("GITOPSKAFKA_SOAK") == "1" ? 90 : 3)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Exactly_one_commit_gets_the_rest_of_a_budget(int seed)
    {
        var race = new BudgetRace(seed).Run(CrashPointOf(seed));

        Assert.Equal(CrashPointOf(seed) is not null, race.HasCrashed);
        Assert.Equal(Assert.Single(race.Applied), Assert.Single(race.Created));
        Assert.Equal(3, race.Denied.Except(race.Applied).Count());
    }

    [Theory]
    [InlineData(LockDefect.NotShared)]
    [InlineData(LockDefect.NoVersions)]
    public void Budget_is_exceeded_without_a_part_of_the_lock(LockDefect defect) =>
        Assert.Contains(Enumerable.Range(1, 6), seed =>
            new BudgetRace(seed, defect).Run(CrashPointOf(seed)).Created.Count > 1
        );

    private static string? CrashPointOf(int seed) => CrashPoints[seed % CrashPoints.Length];
}
