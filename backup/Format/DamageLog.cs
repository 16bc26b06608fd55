namespace GitOpsKafka.Backup.Format;

/// <summary>Keeps the first error of each damaged object that a reader has worked around. Thread-safe.</summary>
internal sealed class DamageLog
{
    private readonly ConcurrentDictionary<string, BackupException> _byKey = new(StringComparer.Ordinal);

    /// <summary>The errors, sorted by the key of their object.</summary>
    public IReadOnlyList<BackupException> Errors =>
        [.. _byKey.ToArray().OrderBy(error => error.Key, StringComparer.Ordinal).Select(error => error.Value)];

    public IReadOnlyList<DamagedObject> Objects => [.. Errors.Select(error => Damage.Of(error)!)];

    /// <param name="error">An error that <see cref="Damage"/> has created.</param>
    public void Add(BackupException error) => _byKey.TryAdd(Damage.Of(error)!.Key, error);
}
