namespace GitOpsKafka.Backup.Format;

/// <summary>
/// Appends checkpoints to a backup. A commit that fails may still have been stored, so open a new writer after any
/// exception. Not thread-safe.
/// </summary>
internal sealed class BackupWriter
{
    private readonly BackupRepository _repository;

    private BackupWriter(BackupRepository repository, Checkpoint? last)
    {
        _repository = repository;
        Last = last;
    }

    /// <summary>
    /// The newest checkpoint, complete or not. Null if there is none. If it is lost, this is an incomplete checkpoint
    /// with its number, but without a hash or topics.
    /// </summary>
    public Checkpoint? Last { get; private set; }

    /// <summary>The number for the packs of the next round, and the generation of the histories it begins.</summary>
    public long NextSequence => (Last?.Sequence ?? 0) + 1;

    /// <param name="repository">The result of <see cref="BackupRepository.OpenOrCreateAsync"/>.</param>
    public static async Task<BackupWriter> OpenAsync(BackupRepository repository, CancellationToken cancellationToken)
    {
        var format = await FormatFile.ReadAsync(repository.Store, cancellationToken);
        await format.RepairAsync(cancellationToken);
        var timeline = await Timeline.LoadAsync(repository, cancellationToken);
        var last = timeline.Last == 0 ? null : await ReadLastAsync(repository, timeline, cancellationToken);
        return new BackupWriter(repository, last);
    }

    /// <summary>Stores the next checkpoint, and returns it with its sequence number and hashes.</summary>
    /// <exception cref="BackupException">Another writer has stored that checkpoint, or the store failed.</exception>
    /// <exception cref="ArgumentException">The checkpoint contradicts the previous one or its own packs.</exception>
    public async Task<Checkpoint> CommitAsync(Checkpoint draft, CancellationToken cancellationToken)
    {
        var previousHash = Last?.Hash is { Length: > 0 } hash ? hash : null;
        var checkpoint = draft with { Sequence = NextSequence, PreviousHash = previousHash };
        await CheckPreviousExistsAsync(cancellationToken);
        await CheckContinuityAsync(checkpoint, cancellationToken);

        var key = ObjectKeys.Checkpoint(checkpoint.Sequence);
        var document = _repository.EncodeDocument(key, checkpoint);
        if (!await _repository.CreateAsync(key, document, cancellationToken))
            throw SecondWriter($"has already stored {key}");
        await _repository.Store.PutAsync(Copies.KeyOf(key), document, cancellationToken);
        Last = checkpoint with { Hash = Documents.HashOf(document) };
        return Last;
    }

    private static async Task<Checkpoint> ReadLastAsync(
        BackupRepository repository,
        Timeline timeline,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await timeline.ReadCheckpointAsync(timeline.Last, cancellationToken);
        }
        catch (BackupException error) when (Damage.Of(error) is not null)
        {
            // All histories begin again. Continuing from an earlier checkpoint would store records twice if a catalog
            // describes the lost one, or if it is replaced later.
            return new Checkpoint
            {
                Sequence = timeline.Last,
                Time = repository.Format.CreatedAt,
                IsComplete = false,
            };
        }
    }

    // A writer that was paused for longer than the retention period would find its next key free again.
    private async Task CheckPreviousExistsAsync(CancellationToken cancellationToken)
    {
        if (Last is null)
            return;
        var key = ObjectKeys.Checkpoint(Last.Sequence);
        if (await _repository.Store.ReadAsync(key, 0, new byte[1], cancellationToken) is not null)
            return;
        if ((await Timeline.LoadAsync(_repository, cancellationToken)).Last != Last.Sequence)
            throw SecondWriter($"has deleted {key}");
    }

    /// <summary>Reads the index of each new pack, which also proves that the pack is stored.</summary>
    private async Task CheckContinuityAsync(Checkpoint checkpoint, CancellationToken cancellationToken)
    {
        var positions = Last?.GetNextOffsets() ?? [];
        var limits = checkpoint.GetNextOffsets();
        foreach (var (history, nextOffset) in limits)
        {
            var isContinued = positions.TryGetValue(history, out var position);
            if (isContinued ? nextOffset < position : history.Generation != checkpoint.Sequence)
                throw new ArgumentException($"{history} neither continues nor begins a history.", nameof(checkpoint));
        }

        if (checkpoint.Packs.Any(pack => ObjectKeys.SequenceOfPack(pack.Key) != checkpoint.Sequence))
            throw new ArgumentException("A pack was written for another checkpoint.", nameof(checkpoint));

        var blocks = Segment.Of(_repository, checkpoint).ReadEntriesAsync(cancellationToken);
        await foreach (var block in blocks)
        {
            // Readers ignore a history that the checkpoint omits, such as that of a topic deleted during the round.
            if (!limits.TryGetValue(block.History, out var limit))
                continue;
            if (block.FirstOffset < positions.GetValueOrDefault(block.History) || block.EndOffset > limit)
                throw new ArgumentException($"A block of {block.History} is out of order.", nameof(checkpoint));
            positions[block.History] = block.EndOffset;
        }
    }

    private BackupException SecondWriter(string action) =>
        new(
            BackupReasons.StorageNotOwned,
            $"Another process {action} in {_repository.Location}. Stop it, or give each backup its own location."
        );
}
