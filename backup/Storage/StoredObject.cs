namespace GitOpsKafka.Backup.Storage;

/// <summary>An object in a listing. Immutable.</summary>
/// <param name="Size">The size in bytes.</param>
internal readonly record struct StoredObject(string Key, long Size)
{
    /// <summary>When the object was written, by the clock of the store. Null if it is unknown.</summary>
    public DateTimeOffset? ModifiedAt { get; init; }
}
