using GitOpsKafka.Backup;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Cli.Backups;

/// <summary>
/// Records which gaps <c>backup create</c> has reported. A run that is killed after it found a gap leaves that gap to
/// the next run. Immutable.
/// </summary>
internal sealed record ReportedGaps(IReadOnlyList<BackupGap> Gaps)
{
    private const string Key = "checks/reported";

    private static readonly ReportedGaps None = new([]);

    /// <summary>Reads the stored gaps. If they are missing or damaged, all gaps are reported again.</summary>
    public static async Task<ReportedGaps> ReadAsync(BackupRepository repository, CancellationToken cancellationToken)
    {
        try
        {
            return await repository.GetDocumentAsync<ReportedGaps>(Key, cancellationToken) ?? None;
        }
        catch (BackupException failure) when (Damage.Of(failure) is not null)
        {
            return None;
        }
    }

    public Task WriteAsync(BackupRepository repository, CancellationToken cancellationToken) =>
        repository.PutDocumentAsync(Key, this, cancellationToken);
}
