using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Core.Kinds.Mirrors;

/// <summary>
/// Records how far each partition of a mirror is accounted for, and the gaps that have not been accepted. A worker
/// stores it as JSON, so it also finds what happened while no worker ran. Immutable. See decision 0062.
/// </summary>
public sealed record MirrorLedger
{
    /// <summary>The number of deleted partitions that are remembered, so that their recreation is found.</summary>
    private const int MaxMissing = 1000;

    /// <summary>More recent ones are always remembered, because they may only be invisible.</summary>
    private static readonly TimeSpan MinMissingTime = TimeSpan.FromDays(7);

    /// <summary>A broker can lack a topic briefly, and the worker reuses one listing for up to a minute.</summary>
    private static readonly TimeSpan MinAbsence = TimeSpan.FromSeconds(90);

    /// <summary>The KafkaConnect and the source alias, to which the positions belong.</summary>
    public string Scope { get; init; } = "";

    /// <summary>The topics that the mirror selected at the last check.</summary>
    public NameSelection Topics { get; init; } = new();

    public IReadOnlyList<LedgerRow> Partitions { get; init; } = [];

    public IReadOnlyList<MirrorGap> Gaps { get; init; } = [];

    /// <summary>What the audit log may not have yet, in order.</summary>
    public IReadOnlyList<GapNotice> Unpublished { get; init; } = [];

    /// <summary>
    /// Returns the stored ledger if it belongs to the mirror's positions. Otherwise returns a new ledger, which keeps
    /// the gaps that the status lists. The positions outlive the source cluster, so the ledger does too.
    /// </summary>
    public static MirrorLedger For(KafkaMirror mirror, MirrorLedger? stored)
    {
        var scope = $"{mirror.Spec.ConnectRef.Name}/{mirror.SourceAlias}";
        return stored?.Scope == scope ? stored : new MirrorLedger { Scope = scope, Gaps = mirror.Status?.Gaps ?? [] };
    }

    /// <summary>Removes the gaps if the approval names their ID.</summary>
    public MirrorLedger Accept(GrantedApproval? granted) =>
        MirrorGaps.IdOf(Gaps) is not { } id || granted?.Covers(id) != true
            ? this
            : this with
            {
                Gaps = [],
                Unpublished = [.. Unpublished, .. Gaps.Select(gap => new GapNotice(gap, id))],
            };

    /// <summary>
    /// Returns the ranges of the source whose number of records can show that the mirror has skipped.
    /// </summary>
    public Dictionary<PartitionId, OffsetRange> FindRangesToCount(MirrorReading reading)
    {
        var ranges = new Dictionary<PartitionId, OffsetRange>();
        foreach (var (partition, entry) in Partitions)
        {
            if (
                reading.Partitions.GetValueOrDefault(partition) is { } now
                && entry.Next < now.Source.Start
                && now.Source.Start < now.Position
                && now.Position <= now.Source.End
                && now.TargetEnd - entry.TargetMin <= now.Position - now.Source.Start
            )
                ranges[partition] = new OffsetRange(now.Source.Start, now.Position);
        }

        return ranges;
    }

    /// <summary>Accounts for the offsets since the last check.</summary>
    /// <param name="overdue">The pending partitions that must not wait any longer for a position.</param>
    /// <returns>The next ledger, and the partitions that wait for a position.</returns>
    public (MirrorLedger Ledger, List<PartitionId> Pending) Check(
        MirrorReading reading,
        IReadOnlySet<PartitionId> overdue,
        DateTimeOffset now
    )
    {
        var entries = Partitions.ToDictionary(row => row.Partition);
        var partitions = reading
            .Partitions.Keys.Union(entries.Keys.Where(partition => reading.Topics.Matches(partition.Topic)))
            .OrderBy(partition => partition.Topic, StringComparer.Ordinal)
            .ThenBy(partition => partition.Number);
        var rows = new List<LedgerRow>();
        var found = new List<MirrorGap>();
        var pending = new List<PartitionId>();
        var gaps = Gaps.Where(gap => !IsAverted(gap, reading)).ToList();
        var expiring = gaps.Where(gap => gap.Reason == MirrorGapReason.RetentionTooShort)
            .Select(gap => new PartitionId(gap.Topic, gap.Partition))
            .ToHashSet();
        foreach (var partition in partitions)
        {
            var check = new PartitionCheck(reading.State, reading.ResetsToEnd, overdue.Contains(partition));
            var last = entries.GetValueOrDefault(partition);
            var isNew = last is null && entries.Count > 0 && Topics.Matches(partition.Topic);
            rows.Add(
                reading.Partitions.TryGetValue(partition, out var current)
                    ? new LedgerRow(partition, check.Check(last?.Entry, current, isNew, last?.IsDeleted == true))
                    : CheckMissing(check, last!, reading, now)
            );
            if (check.IsPending)
                pending.Add(partition);
            found.AddRange(
                check
                    .Gaps.Concat(FindExpiry(partition, reading, expiring))
                    .Select(gap => new MirrorGap
                    {
                        Topic = partition.Topic,
                        Partition = partition.Number,
                        FirstOffset = gap.From,
                        LastOffset = gap.To - 1,
                        Reason = gap.Reason,
                        DetectedAt = DateTimeOffset.FromUnixTimeSeconds(now.ToUnixTimeSeconds()),
                    })
            );
        }

        var forgotten = rows.Where(row => row.MissingSince is not null)
            .OrderByDescending(row => row.MissingSince)
            .Skip(MaxMissing)
            .Where(row => now - row.MissingSince > MinMissingTime);
        var ledger = this with
        {
            Topics = reading.Topics,
            Partitions = [.. rows.Except(forgotten)],
            Gaps = MirrorGaps.Append(gaps, found),
            Unpublished = [.. Unpublished, .. found.Select(gap => new GapNotice(gap, null))],
        };
        return (ledger, pending);
    }

