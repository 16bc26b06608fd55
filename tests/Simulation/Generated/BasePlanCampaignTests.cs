using GitOpsKafka.Cli.Plans;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Tests.Support.Generated;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Chains;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Generated;

/// <summary>
/// Compares <c>plan --base</c> with a live plan, whose state the real reconciler and worker have produced from the
/// same commits. <c>GITOPSKAFKA_SEEDS</c> sets the number of edits.
/// </summary>
public sealed class BasePlanCampaignTests(ITestOutputHelper output)
{
    /// <summary>Short histories spread the edits over more fields.</summary>
    private const int MaxEditsPerHistory = 4;

    private static readonly string[] Restarts = [" restarts (", ": restart of ", ": risk of nodes restart"];

    /// <summary>
    /// The facts in which a healthy platform can differ from its manifests, and the findings that each one decides. No
    /// other notice excuses a difference, and nothing excuses a different risk of data loss.
    /// </summary>
    private static readonly (string Fact, string[] Findings)[] Excuses =
    [
        ("the last upgrade is finalized", ["[KC-018]", "blocked by MetadataTooNew"]),
        ("a migration from ZooKeeper", ["[KC-112]", "blocked by MigrationInProgress", "blocked by ModeChange"]),
        ("the quorum is dynamic", ["[KC-007]", "blocked by StaticQuorum"]),
        ("storage class of the PVCs", ["[KC-027]", "[KC-028]", "[KC-029]", "blocked by VolumesCannotGrow"]),
        ("the replicas fit", ["[KC-009]", "blocked by VolumesTooSmall"]),
        ("an external address changes", Restarts),
        ("restarts the brokers", Restarts),
        (
            "the current number of partitions",
            ["[KT-08]", "blocked by PartitionsCannotDecrease", "risk of skipped records from partitions"]
        ),
        ("the current replication factor", ["[KT-12]", "risk of reduced availability"]),
        ("the earlier offset requests", ["blocked by ResetIdReused", "risk of skipped records"]),
        ("an earlier reset had the same ID", ["risk of skipped records", "risk of reduced availability"]),
        ("the backup has stored anything", ["[KB-07]"]),
        ("the restore is complete", ["[KR-02]"]),
    ];

    private static int? FullCount => CampaignSettings.Count ?? (CampaignSettings.IsSoak ? 200 : null);

    [Fact]
    public async Task Base_plan_has_the_denials_restarts_and_risks_of_a_live_plan()
    {
        List<string> failures = [];
        var (edits, withFindings, excused) = (0, 0, 0);
        foreach (var history in SelectHistories())
        {
            foreach (var edit in SimulatedPlatform.Run(1, platform => RecordAsync(history, platform)))
            {
                var offline = await PlanCheckout.PlanAgainstBaseAsync(edit.Base.Files, edit.Step.Files);
                var (expected, actual) = (FindingsOf(edit.Live), FindingsOf(offline));
                var differences = expected
                    .Except(actual)
                    .Select(finding => $"{finding} (only live)")
                    .Concat(actual.Except(expected).Select(finding => $"{finding} (only with --base)"));
                foreach (var difference in differences)
                {
                    var text = $"{history.Name}, {edit.Step.Description}: {difference}";
                    if (IsUnchecked(difference, offline?.Notices.Unchecked ?? []))
                        output.WriteLine($"unchecked {++excused}: {text}");
                    else
                        failures.Add(text);
                }

                edits++;
                withFindings += expected.Count > 0 ? 1 : 0;
            }

            if (edits >= FullCount)
                break;
        }

        output.WriteLine($"{edits} edits, {withFindings} with findings, {excused} differences marked as unchecked");
        Assert.True(failures.Count == 0, string.Join('\n', failures));
        Assert.InRange(edits, CampaignSettings.IsReplay ? 1 : FullCount ?? 2, int.MaxValue);
    }

