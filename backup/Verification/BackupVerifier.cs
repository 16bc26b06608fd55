using GitOpsKafka.Backup.Repair;
using GitOpsKafka.Backup.Retention;

namespace GitOpsKafka.Backup.Verification;

/// <summary>
/// Checks that every retained checkpoint can be restored. It only reads, and can run while the backup is written.
/// </summary>
internal sealed class BackupVerifier
{
    private const int CheckpointsInFlight = 8;

    private readonly BackupRepository _repository;
    private readonly Timeline _timeline;
    private readonly HashSet<long> _stored;
    private readonly Dictionary<string, long> _packSizes;
    private readonly bool _download;
    private readonly FindingList _findings = new();
    private readonly HashSet<string> _hashes = new(StringComparer.OrdinalIgnoreCase);
    private readonly PackVerifier _packs;
    private bool _hasRecoveryPoint;

    private BackupVerifier(
        BackupRepository repository,
        Timeline timeline,
        Dictionary<string, long> packSizes,
        bool download
    )
    {
        _repository = repository;
        _timeline = timeline;
        _stored = [.. timeline.StoredCheckpoints];
        _packSizes = packSizes;
        _download = download;
        _packs = new PackVerifier(repository, new RetainedBlocks(timeline.Horizon), packSizes, download, _findings);
    }

    private long First => _timeline.Horizon.FirstCheckpoint;

    /// <param name="download">
    /// Whether every object is downloaded and hashed. Otherwise only the chain, the presence of the objects and the
    /// sizes of the packs are checked.
    /// </param>
    /// <param name="expectedHash">
    /// The hash of a checkpoint that must exist, or null. Only such outside evidence reveals the loss of the newest
    /// checkpoint.
    /// </param>
    /// <exception cref="BackupException">The store failed. Damage is a finding, not an exception.</exception>
    public static async Task<VerificationReport> VerifyAsync(
        BackupRepository repository,
        bool download,
        string? expectedHash,
        CancellationToken cancellationToken
    )
    {
        var timeline = await Timeline.LoadAsync(repository, cancellationToken);

        // Packs are stored before their checkpoint, so this later listing has all packs of the timeline.
        var packSizes = await repository
            .Store.ListAsync(ObjectKeys.Packs, cancellationToken)
            .ToDictionaryAsync(pack => pack.Key, pack => pack.Size, cancellationToken: cancellationToken);
        return await new BackupVerifier(repository, timeline, packSizes, download).RunAsync(
            expectedHash,
            cancellationToken
        );
    }

    private async Task<VerificationReport> RunAsync(string? expectedHash, CancellationToken cancellationToken)
    {
        if ((await FormatFile.ReadAsync(_repository.Store, cancellationToken)).FindDamage() is { } format)
            _findings.Add(format, []);
        await CheckSegmentsAsync(cancellationToken);
        await CheckTailAsync(cancellationToken);
        if (_download)
        {
            await CheckDocumentsAsync(Copies.KeyOf(ObjectKeys.Checkpoints), cancellationToken);
            await CheckDocumentsAsync(Copies.KeyOf(ObjectKeys.Horizons), cancellationToken);
            await CheckDocumentsAsync(ObjectKeys.Pins, cancellationToken);
            await CheckDocumentsAsync(ObjectKeys.Restores, cancellationToken);
        }

        var defects = await ReadDefectsAsync(cancellationToken);
        if (expectedHash is not null && !_hashes.Contains(expectedHash))
            _findings.Add(ObjectKeys.Checkpoints, $"has no retained checkpoint with the hash {expectedHash}", []);
        if (!_hasRecoveryPoint && _findings.All.Count == 0)
            _findings.Add(ObjectKeys.Checkpoints, "has no complete checkpoint, so nothing can be restored", []);
        var findings = await RemoveExpiredAsync(cancellationToken);
        var reader = new BackupReader(_repository, _timeline);
        return new VerificationReport
        {
            Checkpoints = _hashes.Count,
            Packs = _packs.Packs,
            Bytes = _packs.Bytes,
            Records = _download ? _packs.Records : null,
            Findings = findings,
            Missing =
                findings.Count == 0
                    ? await FindKnownHolesAsync(defects, cancellationToken)
                    : await RestoreLosses.FindAsync(reader, _packs.DamageOf, cancellationToken),
        };
    }

