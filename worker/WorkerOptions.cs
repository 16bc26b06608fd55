using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Worker;

/// <summary>Configures the identity, the timeouts and the scans of this worker.</summary>
public sealed class WorkerOptions
{
    public const string Section = "Worker";

    internal static readonly TimeSpan DefaultDependencyTimeout = TimeSpan.FromMinutes(2);

    /// <summary>The name of the worker in the audit log.</summary>
    /// <value>Default: the host name.</value>
    [Required, MaxLength(253)]
    public string Name { get; set; } = Environment.MachineName;

    /// <summary>
    /// The GitOpsKafka image for the pods of backups and for downloads, if the worker does not run in its StatefulSet,
    /// as with <c>gitopskafka run</c>.
    /// </summary>
    /// <value>Default: none.</value>
    public string? Image { get; set; }

    /// <summary>
    /// How long a change waits for Kafka, Connect, a registry or another resource before it fails and is left to the
    /// reconciler to retry.
    /// </summary>
    /// <value>Default 2 minutes, 1 second to 1 hour.</value>
    [DurationRange("1s", "1h")]
    public TimeSpan DependencyTimeout { get; set; } = DefaultDependencyTimeout;

    /// <summary>
    /// How long a final checkpoint may take. A topic then reports the failure and keeps waiting, and the deletion of a
    /// backup proceeds.
    /// </summary>
    /// <value>Default 2 minutes, 1 second to 1 hour.</value>
    [DurationRange("1s", "1h")]
    public TimeSpan FinalCheckpointTimeout { get; set; } = TimeSpan.FromMinutes(2);

    /// <summary>The interval between two scans of an external server for changes that no resource declares.</summary>
    /// <value>Default 30 seconds, 1 second to 1 hour.</value>
    [DurationRange("1s", "1h")]
    public TimeSpan ScanInterval { get; set; } = TimeSpan.FromSeconds(30);
}
