using System.Collections.Concurrent;
using GitOpsKafka.Contracts;
using GitOpsKafka.Controllers.Approvals;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Approvals;
using GitOpsKafka.Platform.Kinds.Mirrors;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Mirrors;

/// <summary>
/// Keeps the <see cref="MirrorLedger"/> of each mirror, and publishes its gaps. An event is saved with the ledger and
/// removed after it is published, so a crash loses none. Not thread-safe for the same mirror.
/// </summary>
internal sealed class MirrorGapTracker(
    IKubernetesApi kubernetes,
    IKafkaAdminProvider kafka,
    IEventPublisher publisher,
    ReceivedApprovals approvals,
    TimeProvider time
)
{
    /// <summary>Limits the reads that count records in one check.</summary>
    private const int MaxFetches = 8;

    /// <summary>Twice the default interval in which Kafka Connect stores the position of a connector.</summary>
    private static readonly TimeSpan PositionTimeout = TimeSpan.FromMinutes(2);

    /// <summary>Twice the default time that Kafka Connect gives a stopping task to store its position.</summary>
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(10);

    /// <summary>How long the progress of a busy mirror can be unsaved. An older ledger hides no gap.</summary>
    private static readonly TimeSpan SaveInterval = TimeSpan.FromSeconds(30);

    /// <summary>The state of each mirror, by its UID.</summary>
    private readonly ConcurrentDictionary<string, MirrorState> _states = new(StringComparer.Ordinal);

    /// <summary>Discards what is cached for a mirror.</summary>
    public void Remove(string uid) => _states.TryRemove(uid, out _);

    /// <summary>Removes the accepted gaps, and adds those that the reading reveals.</summary>
    /// <param name="reading">Null if the offsets are unknown.</param>
    /// <returns>The gaps, or null if they are unknown, and the reason if they may be incomplete.</returns>
    public async Task<(IReadOnlyList<MirrorGap>? Gaps, string? Doubt)> UpdateAsync(
        KafkaMirror mirror,
        MirrorReading? reading,
        CancellationToken cancellationToken
    )
    {
        var state = _states.GetOrAdd(mirror.Metadata.Uid ?? "", _ => new MirrorState());
        var name = $"ConfigMap {LedgerConfigMap.KeyOf(mirror).Name}";
        try
        {
            await LoadAsync(mirror, state, cancellationToken);
        }
        catch (InvalidDataException damage)
        {
            return (null, $"{name} is not the ledger of this mirror, because {damage.Message}; delete it");
        }
        catch (KubernetesApiException failure)
        {
            return (null, $"failed to read {name}: {failure.Message}");
        }

        state.Ledger = MirrorLedger.For(mirror, state.Ledger).Accept(approvals.Find(mirror.Key, Approval.Of(mirror)));
        if (reading?.State != ConnectorState.Stopped)
            state.StoppedAt = null;
        string? doubt = null;
        try
        {
            if (reading is not null)
                doubt = await CheckAsync(mirror, state, reading, cancellationToken);
            if (reading is not null || state.Ledger.Unpublished.Count > 0)
                await SaveAndPublishAsync(mirror, state, cancellationToken);
        }
        catch (ServerApiException failure)
        {
            doubt = $"failed to count records in {mirror.SourceKey}: {failure.Message}";
        }
        catch (Exception failure) when (failure is KubernetesApiException or InvalidDataException)
        {
            doubt = $"failed to write {name}: {failure.Message}";
        }
        catch (SpoolException failure)
        {
            doubt = $"the audit log cannot record a gap: {failure.Message}";
        }

        return (state.Ledger.Gaps, doubt);
    }

    /// <summary>Keeps the ledger in memory, which is more recent, unless another worker has written.</summary>
    private async Task LoadAsync(KafkaMirror mirror, MirrorState state, CancellationToken cancellationToken)
    {
        var stored = await kubernetes.GetAsync(LedgerConfigMap.KeyOf(mirror), cancellationToken);
        if (stored is not null && stored.ResourceVersion != state.Stored?.ResourceVersion)
            state.Ledger = LedgerConfigMap.Read(stored);
        state.Stored = stored;
    }

    /// <returns>Why the gaps may be incomplete, or null.</returns>
    private async Task<string?> CheckAsync(
        KafkaMirror mirror,
        MirrorState state,
        MirrorReading reading,
        CancellationToken cancellationToken
    )
    {
        var now = time.GetTimestamp();
        if (reading.State == ConnectorState.Stopped)
        {
            state.StoppedAt ??= now;
            if (time.GetElapsedTime(state.StoppedAt.Value) < StopTimeout)
                reading = reading with { State = null };
        }

        reading = await CountAsync(mirror, state.Ledger!.FindRangesToCount(reading), reading, cancellationToken);
        var overdue = state
            .PendingSince.Where(entry => time.GetElapsedTime(entry.Value) >= PositionTimeout)
            .Select(entry => entry.Key)
            .ToHashSet();
        var (ledger, pending) = state.Ledger.Check(reading, overdue, time.GetUtcNow());
        state.Ledger = ledger;
        state.PendingSince = pending.ToDictionary(
            partition => partition,
            partition => state.PendingSince.GetValueOrDefault(partition, now)
        );
        return pending is [var first, ..]
            ? $"the source has removed offsets of {first}, and the mirror has not reported yet whether it copied them"
            : null;
    }

    private async Task<MirrorReading> CountAsync(
        KafkaMirror mirror,
        Dictionary<PartitionId, OffsetRange> ranges,
        MirrorReading reading,
        CancellationToken cancellationToken
    )
    {
        var partitions = reading.Partitions.ToDictionary();
        for (var fetches = 0; fetches < MaxFetches && ranges.Count > 0; fetches++)
        {
            foreach (
                var (partition, read) in await kafka
                    .For(mirror.SourceKey)
                    .FindNextRecordsAsync(ranges, cancellationToken)
            )
            {
                var counted = partitions[partition].RecordsBeforePosition + read.Count;
                partitions[partition] = partitions[partition] with { RecordsBeforePosition = counted };
                var rest = new OffsetRange(Math.Max(read.CountedTo, ranges[partition].Start), ranges[partition].End);
                if (rest.Start < rest.End)
                    ranges[partition] = rest;
                else
                    ranges.Remove(partition);
            }
        }

        return reading with
        {
            Partitions = partitions,
        };
    }

    private async Task SaveAndPublishAsync(KafkaMirror mirror, MirrorState state, CancellationToken cancellationToken)
    {
        var ledger = state.Ledger!;
        var text = LedgerConfigMap.Encode(ledger);
        // The ledger of an idle or stopped mirror is saved promptly, because it gives the most exact ranges.
        var isDue =
            ledger.Unpublished.Count > 0
            || text == state.PreviousText
            || state.Stored is null
            || state.SavedAt is not { } savedAt
            || time.GetElapsedTime(savedAt) >= SaveInterval;
        state.PreviousText = text;
        if (isDue && text != LedgerConfigMap.TextOf(state.Stored))
            await SaveAsync(mirror, state, text, cancellationToken);
        if (ledger.Unpublished.Count == 0)
            return;

        await publisher.PublishAsync([.. ledger.Unpublished.Select(gap => gap.ToEvent(mirror.Key))], cancellationToken);
        state.Ledger = ledger with { Unpublished = [] };
        await SaveAsync(mirror, state, LedgerConfigMap.Encode(state.Ledger), cancellationToken);
    }

    /// <summary>Fails with a conflict if another worker has written since the read.</summary>
    private async Task SaveAsync(
        KafkaMirror mirror,
        MirrorState state,
        string text,
        CancellationToken cancellationToken
    )
    {
        var connect = await kubernetes.GetAsync(ResourceKinds.ObjectOf(mirror.ConnectKey), cancellationToken)
            ?? throw new InvalidDataException($"its owner {mirror.ConnectKey} does not exist");
        var desired = LedgerConfigMap.Render(mirror, connect, text, state.Stored);
        if (state.Stored is null)
        {
            await kubernetes.CreateAsync(desired, cancellationToken);
            state.Stored = await kubernetes.GetAsync(desired.Key, cancellationToken);
        }
        else
        {
            state.Stored = await kubernetes.ApplyAsync(desired, ObjectWriter.Options, cancellationToken);
        }

        state.SavedAt = time.GetTimestamp();
    }

    private sealed class MirrorState
    {
        public MirrorLedger? Ledger { get; set; }

        public KubeObject? Stored { get; set; }

        /// <summary>The encoded ledger after the previous check.</summary>
        public string? PreviousText { get; set; }

        public long? SavedAt { get; set; }

        /// <summary>The timestamp since which every check has found the mirror stopped.</summary>
        public long? StoppedAt { get; set; }

        public Dictionary<PartitionId, long> PendingSince { get; set; } = [];
    }
}
