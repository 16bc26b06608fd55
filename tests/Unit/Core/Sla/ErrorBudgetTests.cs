using GitOpsKafka.Core.Kinds.Clusters.Status.Checks;
using GitOpsKafka.Core.Sla;

namespace GitOpsKafka.Tests.Unit.Core.Sla;

public sealed class ErrorBudgetTests
{
    private static readonly DateTimeOffset Now = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);

    private static readonly Objectives Objectives = new(
        0.999,
        TimeSpan.FromMilliseconds(250),
        TimeSpan.FromDays(30),
        new PausePolicy(10, TimeSpan.FromMinutes(1))
    );

    [Fact]
    public void Budget_is_the_unused_part_of_the_allowed_failures()
    {
        var report = Report(Hours(720, _ => Probes(10_000, failed: 4, slow: 0)));

        Assert.Equal(0.6, report.BudgetOf(Indicator.Availability)!.Remaining, 1e-9);
        Assert.Equal(0.4, report.BudgetOf(Indicator.Availability)!.BurnRates[TimeSpan.FromHours(6)]);
        Assert.Equal(1, report.BudgetOf(Indicator.Latency)!.Remaining);
        Assert.Equal("99.96%", SlaStatus.Of(report, null).Availability);
    }

    [Fact]
    public void Young_history_has_the_budget_of_the_whole_window()
    {
        var report = Report(Hours(1, _ => Probes(10_000, failed: 72, slow: 0)));

        Assert.Equal(0.99, report.BudgetOf(Indicator.Availability)!.Remaining, 1e-9);
        Assert.Equal("ObjectivesMet", SlaCheck.Evaluate(Objectives, report)!.Reason);
    }

    [Theory]
    [InlineData(1, 145, 0, "False ErrorBudgetBurning")]
    [InlineData(1, 144, 0, "True ObjectivesMet")]
    [InlineData(1, 0, 1500, "False ErrorBudgetBurning")]
    [InlineData(2, 3000, 0, "True ObjectivesMet")]
    [InlineData(100, 7300, 0, "False ErrorBudgetExhausted")]
    public void Condition_distinguishes_a_current_burn_from_a_past_one(
        int hoursAgo,
        int failed,
        int slow,
        string expected
    )
    {
        var report = Report(Hours(720, hour => hour == hoursAgo ? Probes(10_000, failed, slow) : Probes(10_000, 0, 0)));

        var result = SlaCheck.Evaluate(Objectives, report)!;

        Assert.Equal(expected, $"{result.Status} {result.Reason}");
    }

    [Fact]
    public void Missing_probes_are_unknown_and_use_no_budget()
    {
        var report = Report(Hours(720, _ => Probes(10_000, 0, 0)).Skip(1));

        Assert.Equal(1, report.BudgetOf(Indicator.Availability)!.Remaining);
        Assert.Equal("Unknown", SlaCheck.Evaluate(Objectives, report)!.Status);
    }

    [Theory]
    [InlineData(100, 1, 0, false)]
    [InlineData(200, 2, 0, true)]
    [InlineData(201, 2, 0, false)]
    [InlineData(200, 19, 10, false)]
    [InlineData(200, 20, 10, true)]
    [InlineData(0, 0, 0, false)]
    public void Change_pauses_at_the_limit_unless_the_fault_preceded_it(
        int probes,
        int failed,
        int failedBefore,
        bool pauses
    )
    {
        var baseline = Probes(200, failedBefore, 0);

        var burn = ExcessiveBurn.Find(
            Objectives,
            Probes(probes, failed, 0),
            new Dictionary<int, ProbeTotals>(),
            baseline
        );

        Assert.Equal(pauses, burn is not null);
    }

    [Fact]
    public void Gap_in_the_history_uses_no_budget()
    {
        var trial = new SlaBucket(Now.AddDays(-40), TimeSpan.FromHours(1), Probes(10_000, 0, 0));
        var recent = new SlaBucket(Now.AddMinutes(-5), TimeSpan.FromMinutes(5), Probes(900, 15, 0));

        var budget = Report([trial, recent]).BudgetOf(Indicator.Availability)!;

        Assert.Equal(0.998, budget.Remaining, 0.001);
        Assert.False(budget.IsBurning);
    }

    [Fact]
    public void Change_is_not_paused_without_probes_from_before_it() =>
        Assert.Null(
            ExcessiveBurn.Find(Objectives, Probes(200, 50, 0), new Dictionary<int, ProbeTotals>(), ProbeTotals.Empty)
        );

    /// <summary>
    /// Broker 1 leads two partitions. If broker 2 is slow too, the cause is a follower that they share.
    /// </summary>
    [Theory]
    [InlineData(0, 1)]
    [InlineData(60, null)]
    public void Broker_is_the_culprit_only_if_the_others_are_healthy(int slowOnOther, int? culprit)
    {
        var byBroker = new Dictionary<int, ProbeTotals> { [1] = Probes(120, 0, 120), [2] = Probes(60, 0, slowOnOther) };

        var burn = ExcessiveBurn.Find(Objectives, ProbeTotals.Sum(byBroker.Values), byBroker, Probes(180, 0, 0));

        Assert.Equal(culprit, burn!.Culprit);
    }

    /// <summary>An earlier release ignores the field, and it verifies the chain from the bytes of the record.</summary>
    [Fact]
    public void Client_figures_are_an_optional_field_of_the_outcome()
    {
        var key = ResourceKey.Of("KafkaCluster", "streaming", "orders");
        var plain = new PlatformEvent.ChangeApplied("c1", key, [], 5, IsResumed: false);
        var measured = plain with { Clients = ClientImpactData.Of(Probes(30_000, 1, 0), TimeSpan.FromSeconds(61.5)) };

        var bytes = Encode(measured);

        Assert.DoesNotContain("clients", Encoding.UTF8.GetString(Encode(plain)), StringComparison.Ordinal);
        Assert.Contains("\"availabilityPercent\":99.996,", Encoding.UTF8.GetString(bytes), StringComparison.Ordinal);
        var decoded = Assert.IsType<DecodedEvent.Known>(EventCodec.Decode(bytes)).Envelope.Data;
        Assert.Equal(
            "99.996% available (1 of 30000 probes failed), p99 10ms, no records lost, paused for 62s",
            Assert.IsType<PlatformEvent.ChangeApplied>(decoded).Clients!.ToString()
        );
    }

    private static byte[] Encode(PlatformEvent data)
    {
        var head = new ChainHead("worker-0", 0, EventChain.InitialValue);
        return EventCodec.Encode(EventChain.Seal(data, Now, "/worker", head, traceParent: null).Envelope);
    }

    private static SlaReport Report(IEnumerable<SlaBucket> buckets) =>
        SlaReport.Of(SlaHistory.Of(buckets), Objectives, Now);

    /// <summary>Returns one bucket for each past hour, newest first.</summary>
    private static IEnumerable<SlaBucket> Hours(int count, Func<int, ProbeTotals> totalsOf) =>
        Enumerable
            .Range(1, count)
            .Select(hour => new SlaBucket(Now.AddHours(-hour), TimeSpan.FromHours(1), totalsOf(hour)));

    private static ProbeTotals Probes(int count, int failed, int slow) =>
        new(
            failed,
            0,
            LatencyHistogram
                .Of(TimeSpan.FromMilliseconds(9), count - failed - slow)
                .Add(LatencyHistogram.Of(TimeSpan.FromSeconds(1), slow))
        );
}
