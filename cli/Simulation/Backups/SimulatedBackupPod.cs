using System.Security.Cryptography;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups;

namespace GitOpsKafka.Cli.Simulation.Backups;

/// <summary>
/// The first pod of one simulated backup or restore. It copies no records: a test takes checkpoints and sets the
/// report. The pod itself responds to a request for a checkpoint and to the cancellation of a restore. Thread-safe.
/// </summary>
public sealed class SimulatedBackupPod(ResourceKey resource, TimeProvider clock)
{
    private const int MaxRecent = 100;

    private readonly Lock _lock = new();
    private JobReport _report =
        resource.Kind == KafkaBackup.KindName
            ? new JobReport { Backup = new BackupReport() }
            : new JobReport { Restore = new RestoreReport() };

    /// <summary>The commit that the worker has last sent. Null if it has sent none.</summary>
    public string? Commit { get; private set; }

    /// <summary>The KafkaTopics in the worker's last request.</summary>
    public IReadOnlyList<DeclaredTopic>? DeclaredTopics { get; private set; }

    /// <summary>The topics that the worker has last named for a backup.</summary>
    public IReadOnlyList<string>? ExpectedTopics { get; private set; }

    /// <summary>The limits of the external cluster in the worker's last request.</summary>
    public ExternalTarget? External { get; private set; }

    /// <summary>Whether requests fail although the pod is Ready.</summary>
    public bool IsUnreachable { get; set; }

    /// <summary>A topic with an open transaction, which delays the requests that need it. Null for none.</summary>
    public string? BlockedTopic { get; set; }

    public JobReport Report
    {
        get
        {
            lock (_lock)
                return _report;
        }
    }

    public void Update(Func<JobReport, JobReport> change)
    {
        lock (_lock)
            _report = change(_report);
    }

    /// <summary>Stores a complete checkpoint of a backup.</summary>
    public CheckpointSummary TakeCheckpoint()
    {
        lock (_lock)
        {
            var backup = _report.Backup ?? new BackupReport();
            var sequence = backup.Recent is [.., var last] ? last.Sequence + 1 : 1;
            var now = clock.GetUtcNow();
            var hash = SHA256.HashData(Encoding.UTF8.GetBytes($"{resource}/{sequence}/{now.UtcTicks}"));
            var checkpoint = new CheckpointSummary(sequence, now, Convert.ToHexStringLower(hash), Commit);
            _report = _report with
            {
                Backup = backup with
                {
                    First = backup.First ?? checkpoint,
                    Recent = [.. backup.Recent.Append(checkpoint).TakeLast(MaxRecent)],
                },
            };
            return checkpoint;
        }
    }

    internal JobReport Sync(SyncRequest request)
    {
        lock (_lock)
        {
            Commit = request.Commit ?? Commit;
            DeclaredTopics = request.DeclaredTopics;
            External = request.External;
            ExpectedTopics = request.ExpectedTopics ?? ExpectedTopics;
            if (request.ApprovedRetention is { } approved && _report.Backup?.UnapprovedRetention == approved)
                _report = _report with { Backup = _report.Backup with { UnapprovedRetention = null } };
            if (
                request.CheckpointRequest is { } id
                && _report is { Fault: null, Backup: { } backup }
                && !backup.CompletedRequests.Contains(id)
                && (BlockedTopic is null || request.CheckpointTopics?.Contains(BlockedTopic) == false)
            )
            {
                TakeCheckpoint();
                _report = _report with
                {
                    Backup = _report.Backup! with { CompletedRequests = [.. backup.CompletedRequests, id] },
                };
            }

            if (
                request.Pause is { } pause
                && _report.Restore is { Phase: not (RestorePhase.Completed or RestorePhase.Failed) }
            )
                _report = _report with { Fault = new JobFault(BackupReasons.Paused, pause) };
            else if (_report.Fault?.Reason == BackupReasons.Paused)
                _report = _report with { Fault = null };

            if (request.Cancel && _report.Restore is { Phase: not RestorePhase.Completed } restore)
            {
                _report = new JobReport
                {
                    Restore = restore with { Phase = RestorePhase.Failed, IsFenced = false },
                    Fault = new JobFault(BackupReasons.RestoreCanceled, "the restore was canceled"),
                };
            }

            return _report;
        }
    }
}
