using System.Text.RegularExpressions;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;
using GitOpsKafka.Tests.Support.Generated;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Chains;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;

namespace GitOpsKafka.Tests.Simulation.Generated.Crashes;

/// <summary>
/// Runs each workload once for each fault that its writes allow, and compares the result with a run without faults. A
/// case is named <c>WORKLOAD FAULT</c>. The part of <c>GITOPSKAFKA_CASE</c> before a space selects the workloads.
/// </summary>
public sealed class CrashSweepTests(ITestOutputHelper output)
{
    private const int SampleStride = 3;
    private const int MaxFileNameLength = 200;

    private static readonly Lazy<List<Workload>> Workloads = new(FindWorkloads);

    public static TheoryData<string> Parts => CampaignRunner.Parts(8);

    [Theory]
    [MemberData(nameof(Parts))]
    public void Fault_at_any_write_does_not_change_the_result(string part)
    {
        var sweeps = CampaignRunner
            .PartOf(part, Workloads.Value)
            .AsParallel()
            .AsOrdered()
            .Select(workload => new WorkloadSweep(workload))
            .ToList();
        var faults = sweeps.ConvertAll(sweep => (Sweep: sweep, Faults: sweep.PlanFaults()));
        foreach (var (sweep, planned) in faults)
            output.WriteLine($"{sweep.Name}: {planned.Count} faults in {WorkloadSelection.SequenceOf(sweep.Writes)}");
        var classes = faults.SelectMany(entry => entry.Faults).CountBy(fault => fault.GetType().Name);
        output.WriteLine($"{sweeps.Count} workloads: {string.Join(", ", classes.Select(c => $"{c.Value} {c.Key}"))}");

        var cases = faults
            .SelectMany(entry => entry.Faults.Select((fault, index) => CaseOf(entry.Sweep, fault, index)))
            .ToArray();
        // A run that ends at a time limit has then sampled all workloads.
        new Random(1).Shuffle(cases);
        new CampaignRunner(nameof(CrashSweepTests), output).Run("1/1", cases);

        // A commit that a new rule rejects would pass with any fault.
        Assert.Empty(
            sweeps.Where(sweep => WorkloadSelection.SequenceOf(sweep.Writes) == "").Select(s => s.Name).ToList()
        );
    }

    [Fact]
    public void Outdated_creation_of_a_blocked_Connect_cluster_does_not_stall_it()
    {
        const string Name = "KafkaConnect/connect-secured/userRef,userRef.name@0";
        var histories = FieldHistories.Of(["KafkaConnect"]);
        var sweep = new WorkloadSweep(Assert.Single(WorkloadSelection.From(histories, name => name == Name)));

        var fault = sweep.PlanFaults().OfType<Fault.CachesGoBack>().First();

        Assert.Empty(Run(sweep, fault));
    }

    private static CampaignCase CaseOf(WorkloadSweep sweep, Fault fault, int index) =>
        new($"{sweep.Name} {fault}", () => Run(sweep, fault)) { IsSample = index % SampleStride == 0 };

    /// <summary>Runs one fault, and saves the trace if it fails.</summary>
    private static List<Failure> Run(WorkloadSweep sweep, Fault fault)
    {
        var (failures, trace) = sweep.Run(fault);
        if (failures.Count == 0)
            return failures;
        var folder = Directory.CreateDirectory(Path.Combine(Checkout.Root, "artifacts", "crash-sweep"));
        var name = Regex.Replace($"{sweep.Name}-{fault}", @"[^\w.@-]", "_");
        File.WriteAllLines(
            Path.Combine(folder.FullName, $"{name[Math.Max(0, name.Length - MaxFileNameLength)..]}.log"),
            failures.Select(failure => failure.ToString()).Concat(trace)
        );
        return failures;
    }

    private static List<Workload> FindWorkloads()
    {
        if (!CampaignSettings.IsSoak && CampaignSettings.Names is null && CampaignSettings.Count is null)
            return [WrittenWorkloads.TopicRecreation];
        var histories = RecreationHistories.All().Concat(ChainGenerator.ForEachMove()).Concat(FieldHistoriesToSweep());
        return
        [
            .. WrittenWorkloads.All().Where(workload => WorkloadSelection.IsRequested(workload.Name)),
            .. WorkloadSelection.From(histories, WorkloadSelection.IsRequested),
        ];
    }

    /// <summary>Generating the histories of all fields takes seconds, so a selection must name their kinds.</summary>
    private static IReadOnlyList<GeneratedHistory> FieldHistoriesToSweep() =>
        WorkloadSelection.Names is null
            ? FieldHistories.All()
            : FieldHistories.Of(
                ResourceKinds
                    .All.Select(kind => kind.Name)
                    .Where(kind => WorkloadSelection.Names.ToString().Contains($"{kind}/", StringComparison.Ordinal))
            );
}
