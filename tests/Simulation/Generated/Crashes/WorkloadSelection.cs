using System.Text.RegularExpressions;
using GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;
using GitOpsKafka.Tests.Support.Generated;
using GitOpsKafka.Tests.Support.Generated.Model;

namespace GitOpsKafka.Tests.Simulation.Generated.Crashes;

/// <summary>
/// Chooses steps of the generated histories by their sequences of write kinds. A new operation writes in a new order or
/// with a new request, so it is swept as soon as a generator can cause it.
/// </summary>
internal static class WorkloadSelection
{
    /// <summary>The part of <c>GITOPSKAFKA_CASE</c> that selects workloads; null for all.</summary>
    public static Regex? Names { get; } =
        CampaignSettings.Names is { } names ? new Regex(names.ToString().Split(' ')[0].TrimEnd('\\')) : null;

    public static bool IsRequested(string workload) => Names?.IsMatch(workload) != false;

    /// <param name="isCandidate">Selects the steps by the names of their workloads.</param>
    public static List<Workload> From(IEnumerable<GeneratedHistory> histories, Func<string, bool> isCandidate)
    {
        var distinct = Partitioner
            .Create(histories.ToList(), loadBalance: true)
            .AsParallel()
            .AsOrdered()
            .SelectMany(history => RunSteps(history, isCandidate))
            .ToList()
            .Where(candidate => candidate.Sequence.Length > 0)
            .GroupBy(candidate => candidate.Sequence)
            .Select(equal => equal.MinBy(candidate => candidate.Cost)!)
            .OrderBy(candidate => candidate.Cost);
        return [.. WithNewTransitions(distinct).ToList().AsParallel().AsOrdered().Select(Shorten)];
    }

    /// <summary>
    /// Returns the kinds of the writes in the order of their first occurrence, so that the number of nodes or topics
    /// does not matter. Events, statuses and the writes of the reconciler only report what the worker does.
    /// </summary>
    public static string SequenceOf(IEnumerable<RecordedWrite> writes) =>
        string.Join(
            ", ",
            writes
                .Where(recorded => recorded.HadEffect)
                .Select(recorded => recorded.Write)
                .Where(write => write.Process == ControlledProcess.Worker)
                .Where(write => write.Channel != WriteChannel.EventTopic && write.Operation != "status")
                .Select(write => write.Kind)
                .Distinct()
        );

    /// <summary>
    /// A fault falls between two writes, so a sequence is kept if it has two consecutive kinds, or a first or last
    /// kind, that no cheaper sequence has. The other sequences only combine operations that are already swept.
    /// </summary>
    private static IEnumerable<Candidate> WithNewTransitions(IEnumerable<Candidate> candidates)
    {
        HashSet<(string, string)> covered = [];
        foreach (var candidate in candidates)
        {
            var kinds = candidate.Sequence.Split(", ");
            var count = covered.Count;
            covered.UnionWith(kinds.Prepend("").Zip(kinds.Append("")));
            if (covered.Count > count)
                yield return candidate;
        }
    }

    private static List<Candidate> RunSteps(GeneratedHistory history, Func<string, bool> isCandidate)
    {
        var workloads = Enumerable.Range(0, history.Steps.Length).Select(step => Workload.Of(history, step)).ToList();
        var last = workloads.FindLastIndex(workload => isCandidate(workload.Name));
        if (last < 0)
            return [];
        return WorkloadRun.AfterSetup(workloads[0], WorkloadSweep.Seed, async run =>
        {
            List<Candidate> candidates = [];
            foreach (var workload in workloads[..(last + 1)])
            {
                run.Faults.Arm(fault: null);
                await run.ApplyAsync(workload.Step);
                var writes = run.Faults.Writes;
                if (isCandidate(workload.Name))
                    candidates.Add(new Candidate(workload, SequenceOf(writes), writes.Count));
            }

            return candidates;
        });
    }

    /// <summary>Replaces the setup with its last commit if the operation then still writes the same.</summary>
    private static Workload Shorten(Candidate candidate)
    {
        var workload = candidate.Workload;
        if (workload.Setup.Length < 2 || workload.Setup.Any(step => !step.Incidents.IsEmpty))
            return workload;
        var shortened = workload with { Setup = [workload.Setup[^1]] };
        var sequence = WorkloadRun.AfterSetup(shortened, WorkloadSweep.Seed, async run =>
        {
            run.Faults.Arm(fault: null);
            await run.ApplyAsync(shortened.Step);
            return SequenceOf(run.Faults.Writes);
        });
        return sequence == candidate.Sequence ? shortened : workload;
    }

    private sealed record Candidate(Workload Workload, string Sequence, int Writes)
    {
        /// <summary>A step with a next commit is preferred, because more faults apply to it.</summary>
        public (bool, int, int) Cost => (Workload.Next is null, Writes, Workload.Step.Files.Count);
    }
}
