namespace GitOpsKafka.Backup.Format;

/// <summary>Creates the errors for missing and corrupt objects.</summary>
internal static class Damage
{
    public static BackupException Missing(string location, string key) =>
        ToError(location, new DamagedObject(key, "is missing"));

    /// <param name="problem">A clause in lowercase, such as <c>its hash does not match</c>.</param>
    public static BackupException Corrupt(string location, string key, string problem, Exception? cause = null) =>
        ToError(location, new DamagedObject(key, $"is corrupt: {problem}"), cause);

    /// <param name="content">The bytes of a document that is not intact, or null if it is missing.</param>
    public static BackupException OfDocument(string location, string key, byte[]? content) =>
        content is null ? Missing(location, key) : Corrupt(location, key, "its hash does not match");

    /// <summary>Reports a series of checkpoints once, because a lost horizon makes thousands appear missing.</summary>
    public static DamagedObject MissingCheckpoints(long first, long last)
    {
        var problem = "is missing";
        if (last > first)
            problem += $", as are all checkpoints up to {last}";
        if (first == 1)
            problem += $"; if it has expired, the object in {ObjectKeys.Horizons} is missing instead";
        return new DamagedObject(ObjectKeys.Checkpoint(first), problem);
    }

    /// <summary>Returns the object and the problem that an error reports, or null for any other error.</summary>
    public static DamagedObject? Of(BackupException exception) => exception.Data[nameof(Damage)] as DamagedObject;

    public static BackupException ToError(string location, DamagedObject damage, Exception? cause = null)
    {
        var exception = new BackupException(
            BackupReasons.BackupCorrupt,
            $"{location}/{damage.Key} {damage.Problem}. {RemedyFor(damage.Key)}",
            cause
        );
        exception.Data[nameof(Damage)] = damage;
        return exception;
    }

    private static string RemedyFor(string key)
    {
        const string Replace =
            "Replace it from a copy or an earlier version. 'gitopskafka backup verify' lists the affected offsets.";
        if (key.StartsWith(ObjectKeys.Pins, StringComparison.Ordinal))
            return "Delete it when that restore has ended.";
        if (key.StartsWith(ObjectKeys.Restores, StringComparison.Ordinal))
            return "Replace it. Otherwise delete that restore's folder, and its topics and ACLs if it is unfinished.";
        if (key.StartsWith(ObjectKeys.Catalogs, StringComparison.Ordinal))
            return $"{Replace} If none of its checkpoints has expired, you can delete the catalog instead.";
        return Replace;
    }
}

/// <summary>An object that cannot be used. Immutable.</summary>
/// <param name="Problem">Continues a sentence that begins with the key, such as <c>is missing</c>.</param>
internal sealed record DamagedObject(string Key, string Problem)
{
    /// <summary>Whether the object is readable, but is not the one that the hash chain expects.</summary>
    public bool IsReplaced { get; init; }
}
