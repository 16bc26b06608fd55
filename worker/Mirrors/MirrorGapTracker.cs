using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Worker.Approvals;

namespace GitOpsKafka.Worker.Mirrors;

/// <summary>
/// Keeps the <see cref="MirrorLedger"/> of one mirror, and publishes its gaps. An event is saved with the ledger and
/// removed after it is published, so a crash loses none. Not thread-safe.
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

    private MirrorLedger? _ledger;
    private KubeObject? _stored;
    private long? _savedAt;
    private Dictionary<PartitionId, long> _pendingSince = [];

    /// <summary>The encoded ledger after the previous check.</summary>
    private string? _previousText;

    /// <summary>The timestamp since which every check has found the mirror stopped.</summary>
    private long? _stoppedAt;

    /// <summary>Removes the accepted gaps, and adds those that the reading reveals.</summary>
    /// <param name="reading">Null if the offsets are unknown.</param>
    /// <returns>The gaps, or null if they are unknown, and the reason if they may be incomplete.</returns>
    public async Task<(IReadOnlyList<MirrorGap>? Gaps, string? Doubt)> UpdateAsync(
        KafkaMirror mirror,
        MirrorReading? reading,
        CancellationToken cancellationToken
    )
    {
        var name = $"ConfigMap {LedgerConfigMap.KeyOf(mirror).Name}";
        try
        {
            await LoadAsync(mirror, cancellationToken);
        }
        catch (InvalidDataException damage)
        {
            return (null, $"{name} is not the ledger of this mirror, because {damage.Message}; delete it");
        }
        catch (KubernetesApiException failure)
        {
            return (null, $"failed to read {name}: {failure.Message}");
        }

        _ledger = MirrorLedger.For(mirror, _ledger).Accept(approvals.Find(mirror.Key, Approval.Of(mirror)));
        if (reading?.State != ConnectorState.Stopped)
            _stoppedAt = null;
        string? doubt = null;
        try
        {
            if (reading is not null)
                doubt = await CheckAsync(mirror, reading, cancellationToken);
            if (reading is not null || _ledger.Unpublished.Count > 0)
                await SaveAndPublishAsync(mirror, cancellationToken);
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

        return (_ledger.Gaps, doubt);
    }

    /// <summary>Keeps the ledger in memory, which is more recent, unless another worker has written.</summary>
    private async Task LoadAsync(KafkaMirror mirror, CancellationToken cancellationToken)
    {
        var stored = await kubernetes.GetAsync(LedgerConfigMap.KeyOf(mirror), cancellationToken);
        if (stored is not null && stored.ResourceVersion != _stored?.ResourceVersion)
            _ledger = LedgerConfigMap.Read(stored);
        _stored = stored;
    }

    /// <returns>Why the gaps may be incomplete, or null.</returns>
    private async Task<string?> CheckAsync(
        KafkaMirror mirror,
        MirrorReading reading,
        CancellationToken cancellationToken
    )
    {
        var now = time.GetTimestamp();
        if (reading.State == ConnectorState.Stopped)
        {
            _stoppedAt ??= now;
            if (time.GetElapsedTime(_stoppedAt.Value) < StopTimeout)
                reading = reading with { State = null };
        }

        reading = await CountAsync(mirror, _ledger!.FindRangesToCount(reading), reading, cancellationToken);
        var overdue = _pendingSince
            .Where(entry => time.GetElapsedTime(entry.Value) >= PositionTimeout)
            .Select(entry => entry.Key)
            .ToHashSet();
        var (ledger, pending) = _ledger.Check(reading, overdue, time.GetUtcNow());
        _ledger = ledger;
        _pendingSince = pending.ToDictionary(
            partition => partition,
            partition => _pendingSince.GetValueOrDefault(partition, now)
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

    private async Task SaveAndPublishAsync(KafkaMirror mirror, CancellationToken cancellationToken)
    {
        var ledger = _ledger!;
        var text = LedgerConfigMap.Encode(ledger);
        // The ledger of an idle or stopped mirror is saved promptly, because it gives the most exact ranges.
        var isDue =
            ledger.Unpublished.Count > 0
            || text == _previousText
            || _stored is null
            || _savedAt is not { } savedAt
            || time.GetElapsedTime(savedAt) >= SaveInterval;
        _previousText = text;
        if (isDue && text != LedgerConfigMap.TextOf(_stored))
            await SaveAsync(mirror, text, cancellationToken);
        if (ledger.Unpublished.Count == 0)
            return;

        await publisher.PublishAsync([.. ledger.Unpublished.Select(gap => gap.ToEvent(mirror.Key))], cancellationToken);
        _ledger = ledger with { Unpublished = [] };
        await SaveAsync(mirror, LedgerConfigMap.Encode(_ledger), cancellationToken);
    }

    /// <summary>Fails with a conflict if another worker has written since the read.</summary>
    private async Task SaveAsync(KafkaMirror mirror, string text, CancellationToken cancellationToken)
    {
        var connect = await kubernetes.GetAsync(ResourceKinds.ObjectOf(mirror.ConnectKey), cancellationToken)
            ?? throw new InvalidDataException($"its owner {mirror.ConnectKey} does not exist");
        var desired = LedgerConfigMap.Render(mirror, connect, text, _stored);
        if (_stored is null)
        {
            await kubernetes.CreateAsync(desired, cancellationToken);
            _stored = await kubernetes.GetAsync(desired.Key, cancellationToken);
        }
        else
        {
            _stored = await kubernetes.ApplyAsync(desired, ObjectWriter.Options, cancellationToken);
        }

        _savedAt = time.GetTimestamp();
    }
}
