using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Tests.Support.Histories;

namespace GitOpsKafka.Tests.Simulation.Histories;

/// <summary>Tests that changes that fail during an outage are applied within 30 seconds of its end.</summary>
public sealed class OutageTests(ITestOutputHelper output)
{
    private static readonly TimeSpan MaxRecoveryTime = TimeSpan.FromSeconds(30);
    private static readonly bool IsSoak = Environment.GetEnvironmentVariable("GITOPSKAFKA_SOAK") == "1";

    [Theory]
    [InlineData(KafkaCluster.KindName)]
    [InlineData(KafkaConnect.KindName)]
    [InlineData(SchemaRegistry.KindName)]
    public void Every_kind_is_ready_within_30_seconds_of_the_end_of_an_outage(string kind)
    {
        // These two cases differ in every dimension.
        var sample = kind == KafkaConnect.KindName ? 9 : 30;
        var cases = Matrix(kind).Where((_, index) => IsSoak || index == sample);

        var results = cases.Select(outageCase => (Case: outageCase, Report: OutageHistory.Run(outageCase))).ToList();

        foreach (var times in results.SelectMany(result => result.Report.Recovery).GroupBy(time => time.Key))
            output.WriteLine($"{times.Key}: at most {times.Max(time => time.Value).TotalSeconds:F0} s");
        foreach (var (outageCase, report) in results)
            output.WriteLine($"{report.Slowest.TotalSeconds:F0} s, {report.EventsDuringOutage} events: {outageCase}");
        foreach (var (outageCase, report) in results)
            AssertRecovered(outageCase, report);
    }

    [Fact]
    public void Every_kind_is_ready_within_30_seconds_of_the_return_of_a_broker_pod()
    {
        var cases = Matrix(KafkaCluster.KindName)
            .Where(outageCase => !outageCase.OnlyWritesFail)
            .Where((_, index) => IsSoak || index == 13);

        foreach (var outage in cases.Select(outageCase => outageCase with { LosesBrokerPod = true }))
        {
            var report = OutageHistory.Run(outage);

            output.WriteLine($"{report.Slowest.TotalSeconds:F0} s, {report.EventsDuringOutage} events: {outage}");
            AssertRecovered(outage, report);
        }
    }

    [Fact]
    public void Retry_of_a_configuration_that_precedes_the_new_worker_is_confirmed_promptly()
    {
        var outage = new OutageCase(KafkaCluster.KindName, OutageRestart.BothAtReturn, Seed: 34)
        {
            HasUnrelatedCommits = true,
        };

        var report = OutageHistory.Run(outage);

        Assert.Contains(report.Trace, line => line.Contains("must confirm this change", StringComparison.Ordinal));
        AssertRecovered(outage, report);
    }

    [Theory]
    [Trait("Category", "Soak")]
    [InlineData(false)]
    [InlineData(true)]
    public void Long_outage_with_many_topics_does_not_flood_the_audit_log(bool onlyWritesFail)
    {
        var outage = new OutageCase(KafkaCluster.KindName, OutageRestart.BothDuringOutage, Seed: 1)
        {
            OnlyWritesFail = onlyWritesFail,
            HasUnrelatedCommits = true,
            ExtraTopics = IsSoak ? 2_000 : 60,
            Length = TimeSpan.FromMinutes(IsSoak ? 30 : 8),
        };

        var report = OutageHistory.Run(outage);

        output.WriteLine($"{report.Slowest.TotalSeconds:F0} s, {report.EventsDuringOutage} events: {outage}");
        AssertRecovered(outage, report);

        // An attempt is three events. If Kafka responds to reads, the restarted reconciler retries every topic once,
        // and the restarted worker replays the events after the cluster's unfinished change.
        var attemptsPerTopic = onlyWritesFail ? 3 : 1;
        var canaryEvents = 30 * (int)outage.Length.TotalMinutes;
        var limit = (3 * attemptsPerTopic * outage.ExtraTopics) + canaryEvents;
        Assert.True(report.EventsDuringOutage <= limit, $"more than {limit} events\n{string.Join('\n', report.Trace)}");
    }

    private static void AssertRecovered(OutageCase outage, OutageReport report)
    {
        var hasRecovered =
            report.Slowest <= MaxRecoveryTime
            && report.BystanderDelay <= MaxRecoveryTime
            && report is { RequestsAtRest: 0, DriftEvents: 0 };
        if (hasRecovered)
            return;
        var summary =
            $"{outage}: {string.Join(", ", report.Recovery)}; another cluster waited {report.BystanderDelay}; "
            + $"{report.RequestsAtRest} requests at rest; {report.DriftEvents} drift events";

        // The invariant checks cover only clusters and topics from Git, so their violations do not apply to outage
        // histories.
        var trace = report.Trace.Where(line => !line.Contains(" VIOLATION ", StringComparison.Ordinal));
        Assert.Fail($"{summary}\n{string.Join('\n', trace)}");
    }

    private static IEnumerable<OutageCase> Matrix(string kind)
    {
        bool[] both = [false, true];
        var cases =
            from restart in Enum.GetValues<OutageRestart>()
            from onlyWritesFail in both
            from usesKubectl in both
            from hasCommits in both
            select new OutageCase(kind, restart, Seed: 0)
            {
                OnlyWritesFail = onlyWritesFail,
                UsesKubectl = usesKubectl,
                HasUnrelatedCommits = hasCommits,
            };
        return cases.Select((outageCase, index) => outageCase with { Seed = index + 1 });
    }
}