    [Theory]
    [InlineData("KafkaCluster/a/main: blocked by StaticQuorum", true)]
    [InlineData("KafkaCluster/a/other: blocked by StaticQuorum", false)]
    [InlineData("KafkaCluster/a/main: restart of main-brokers-0", false)]
    [InlineData("KafkaCluster/a/main: risk of data loss", false)]
    public void Notice_excuses_only_what_its_fact_decides(string finding, bool isExcused) =>
        Assert.Equal(
            isExcused,
            IsUnchecked(finding, ["KafkaCluster/a/main: only a live plan knows whether the quorum is dynamic"])
        );

    /// <summary>A full run starts with one history of each kind, and continues in a fixed random order.</summary>
    private static IEnumerable<GeneratedHistory> SelectHistories()
    {
        if (CampaignSettings.Names is { } names)
            return FieldHistories.All().Where(history => names.IsMatch(history.Name));
        if (FullCount is null)
            return ChainGenerator
                .ForEachSubject()
                .DistinctBy(chain => chain.Name.Split('/')[0])
                .Take(2)
                .Select(chain => chain.Build());
        var all = FieldHistories.All().ToArray();
        new Random(CampaignSettings.Seeds?[0] ?? 1).Shuffle(all);
        return all.DistinctBy(history => history.Name.Split('/')[0]).Union(all);
    }

    /// <summary>Merges only the edits that CI would pass, and stops if the base is not completely applied.</summary>
    private static async Task<List<Edit>> RecordAsync(GeneratedHistory history, SimulatedPlatform platform)
    {
        List<Edit> edits = [];
        await platform.CreateAsync(history.Prerequisites);
        var merged = history.Steps[0];
        var isApplied = false;
        foreach (var step in history.Steps.Skip(1).Take(MaxEditsPerHistory))
        {
            if (step.Files.SequenceEqual(merged.Files))
                continue;
            if (!isApplied && !await ApplyAsync(merged, platform))
                break;
            var live = await PlanCheckout.PlanLiveAsync(step.Files, platform.Environment.Kubernetes);
            edits.Add(new Edit(merged, step, live));
            var passes =
                live is { Notices.Denials.Count: 0 } && live.Plan.Changes.All(change => change.Blocked is null);
            merged = passes ? step : merged;
            isApplied = !passes;
        }

        return edits;
    }

    private static async Task<bool> ApplyAsync(HistoryStep step, SimulatedPlatform platform)
    {
        await platform.PushAsync(step);
        return await platform.SettleAsync()
            && await PlanCheckout.PlanLiveAsync(step.Files, platform.Environment.Kubernetes)
                is { Plan: { IsEmpty: true, Outstanding.IsEmpty: true } };
    }

    /// <summary>Returns the findings of a plan, each of which starts with the key of its resource.</summary>
    private static List<string> FindingsOf(PreviewedPlan? preview)
    {
        if (preview is null)
            return ["the commit: rejected"];
        List<string> findings = [.. preview.Notices.Denials];
        foreach (var change in preview.Plan.Changes)
        {
            if (change.Blocked is { } block)
                findings.Add($"{change.Key}: blocked by {block.Code}");
            if (change.Effects.Sum(effect => effect.CountRestarts()) is > 0 and var restarts)
                findings.Add($"{change.Key}: {restarts} restarts");
            var pods = change.Effects.OfType<ClusterEffect.RestartNodes>().SelectMany(restart => restart.Pods);
            findings.AddRange(pods.Select(pod => $"{change.Key}: restart of {pod}"));
            findings.AddRange(change.Hazards.Select(hazard => $"{change.Key}: risk of {hazard}"));
        }

        return findings;
    }

    /// <summary>A notice must name the resource and a fact that can explain this finding.</summary>
    private static bool IsUnchecked(string finding, IEnumerable<string> notices) =>
        notices.Any(notice =>
            notice.StartsWith($"{finding.Split(':')[0]}: only a live plan knows", StringComparison.Ordinal)
            && Excuses.Any(excuse =>
                notice.Contains(excuse.Fact, StringComparison.Ordinal)
                && excuse.Findings.Any(part => finding.Contains(part, StringComparison.Ordinal))
            )
        );

    private sealed record Edit(HistoryStep Base, HistoryStep Step, PreviewedPlan? Live);
}
