using System.ComponentModel;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Platform.Operations;

/// <summary>What was first requested, and by whom. The API server rejects every change. Immutable.</summary>
public sealed record KafkaOperationSpec : OperationRevision
{
    [Description("The type of the operation, such as group-reset.")]
    public string Type { get; init; } = "";

    [Description("The Kafka cluster ID, or the identity of another server.")]
    public string Server { get; init; } = "";

    [Description("The name of the affected object in the server.")]
    public string Target { get; init; } = "";

    [Description("The ID of the request.")]
    public string Request { get; init; } = "";

    /// <summary>Whether the same request can return, as an ID in Git can, and must then not run again.</summary>
    [Description("Whether the record is never deleted, because its request could return.")]
    public bool Remembered { get; init; }

    [Description("The revoked credentials that release 0.2.0 stored. The field history of the record replaces it.")]
    public string? History { get; init; }

    /// <summary>It distinguishes a repeated request from the first one.</summary>
    [Description("When a rebalance, a replacement, a growth or a remount was requested.")]
    public DateTimeOffset? RequestedAt { get; init; }

    [Description("The automatic feature that has made the request.")]
    public AutomationFeature? Feature { get; init; }
}
