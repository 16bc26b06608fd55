namespace GitOpsKafka.Backup.Format.Packs;

/// <summary>
/// Writes the packs of one round. It holds one pack for each <see cref="RetentionClass"/> in use, and one that uploads
/// in the background. After an exception, dispose it and repeat the round. Not thread-safe.
/// </summary>
/// <param name="sequence">The checkpoint that will refer to the packs.</param>
/// <param name="packLength">The size at which a pack is full, in bytes.</param>
internal sealed class PackWriter(
    BackupRepository repository,
    long sequence,
    bool compress,
    int packLength = PackWriter.DefaultPackLength
) : IAsyncDisposable
{
    /// <summary>Slightly less than 16 MiB, so that a pack and its footer fit into a pooled buffer of 16 MiB.</summary>
    public const int DefaultPackLength = (16 * 1024 * 1024) - (64 * 1024);

    private readonly FrameCodec _codec = repository.CreateCodec();
    private readonly Dictionary<RetentionClass, PackBuffer> _open = [];
    private readonly List<PackReference> _packs = [];
    private readonly CancellationTokenSource _disposal = new();
    private PackBuffer? _uploading;
    private Task _upload = Task.CompletedTask;

    /// <inheritdoc cref="BackupFormat.AllowsBatches"/>
    public bool AllowsBatches => repository.Format.AllowsBatches;

    /// <summary>The size of the added records before the backup's own compression, in bytes.</summary>
    public long RawBytes { get; private set; }

    /// <summary>The packs whose upload has begun, whether or not it succeeded.</summary>
    public IReadOnlyList<PackReference> Started => _packs;

    /// <summary>Adds a block, unless it is empty, and clears the builder. It waits if the store is slower.</summary>
    /// <param name="retentionClass">Must be the same for all blocks of a history in this round.</param>
    public async ValueTask AddAsync(
        HistoryKey history,
        RetentionClass retentionClass,
        BlockBuilder block,
        CancellationToken cancellationToken
    )
    {
        if (block.IsEmpty)
            return;
        if (!_open.TryGetValue(retentionClass, out var pack) || !pack.HasRoomFor(block))
        {
            var spare = pack is null ? null : await StartUploadAsync(retentionClass, cancellationToken);
            pack = spare ?? new PackBuffer(packLength);
            pack.Begin(ObjectKeys.NewPack(sequence));
            _open[retentionClass] = pack;
        }

        RawBytes += block.Records.Length;
        pack.Add(_codec, history, block, compress && !block.IsAlreadyCompressed);
        block.Clear();
    }

    /// <summary>Uploads the remaining packs, and returns all packs in order once they are durable.</summary>
    public async Task<IReadOnlyList<PackReference>> CompleteAsync(CancellationToken cancellationToken)
    {
        foreach (var retentionClass in _open.Keys.ToList())
        {
            var spare = await StartUploadAsync(retentionClass, cancellationToken);
            spare?.Dispose();
        }

        await _upload.WaitAsync(cancellationToken);
        return [.. _packs];
    }

    public async ValueTask DisposeAsync()
    {
        // An upload that is still running belongs to an abandoned round, so its result no longer matters.
        await _disposal.CancelAsync();
        await _upload.ConfigureAwait(
            ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext
        );
        _uploading?.Dispose();
        foreach (var pack in _open.Values)
            pack.Dispose();
        _codec.Dispose();
        _disposal.Dispose();
    }

    /// <returns>The buffer of the previous upload, which is free again. Null if this is the first upload.</returns>
    private async Task<PackBuffer?> StartUploadAsync(RetentionClass retentionClass, CancellationToken cancellationToken)
    {
        await _upload.WaitAsync(cancellationToken);
        var spare = _uploading;
        var pack = _open[retentionClass];
        _open.Remove(retentionClass);
        _packs.Add(pack.Finish(_codec));
        _uploading = pack;

        // The S3 client hashes the body before its first await, which must not delay the caller.
        _upload = Task.Run(() => UploadAsync(pack), CancellationToken.None);
        return spare;
    }

    private async Task UploadAsync(PackBuffer pack)
    {
        if (!await repository.CreateAsync(pack.Key, pack.Content, _disposal.Token))
        {
            throw new BackupException(
                BackupReasons.StorageUnavailable,
                $"{repository.Location}/{pack.Key} has other content than was uploaded. Check the server's log."
            );
        }
    }
}
