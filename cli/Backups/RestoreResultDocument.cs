using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Cli.Backups;

/// <summary>The result of <c>backup restore</c>. Immutable.</summary>
/// <param name="Fault">Null if the restore has completed.</param>
internal sealed record RestoreResultDocument(string Id, RestoreReport Restore, JobFault? Fault);
