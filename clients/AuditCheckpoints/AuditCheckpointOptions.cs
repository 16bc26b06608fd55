namespace GitOpsKafka.Clients.AuditCheckpoints;

/// <summary>Configures the signed checkpoints of the audit log.</summary>
public sealed class AuditCheckpointOptions
{
    public const string Section = "AuditCheckpoints";

    /// <summary>
    /// Whether the worker signs the heads of the audit log's hash chains. It stores them in the namespace that
    /// <c>EventCluster:Namespace</c> names, also with an external Kafka, and signs nothing if that key is not set.
    /// </summary>
    /// <value>Default true.</value>
    public bool Enabled { get; set; } = true;

    /// <summary>How often each worker reads the new events and signs a checkpoint.</summary>
    /// <value>Default 1 minute.</value>
    [DurationRange("1s", "1h")]
    public TimeSpan Interval { get; set; } = TimeSpan.FromMinutes(1);

    /// <summary>
    /// The age at which the event topic may delete events. Set it only if the topic has a finite retention. The
    /// checkpoint records it, and <c>audit verify</c> then accepts that older events are missing.
    /// </summary>
    /// <value>Default 0, which means that events never expire.</value>
    [DurationRange("0s", "3650d")]
    public TimeSpan Retention { get; set; }
}

[OptionsValidator]
internal sealed partial class AuditCheckpointOptionsValidator : IValidateOptions<AuditCheckpointOptions>;
