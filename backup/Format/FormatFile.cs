using GitOpsKafka.Backup.Storage;

namespace GitOpsKafka.Backup.Format;

/// <summary>The stored bytes of the format file and of its copy. Each is null if it is missing. Immutable.</summary>
internal sealed class FormatFile(IObjectStore store, byte[]? original, byte[]? copy)
{
    private static readonly string CopyKey = Copies.KeyOf(ObjectKeys.Format);

    /// <summary>The bytes to parse. Null if the location has neither a format file nor a usable copy.</summary>
    public byte[]? Content => IsOriginalDamaged() ? copy : original;

    public static async Task<FormatFile> ReadAsync(IObjectStore store, CancellationToken cancellationToken)
    {
        // The copy is stored last, so it is read first.
        var copy = await store.GetAsync(CopyKey, cancellationToken);
        return new FormatFile(store, await store.GetAsync(ObjectKeys.Format, cancellationToken), copy);
    }

    /// <summary>Returns the damaged one of the two objects, or null. An older backup has no copy.</summary>
    public DamagedObject? FindDamage()
    {
        const string Corrupt = "is corrupt: it is not a valid format file";
        if (IsOriginalDamaged())
            return new DamagedObject(ObjectKeys.Format, original is null ? "is missing" : Corrupt);
        return copy is not null && Parse(copy).Format is null ? new DamagedObject(CopyKey, Corrupt) : null;
    }

    /// <summary>Gives both objects the intact content, if the store has room.</summary>
    public async Task RepairAsync(CancellationToken cancellationToken)
    {
        if (Content is not { } content || Parse(content).Format is null || original.AsSpan().SequenceEqual(copy))
            return;
        try
        {
            await store.PutAsync(IsOriginalDamaged() ? ObjectKeys.Format : CopyKey, content, cancellationToken);
        }
        catch (BackupException failure) when (failure.Reason == BackupReasons.StorageFull)
        {
            // Only an open backup can free space. Its round reports the full store, and then opens it again.
        }
    }

    private bool IsOriginalDamaged()
    {
        if (copy is null || Parse(copy).Format is not { } intact)
            return false;
        if (original is null)
            return true;

        // A flipped bit can raise the version. A newer release would have changed the checksum too.
        var (format, isNewer) = Parse(original);
        return isNewer
            ? Encoding.UTF8.GetString(original).Contains(intact.Checksum, StringComparison.Ordinal)
            : format is null;
    }

    private (BackupFormat? Format, bool IsNewer) Parse(byte[] content)
    {
        try
        {
            return (BackupFormat.Parse(content, store.Location), false);
        }
        catch (BackupException error)
        {
            return (null, error.Reason == BackupReasons.BackupFormatUnsupported);
        }
    }
}
