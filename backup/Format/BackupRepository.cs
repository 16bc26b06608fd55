using GitOpsKafka.Backup.Storage;

namespace GitOpsKafka.Backup.Format;

/// <summary>
/// An open backup, whose format and key have been checked. It reads and writes single objects, and does not own the
/// store. Every failure is a <see cref="BackupException"/>. Thread-safe.
/// </summary>
internal sealed class BackupRepository
{
    private readonly EncryptionKey? _key;

    private BackupRepository(IObjectStore store, BackupFormat format, EncryptionKey? key)
    {
        Store = store;
        Format = format;
        _key = key;
    }

    public IObjectStore Store { get; }

    public BackupFormat Format { get; }

    public string Location => Store.Location;

    /// <summary>Opens an existing backup of any owner.</summary>
    /// <param name="key">Null if the backup is not encrypted.</param>
    public static async Task<BackupRepository> OpenAsync(
        IObjectStore store,
        EncryptionKey? key,
        CancellationToken cancellationToken
    )
    {
        var content = await ReadFormatAsync(store, cancellationToken)
            ?? throw new BackupException(
                BackupReasons.BackupNotFound,
                $"{store.Location} contains no backup, because it has no {ObjectKeys.Format}. "
                    + "Check the bucket and the prefix, or the folder."
            );
        return Open(store, content, key, owner: null);
    }

    /// <summary>Opens a backup for writing, and creates it if the location has none.</summary>
    public static async Task<BackupRepository> OpenOrCreateAsync(
        IObjectStore store,
        string owner,
        EncryptionKey? key,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        // The owner is checked before the probe, so that nothing is written to the backup of another owner.
        var content = await ReadFormatAsync(store, cancellationToken);
        var existing = content is null ? null : Open(store, content, key, owner);
        await ObjectStores.ProbeAsync(store, cancellationToken);
        if (existing is not null)
            return await existing.UpgradeAsync(cancellationToken);

        var format = BackupFormat.Create(owner, key, time.GetUtcNow());
        content = JsonSerializer.SerializeToUtf8Bytes(format, Documents.Json);
        if (!await store.CreateAsync(ObjectKeys.Format, content, cancellationToken))
            content = await store.GetAsync(ObjectKeys.Format, cancellationToken);
        return Open(store, content ?? throw Damage.Missing(store.Location, ObjectKeys.Format), key, owner);
    }

    public FrameCodec CreateCodec() => new(Format.Id, _key);

    /// <summary>Writes an object unless the key has other content.</summary>
    /// <returns>Whether the object has this content now. A retry may find what its first attempt wrote.</returns>
    public async Task<bool> CreateAsync(string key, ReadOnlyMemory<byte> content, CancellationToken cancellationToken)
    {
        if (await Store.CreateAsync(key, content, cancellationToken))
            return true;
        var existing = await Store.GetAsync(key, cancellationToken);
        return existing is not null && content.Span.SequenceEqual(existing);
    }

    /// <summary>Stores a value as a document, unless the key exists. Returns whether it was stored.</summary>
    public Task<bool> CreateDocumentAsync<T>(string key, T value, CancellationToken cancellationToken) =>
        CreateAsync(key, EncodeDocument(key, value), cancellationToken);

    /// <summary>Stores a value as a document, and replaces any object with that key.</summary>
    public Task PutDocumentAsync<T>(string key, T value, CancellationToken cancellationToken) =>
        Store.PutAsync(key, EncodeDocument(key, value), cancellationToken);

    /// <summary>Returns the value of a document, or null if it does not exist.</summary>
    public async Task<T?> GetDocumentAsync<T>(string key, CancellationToken cancellationToken)
        where T : class =>
        await Store.GetAsync(key, cancellationToken) is { } document ? DecodeDocument<T>(key, 0, document) : null;

    public byte[] EncodeDocument<T>(string key, T value)
    {
        using var codec = CreateCodec();
        return Documents.Encode(codec, key, 0, value);
    }

    public T DecodeDocument<T>(string key, long position, Span<byte> document)
    {
        using var codec = CreateCodec();
        try
        {
            return Documents.Decode<T>(codec, key, position, document);
        }
        catch (InvalidDataException exception)
        {
            throw Damage.Corrupt(Location, key, exception.Message, exception);
        }
    }

    /// <summary>Fills a buffer from an object that must exist and be long enough.</summary>
    public async Task ReadExactlyAsync(
        string key,
        long position,
        Memory<byte> buffer,
        CancellationToken cancellationToken
    )
    {
        var length = await Store.ReadAsync(key, position, buffer, cancellationToken)
            ?? throw Damage.Missing(Location, key);
        if (length < buffer.Length)
            throw Damage.Corrupt(Location, key, "it is truncated");
    }

    /// <summary>Raises the version before any object needs it, so that an older release rejects the backup.</summary>
    private async Task<BackupRepository> UpgradeAsync(CancellationToken cancellationToken)
    {
        if (Format.Version == BackupFormat.CurrentVersion)
            return this;
        var format = Format.Upgrade();
        try
        {
            var content = JsonSerializer.SerializeToUtf8Bytes(format, Documents.Json);
            await Store.PutAsync(ObjectKeys.Format, content, cancellationToken);
            return new BackupRepository(Store, format, _key);
        }
        catch (BackupException failure) when (failure.Reason == BackupReasons.StorageFull)
        {
            // Only an open backup can delete abandoned packs. Its round reports the full store, and opens it again.
            return this;
        }
    }

    private static BackupRepository Open(IObjectStore store, byte[] content, EncryptionKey? key, string? owner)
    {
        var format = BackupFormat.Parse(content, store.Location);
        if (owner is not null)
            format.CheckOwner(owner, store.Location);
        format.CheckKey(key, store.Location);
        return new BackupRepository(store, format, key);
    }

    /// <returns>Null if the location has no backup.</returns>
    private static async Task<byte[]?> ReadFormatAsync(IObjectStore store, CancellationToken cancellationToken)
    {
        if ((await FormatFile.ReadAsync(store, cancellationToken)).Content is { } content)
            return content;

        // A backup that has lost its format file must not be taken over as if the location were empty.
        if (!await store.ListAsync(ObjectKeys.Checkpoints, cancellationToken).AnyAsync(cancellationToken))
            return null;
        return await store.GetAsync(ObjectKeys.Format, cancellationToken)
            ?? throw Damage.Missing(store.Location, ObjectKeys.Format);
    }
}
