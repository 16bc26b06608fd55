using GitOpsKafka.Backup.Kafka;
using GitOpsKafka.Backup.Restore.Records;

namespace GitOpsKafka.Backup.Restore;

/// <summary>What all attempts of one restore or drill share.</summary>
internal sealed class RestoreContext
{
    private readonly ByteRateLimiter? _limiter;
    private volatile string? _pause;

    public RestoreContext(ClusterClient client, RestoreSettings settings, TimeProvider time)
    {
        Client = client;
        Settings = settings;
        Time = time;
        Status = new RestoreStatus(Partitions, time);
        _limiter = settings.MaxBytesPerSecond is { } rate ? new ByteRateLimiter(rate, time) : null;
    }

    public ClusterClient Client { get; }

    public RestoreSettings Settings { get; }

    public TimeProvider Time { get; }

    public TargetPartitions Partitions { get; } = new();

    public RestoreStatus Status { get; }

    /// <summary>
    /// How long the fence stays after members were removed. A removed consumer keeps its partitions and its old
    /// position until its next heartbeat, which is due after 3 or 5 seconds by default.
    /// </summary>
    public TimeSpan RejoinDelay { get; set; } = TimeSpan.FromSeconds(10);

    /// <inheritdoc cref="SyncRequest.Pause"/>
    public string? Pause
    {
        get => _pause;
        set => _pause = value;
    }

    /// <exception cref="BackupException">The restore is paused, or its cluster is read-only.</exception>
    public void RequireWritable()
    {
        if (Pause is { } pause)
            throw new BackupException(BackupReasons.Paused, $"The restore waits, because {pause}");
        ExternalLimits.RequireWritable(Client.External);
    }

    public RecordTransfer CreateTransfer(BackupReader reader) =>
        new(reader, Client, Partitions, Time, () => Status.Advance()) { Limiter = _limiter };
}
