using GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;
using GitOpsKafka.Tests.Support.Generated;

namespace GitOpsKafka.Tests.Simulation.Generated.Crashes;

/// <summary>
/// Erases the conditions of all resources after each status write and deletion, and compares the result with a run in
/// which they stay. Conditions are output, so no deletion, reset or approval may depend on them.
/// </summary>
public sealed class ErasedConditionTests(ITestOutputHelper output)
{
    private static readonly Lazy<List<Workload>> Workloads = new(FindWorkloads);

    public static TheoryData<string> Parts => CampaignRunner.Parts(2);

    [Theory]
    [MemberData(nameof(Parts))]
    public void Erased_conditions_do_not_change_the_result(string part)
    {
        var cases = CampaignRunner
            .PartOf(part, Workloads.Value)
            .AsParallel()
            .AsOrdered()
            .SelectMany(workload => CasesOf(new WorkloadSweep(workload)))
            .ToArray();

        // A run that ends at a time limit has then sampled all workloads.
        new Random(1).Shuffle(cases);
        new CampaignRunner(nameof(ErasedConditionTests), output).Run("1/1", cases);
    }

    private static List<CampaignCase> CasesOf(WorkloadSweep sweep)
    {
        var faults = FaultPoints.PlanErasures(sweep.Writes);
        Assert.True(faults.Count > 0, $"{sweep.Name} writes no status and deletes nothing.");
        return faults.ConvertAll(fault => new CampaignCase($"{sweep.Name} {fault}", () => sweep.Run(fault).Failures)
        {
            IsSample = fault == faults[^1],
        });
    }

    private static List<Workload> FindWorkloads() =>
        CampaignSettings.IsSoak || CampaignSettings.Names is not null
            ?
            [
                .. BlockedWorkloads
                    .All()
                    .Concat(WrittenWorkloads.All())
                    .Append(WrittenWorkloads.OffsetReset())
                    .Where(workload => WorkloadSelection.IsRequested(workload.Name)),
            ]
            : [BlockedWorkloads.GuardedRemoval];
}