    private async Task<DefectList> ReadDefectsAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await DefectList.ReadAsync(_repository, cancellationToken);
        }
        catch (BackupException failure) when (Damage.Of(failure) is { } damage)
        {
            _findings.Add(damage, []);
            return DefectList.Empty;
        }
    }

    /// <summary>Returns what the backup is known to lack although its objects are undamaged.</summary>
    private async Task<IReadOnlyList<MissingRange>> FindKnownHolesAsync(
        DefectList defects,
        CancellationToken cancellationToken
    )
    {
        // Retention may have deleted objects of the first listing by now.
        var reader = await BackupReader.OpenAsync(_repository, cancellationToken);

        // A quick verification reads the indexes only if there is a hole to list.
        if (!_download && defects.Defects.Count == 0 && !await HasUnavailablePartitionAsync(reader, cancellationToken))
            return [];

        // Without damage, no restore can be planned only if the backup has no topics.
        return await RestoreLosses.FindAsync(reader, _packs.DamageOf, cancellationToken) ?? [];
    }

    private static async Task<bool> HasUnavailablePartitionAsync(
        BackupReader reader,
        CancellationToken cancellationToken
    )
    {
        var lastByTopic = (await reader.ListAsync(cancellationToken)).LastCompleteByTopic();
        foreach (var sequence in lastByTopic.Values.Select(last => last.Sequence).Distinct())
        {
            var checkpoint = await reader.ReadCheckpointAsync(sequence, cancellationToken);
            if (checkpoint.Topics.SelectMany(topic => topic.Partitions).Any(partition => partition.IsUnavailable))
                return true;
        }

        return false;
    }

    private async Task CheckSegmentsAsync(CancellationToken cancellationToken)
    {
        await foreach (var segment in _timeline.ReadAsync(_timeline.Sources, _timeline.Log.Add, cancellationToken))
        {
            var checkpoints = segment.Checkpoints.Where(checkpoint => checkpoint.Sequence >= First).ToList();
            _hashes.UnionWith(checkpoints.Select(checkpoint => checkpoint.Hash));
            _hasRecoveryPoint |= checkpoints.Exists(checkpoint => checkpoint.IsComplete);
            if (segment.IsCatalog)
                await CheckFoldedAsync(segment, checkpoints, cancellationToken);
            await _packs.CheckAsync(segment, cancellationToken);
            if (segment.Loss is not null && _download)
                await _packs.CheckBlocksAsync(
                    _timeline.ReadUnlistedAsync(segment, cancellationToken),
                    [],
                    cancellationToken
                );
        }

        foreach (var damage in _timeline.Log.Objects)
            _findings.Add(damage, []);
    }

    private void ReportMissing(IEnumerable<long> sequences, IEnumerable<string> topics)
    {
        foreach (var series in sequences.Index().GroupBy(item => item.Item - item.Index, item => item.Item))
            _findings.Add(Damage.MissingCheckpoints(series.First(), series.Last()), topics);
    }

    /// <summary>Compares the checkpoint objects with their catalog, which is much cheaper than parsing them.</summary>
    private async Task CheckFoldedAsync(
        Segment catalog,
        List<CheckpointInfo> checkpoints,
        CancellationToken cancellationToken
    )
    {
        var topics = catalog.Topics.Select(topic => topic.Name);
        var byPresence = checkpoints.ToLookup(checkpoint => _stored.Contains(checkpoint.Sequence));
        ReportMissing(byPresence[false].Select(checkpoint => checkpoint.Sequence), topics);
        if (!_download)
            return;

        var stored = byPresence[true].ToAsyncEnumerable();
        await foreach (var damage in Prefetch.SelectAsync(stored, CheckpointsInFlight, CompareAsync, cancellationToken))
        {
            if (damage is not null)
                _findings.Add(damage, topics);
        }
    }

    private async Task<DamagedObject?> CompareAsync(CheckpointInfo checkpoint, CancellationToken cancellationToken)
    {
        var key = ObjectKeys.Checkpoint(checkpoint.Sequence);
        var document = await _repository.Store.GetAsync(key, cancellationToken);
        if (document is null)
            return new DamagedObject(key, "is missing");
        var isIntact = Documents.IsIntact(document) && Documents.HashOf(document) == checkpoint.Hash;
        return isIntact ? null : new DamagedObject(key, "is corrupt: its hash does not match");
    }

    private async Task CheckDocumentsAsync(string folder, CancellationToken cancellationToken)
    {
        await foreach (var item in _repository.Store.ListAsync(folder, cancellationToken))
        {
            // A restore that ends deletes some of its documents.
            var document = await _repository.Store.GetAsync(item.Key, cancellationToken);
            if (document is not null && !Documents.IsIntact(document))
                _findings.Add(item.Key, "is corrupt: its hash does not match", []);
        }
    }

    /// <summary>A pack for checkpoint N proves that checkpoint N - 1 was stored.</summary>
    private async Task CheckTailAsync(CancellationToken cancellationToken)
    {
        var next = _timeline.Last + 1;
        if (!_packSizes.Keys.Any(key => ObjectKeys.SequenceOfPack(key) > next))
            return;
        if (await _repository.Store.GetAsync(ObjectKeys.Checkpoint(next), cancellationToken) is null)
            _findings.Add(ObjectKeys.Checkpoint(next), "is missing, although packs of later checkpoints exist", []);
    }

    /// <summary>Returns the findings, except those about objects that retention has deleted meanwhile.</summary>
    private async Task<List<BackupFinding>> RemoveExpiredAsync(CancellationToken cancellationToken)
    {
        if (_findings.All.Count == 0)
            return [];
        var current = await Timeline.LoadAsync(_repository, cancellationToken);
        if (current.Horizon.FirstCheckpoint == First)
            return [.. _findings.All];

        var liveness = new PackLiveness();
        var remaining = new List<BackupFinding>();
        foreach (var finding in _findings.All)
        {
            if (!await HasExpiredAsync(finding.Key, current, liveness, cancellationToken))
                remaining.Add(finding);
        }

        return remaining;
    }

    private static async Task<bool> HasExpiredAsync(
        string key,
        Timeline current,
        PackLiveness liveness,
        CancellationToken cancellationToken
    )
    {
        var first = current.Horizon.FirstCheckpoint;
        if (key.StartsWith(ObjectKeys.Catalogs, StringComparison.Ordinal))
            return ObjectKeys.RangeOfCatalog(key)?.First < first && !current.Horizon.Catalogs.Contains(key);
        if (ObjectKeys.SequenceOfPack(key) is not { } sequence || sequence >= first)
            return ObjectKeys.NumberOf(key) < first && !current.Sources.Any(source => source.Key == key);

        var sources = current.Sources.Where(source => source.First <= sequence && sequence <= source.Last);
        await foreach (var segment in current.ReadAsync(sources, current.Log.Add, cancellationToken))
        {
            var retained = new RetainedBlocks(current.Horizon);
            var live = await liveness.FindAsync(segment, retained, current.Log, cancellationToken);
            if (live is null || live.Contains(key))
                return false;
        }

        return true;
    }
}