    /// <summary>Reports a shorter retention as soon as the partition has records, which is usually before the loss.</summary>
    /// <param name="reported">The partitions that have such a gap already.</param>
    private static IEnumerable<(long From, long To, MirrorGapReason Reason)> FindExpiry(
        PartitionId partition,
        MirrorReading reading,
        HashSet<PartitionId> reported
    ) =>
        reading.ShortLivedTopics?.Contains(partition.Topic) == true
        && !reported.Contains(partition)
        && reading.Partitions.GetValueOrDefault(partition)?.Source is { } source
        && source.Start < source.End
            ? [(source.Start, source.End, MirrorGapReason.RetentionTooShort)]
            : [];

    /// <summary>Returns whether a shorter retention was corrected before the target deleted a record.</summary>
    private static bool IsAverted(MirrorGap gap, MirrorReading reading) =>
        gap.Reason == MirrorGapReason.RetentionTooShort
        && reading.ShortLivedTopics?.Contains(gap.Topic) == false
        && reading.Partitions.GetValueOrDefault(new PartitionId(gap.Topic, gap.Partition))
            is { IsMissingInTarget: false, IsTrimmedInTarget: false };

    /// <summary>Returns the next row of a partition that the source does not list. A hidden one may exist.</summary>
    private static LedgerRow CheckMissing(
        PartitionCheck check,
        LedgerRow row,
        MirrorReading reading,
        DateTimeOffset now
    )
    {
        if (reading.HiddenTopics.Contains(row.Partition.Topic))
            return row.IsDeleted ? row : row with { MissingSince = null };

        var since = row.MissingSince ?? now;
        return new LedgerRow(row.Partition, check.CheckMissing(row.Entry, reading.Positions.Of(row.Partition)))
        {
            MissingSince = since,
            IsDeleted = now - since >= MinAbsence,
        };
    }
}

/// <summary>The entry of one partition in a <see cref="MirrorLedger"/>. Immutable.</summary>
public sealed record LedgerRow(PartitionId Partition, LedgerEntry Entry)
{
    /// <summary>Since when the source has not listed the partition. Null while it exists or is hidden.</summary>
    public DateTimeOffset? MissingSince { get; init; }

    /// <summary>Whether the partition was missing for so long that its return is a recreation.</summary>
    public bool IsDeleted { get; init; }
}

/// <summary>A gap that was detected or accepted. Immutable.</summary>
/// <param name="AcceptedAs">The value of the annotation that accepted the gap. Null if the gap was detected.</param>
public sealed record GapNotice(MirrorGap Gap, string? AcceptedAs)
{
    public PlatformEvent ToEvent(ResourceKey mirror) =>
        AcceptedAs is { } id
            ? new PlatformEvent.GapAccepted(mirror, Gap.Topic, Gap.Partition, Gap.FirstOffset, Gap.LastOffset, id)
            : new PlatformEvent.GapDetected(
                mirror,
                Gap.Topic,
                Gap.Partition,
                Gap.FirstOffset,
                Gap.LastOffset,
                $"{Gap.Reason}",
                Gap.DetectedAt
            );
}
