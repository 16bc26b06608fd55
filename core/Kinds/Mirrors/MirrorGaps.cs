namespace GitOpsKafka.Core.Kinds.Mirrors;

/// <summary>Combines and identifies the gaps of a mirror. Pure.</summary>
public static class MirrorGaps
{
    /// <summary>A topic whose records are purged continuously can have a new gap every few minutes.</summary>
    private const int MaxPerPartition = 10;

    /// <summary>
    /// Returns an ID for exactly these gaps, or null if there are none. An approval that remains in Git therefore
    /// accepts no later gap.
    /// </summary>
    public static string? IdOf(IReadOnlyList<MirrorGap> gaps) =>
        gaps.Count == 0
            ? null
            : "gaps-"
                + Planner.Hash(
                    gaps.Select(gap => $"{Describe(gap)} {gap.Reason} {gap.DetectedAt.ToUnixTimeSeconds()}")
                        .Order(StringComparer.Ordinal)
                )[..10];

    public static string Describe(MirrorGap gap) =>
        $"offsets {gap.FirstOffset} to {gap.LastOffset} of {gap.Topic}-{gap.Partition}";

    /// <summary>Appends new gaps. A gap that continues the latest gap of its partition extends that gap.</summary>
    internal static List<MirrorGap> Append(IReadOnlyList<MirrorGap> gaps, IReadOnlyList<MirrorGap> added)
    {
        var result = new List<MirrorGap>();
        foreach (var partition in gaps.Concat(added).GroupBy(gap => (gap.Topic, gap.Partition)))
        {
            var start = result.Count;
            foreach (var gap in partition)
            {
                var count = result.Count - start;
                if (count > 0 && Join(result[^1], gap, isForced: count >= MaxPerPartition) is { } joined)
                    result[^1] = joined;
                else
                    result.Add(gap);
            }
        }

        return result;
    }

    /// <returns>Null if the gaps must remain separate. A forced result includes copied offsets.</returns>
    private static MirrorGap? Join(MirrorGap earlier, MirrorGap later, bool isForced)
    {
        if (!IsRemoval(earlier) || !IsRemoval(later) || later.FirstOffset <= earlier.LastOffset)
            return null;
        var joined = earlier with { LastOffset = later.LastOffset };
        if (earlier.Reason == later.Reason && later.FirstOffset == earlier.LastOffset + 1)
            return joined;
        return isForced ? joined with { Reason = MirrorGapReason.Unverified } : null;
    }

    private static bool IsRemoval(MirrorGap gap) => gap.Reason is MirrorGapReason.Skipped or MirrorGapReason.Unverified;
}
