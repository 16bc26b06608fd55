using GitOpsKafka.Backup.Restore.Records;

namespace GitOpsKafka.Backup.Restore;

/// <summary>The current report of a restore. Thread-safe.</summary>
internal sealed class RestoreStatus(TargetPartitions partitions, TimeProvider time)
{
    private const int MaxWarnings = 20;

    private readonly Lock _gate = new();
    private RestoreReport _report = new();
    private JobFault? _fault;
    private long _progressedAt = time.GetTimestamp();

    public JobReport Current
    {
        get
        {
            lock (_gate)
            {
                var restored = Math.Max(_report.RestoredRecords, partitions.Written);
                return new JobReport { Restore = _report with { RestoredRecords = restored }, Fault = _fault };
            }
        }
    }

    /// <summary>The part of <see cref="Current"/> that is never null.</summary>
    public RestoreReport Report => Current.Restore!;

    /// <summary>The time since <see cref="Advance"/> was last called.</summary>
    public TimeSpan SinceProgress
    {
        get
        {
            lock (_gate)
                return time.GetElapsedTime(_progressedAt);
        }
    }

    /// <summary>Shortens a list to the length that a report permits.</summary>
    public static List<string> Limit(IReadOnlyList<string> warnings) =>
        warnings.Count <= MaxWarnings
            ? [.. warnings]
            : [.. warnings.Take(MaxWarnings - 1), $"There are {warnings.Count - MaxWarnings + 1} more warnings."];

    public void Update(Func<RestoreReport, RestoreReport> change)
    {
        lock (_gate)
            _report = change(_report);
    }

    /// <summary>Records progress, which ends the previous fault.</summary>
    /// <param name="waitingFor">What the restore now waits for, if anything.</param>
    public void Advance(JobFault? waitingFor = null)
    {
        lock (_gate)
        {
            _progressedAt = time.GetTimestamp();
            _fault = waitingFor;
        }
    }

    /// <summary>Reports a fault that is being retried.</summary>
    public void Delay(JobFault fault)
    {
        lock (_gate)
            _fault = fault;
    }

    /// <summary>Ends the restore. Readers never observe the phase without its fault.</summary>
    public void End(RestoreReport report, JobFault? fault)
    {
        lock (_gate)
        {
            _report = report;
            _fault = fault;
        }
    }
}
