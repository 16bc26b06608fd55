namespace GitOpsKafka.Backup.Storage;

/// <summary>Opens object stores, and checks that they can hold a backup.</summary>
internal static class ObjectStores
{
    /// <summary>Creates the client of a location. It sends no request.</summary>
    /// <exception cref="BackupException">The location is invalid, or its CA file cannot be read.</exception>
    public static IObjectStore Open(StorageLocation location, TimeProvider time) =>
        location switch
        {
            { S3: { } s3, Path: null } => new S3ObjectStore(s3, time),
            { S3: null, Path: { Length: > 0 } path } => new VolumeObjectStore(path, time),
            _ => throw new BackupException(
                BackupReasons.StorageUnsupported,
                "The storage location must be either an S3 bucket or a folder. Set exactly one of them."
            ),
        };

    /// <summary>
    /// Checks that the store rejects the creation of an existing key. Some S3-compatible servers ignore
    /// <c>If-None-Match</c>, and two writers would then overwrite each other's checkpoints.
    /// </summary>
    public static async Task ProbeAsync(IObjectStore store, CancellationToken cancellationToken)
    {
        // The object stays, so that a writer can start on a store that is full, and concurrent probes cannot disturb
        // each other.
        const string Key = "probe";
        var content = "GitOpsKafka uses this object to test create-only writes.\n"u8.ToArray();
        if (await store.GetAsync(Key, cancellationToken) is null)
            await store.CreateAsync(Key, content, cancellationToken);
        if (await store.CreateAsync(Key, content, cancellationToken))
        {
            throw new BackupException(
                BackupReasons.StorageUnsupported,
                $"{store.Location} overwrote an object despite If-None-Match, so a second writer could corrupt the "
                    + "backup. Upgrade the server, or use a store that supports conditional writes."
            );
        }
    }
}
