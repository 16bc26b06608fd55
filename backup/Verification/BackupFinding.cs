namespace GitOpsKafka.Backup.Verification;

/// <summary>An object that is missing or damaged. Immutable.</summary>
/// <param name="Key">The key of the object, relative to the root of the backup.</param>
/// <param name="Problem">Continues a sentence that begins with the key, such as <c>is missing</c>.</param>
/// <param name="Topics">The names of the affected topics, sorted. Empty if they cannot be determined.</param>
internal sealed record BackupFinding(string Key, string Problem, IReadOnlyList<string> Topics);
