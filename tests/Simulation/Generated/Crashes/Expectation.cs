using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Simulation.Generated.Crashes;

/// <summary>Compares the outcome of a run with a fault with the outcomes of runs without faults. Immutable.</summary>
/// <param name="References">
/// The outcomes that are right. There are several if a fault may hide a whole commit: each value must then equal that
/// of one reference, and each count must lie between theirs.
/// </param>
/// <param name="Masks">The values that differ between two runs without faults.</param>
internal sealed record Expectation(ImmutableArray<RunOutcome> References, ImmutableHashSet<(string, string)> Masks)
{
    /// <summary>Learns the masks from two runs that differ only in their seeds.</summary>
    public static Expectation Learn(RunOutcome reference, RunOutcome otherSeed) =>
        new(
            [reference],
            [
                .. SnapshotComparison
                    .Between(reference.Snapshot, otherSeed.Snapshot)
                    .Select(difference => (difference.Name, difference.Path)),
            ]
        );

    /// <summary>Whether a process misses events for longer than a server waits for its dependents.</summary>
    public bool HasOutdatedView { get; init; }

    /// <summary>Whether a broker may still report removed ACLs, so that they are added in two requests.</summary>
    public bool HasOldMetadata { get; init; }

    /// <summary>Whether a pod is deleted so late that it starts with the files of the next commit.</summary>
    public bool HasLateRestart { get; init; }

    /// <summary>Whether a process ends and loses what it has observed.</summary>
    public bool HasCrash { get; init; }

    /// <summary>Whether the fault erases conditions. No change restores those of a blocked resource.</summary>
    public bool HasErasure { get; init; }

    /// <summary>Whether the next commit interrupts the operation.</summary>
    private bool IsInterrupted => References.Length > 1;

    /// <summary>A commit that reverts a rolling restart also restarts the nodes that the first had restarted.</summary>
    private int RestartFactor => IsInterrupted ? 2 : 1;

    public Expectation Or(RunOutcome alternative) => this with { References = References.Add(alternative) };

    public List<Failure> Check(RunOutcome outcome) =>
        [
            // A change that waits for good, for example for a lost machine, has no outcome in the reference either.
            .. outcome
                .Unfinished.Except(References.SelectMany(reference => reference.Unfinished))
                .Select(key => new Failure($"a change of a {key.Kind} has no outcome", $"{key}")),
            .. outcome.Failures,
            .. CompareStates(outcome),
            .. CompareCounts(outcome),
            .. CompareAvailability(outcome),
        ];

    private IEnumerable<Failure> CompareStates(RunOutcome outcome)
    {
        var differences = SnapshotComparison
            .Between(References[0].Snapshot, outcome.Snapshot)
            .Where(difference => !Masks.Contains((difference.Name, difference.Path)));
        foreach (var alternative in References.Skip(1))
        {
            var others = SnapshotComparison.Between(alternative.Snapshot, outcome.Snapshot).ToLookup(d => d.Name);
            differences = differences.Where(difference =>
                others[difference.Name].Any(other => other.Path == difference.Path || other.Path.Length == 0)
            );
        }

        return differences
            .Where(difference => !TimingDifferences.Contains(difference, References[0].Snapshot, IsInterrupted))
            .Where(difference => !TimingDifferences.RecordsDeniedDuplicate(difference, References[0].Snapshot, outcome))
            .Where(difference => !(IsInterrupted && TimingDifferences.ReportsDeletedSource(difference, outcome)))
            .Where(difference => !(IsInterrupted && TimingDifferences.IsWithdrawal(difference, outcome)))
            .Where(difference =>
                !(
                    IsInterrupted
                    && difference.Path.Length > 0
                    && TimingDifferences.IsDetachment(difference.Name, difference.Path, outcome)
                )
            )
            .Where(difference => !(HasCrash && TimingDifferences.IsApproval(difference)))
            .Where(difference =>
                !(HasCrash && TimingDifferences.IsRepeatedRevision(difference, References[0].Snapshot))
            )
            .Where(difference => !(HasLateRestart && TimingDifferences.IsReadFromFile(difference, outcome)))
            .Where(difference => !(HasOldMetadata && TimingDifferences.IsNextRevision(difference)))
            .Where(difference => !(HasErasure && IsErased(difference, outcome)))
            .Select(difference => new Failure($"the final state differs in {difference.Category}", $"{difference}"));
    }

    private static bool IsErased(SnapshotDifference difference, RunOutcome outcome) =>
        difference.Right is null
        && difference.Path.StartsWith("status.conditions[Ready]", StringComparison.Ordinal)
        && outcome.Snapshot.Get(difference.Name).HasCondition("Blocked");

    private IEnumerable<Failure> CompareCounts(RunOutcome outcome)
    {
        var lifecycles = References.Append(outcome).SelectMany(run => run.Counts.Keys).Distinct();
        foreach (var lifecycle in lifecycles.OrderBy(found => found.ToString(), StringComparer.Ordinal))
        {
            var expected = References.Select(reference => reference.Counts.GetValueOrDefault(lifecycle)).ToList();
            var count = outcome.Counts.GetValueOrDefault(lifecycle);
            var sort = ObjectName.Parse(lifecycle.Name).Sort;
            var isSplit = HasOldMetadata && lifecycle.Verb == "add-acls";
            var limit = expected.Max() * (sort == "Pod" ? RestartFactor : 1) * (isSplit ? 2 : 1);
            if (IsInterrupted && TimingDifferences.IsDetachment(lifecycle.Name, path: "", outcome))
                limit++;
            var fewest = IsOptional(lifecycle) ? 0 : expected.Min();
            if (count >= fewest && count <= limit)
                continue;
            yield return new Failure(
                $"{(count > limit ? "more" : "fewer")} of {lifecycle.Verb} {sort}",
                $"{lifecycle.Name}: {count} instead of {string.Join(" or ", expected.Distinct())}"
            );
        }
    }

    private bool IsOptional(Lifecycle lifecycle) =>
        TimingDifferences.IsDuplicate(lifecycle.Name, References[0].Snapshot)
        || (HasOutdatedView && TimingDifferences.PrecedesDeletionOfServer(lifecycle, References[0]));

    private IEnumerable<Failure> CompareAvailability(RunOutcome outcome)
    {
        var expected = References.Max(reference => reference.UnavailableWrites);
        if (outcome.UnavailableWrites > expected * RestartFactor)
            yield return new Failure(
                "a partition fell below min.insync.replicas",
                $"{outcome.UnavailableWrites} times instead of {expected}"
            );
    }
}
