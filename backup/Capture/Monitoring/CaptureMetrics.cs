using System.Diagnostics.Metrics;

namespace GitOpsKafka.Backup.Capture.Monitoring;

/// <summary>The counters of a backup pod. Thread-safe.</summary>
internal sealed class CaptureMetrics
{
    public const string MeterName = "GitOpsKafka.Backup";

    private readonly Counter<long> _records;
    private readonly Counter<long> _readBytes;
    private readonly Counter<long> _storedBytes;
    private readonly Counter<long> _checkpoints;
    private readonly Counter<long> _faults;

    public CaptureMetrics(IMeterFactory meters)
    {
        var meter = meters.Create(MeterName);
        _records = meter.CreateCounter<long>(
            "gitopskafka.backup.records",
            "{record}",
            "Records that this shard copied"
        );
        _readBytes = meter.CreateCounter<long>(
            "gitopskafka.backup.read.bytes",
            "{byte}",
            "Size of the records that this shard copied, without compression"
        );
        _storedBytes = meter.CreateCounter<long>(
            "gitopskafka.backup.stored.bytes",
            "{byte}",
            "Size of the packs that this shard stored"
        );
        _checkpoints = meter.CreateCounter<long>(
            "gitopskafka.backup.checkpoints",
            "{checkpoint}",
            "Stored checkpoints, including those that are not recovery points"
        );
        _faults = meter.CreateCounter<long>("gitopskafka.backup.faults", "{fault}", "Failed rounds and retention runs");
    }

    public void CountCopied(long records, long readBytes, long storedBytes)
    {
        _records.Add(records);
        _readBytes.Add(readBytes);
        _storedBytes.Add(storedBytes);
    }

    public void CountCheckpoint() => _checkpoints.Add(1);

    public void CountFault(string reason) => _faults.Add(1, new KeyValuePair<string, object?>("reason", reason));
}
