using GitOpsKafka.Tests.EndToEnd.Chaos.Schedule;

namespace GitOpsKafka.Tests.EndToEnd.Chaos;

/// <summary>
/// Runs random commits and faults against a Helm installation under load. By default, the run is a rolling upgrade
/// with one brief fault. GITOPSKAFKA_CHAOS_MINUTES selects a full run of that length, and GITOPSKAFKA_SEED its seed.
/// GITOPSKAFKA_CHAOS_SEED sets the seed without affecting the other campaigns.
/// </summary>
[Collection(EmptyClusterCollection.Name)]
public sealed class ChaosTests(ITestOutputHelper output)
{
    private const int DefaultSeed = 1;

    private const int SoakMinutes = 20;

    [SkippableFact]
    public Task Commits_and_faults_under_load_lose_no_record_and_converge()
    {
        var skipReason = TestDependencies.Current.KafkaVersionSkipReason(DesiredPlatform.OldVersion);
        Skip.If(skipReason is not null, skipReason);
        var seed = ReadNumber("GITOPSKAFKA_SEED") ?? ReadNumber("GITOPSKAFKA_CHAOS_SEED") ?? DefaultSeed;
        var minutes = ReadNumber("GITOPSKAFKA_CHAOS_MINUTES") ?? (Campaign.IsSoak ? SoakMinutes : null);
        var schedule = minutes is null ? ChaosSchedule.Short(seed) : ChaosSchedule.Generate(seed, minutes.Value);

        return EmptyCluster.RunAsync(output, cluster => new ChaosRun(cluster, schedule).RunAsync());
    }

    private static int? ReadNumber(string variable) =>
        Environment.GetEnvironmentVariable(variable) is { Length: > 0 } text
            ? int.Parse(text, CultureInfo.InvariantCulture)
            : null;
}
