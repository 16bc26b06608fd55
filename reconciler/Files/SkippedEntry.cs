namespace GitOpsKafka.Reconciler.Files;

/// <summary>A file or a whole folder that is not read as plain manifests. See <see cref="IgnoredFiles"/>.</summary>
internal readonly record struct SkippedEntry(RepositoryEntry Entry, SkipCause Cause);
