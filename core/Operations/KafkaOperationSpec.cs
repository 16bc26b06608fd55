using System.ComponentModel;

namespace GitOpsKafka.Core.Operations;

/// <summary>What was requested, and by whom. The API server rejects every change. Immutable.</summary>
public sealed record KafkaOperationSpec
{
    [Description("The type of the operation, such as group-reset.")]
    public string Type { get; init; } = "";

    [Description("The Kafka cluster ID, or the identity of another server.")]
    public string Server { get; init; } = "";

    [Description("The name of the affected object in the server.")]
    public string Target { get; init; } = "";

    [Description("The ID of the request. It is absent if the state of the resource has made the request.")]
    public string Request { get; init; } = "";

    [Description("What the operation does.")]
    public string Description { get; init; } = "";

    /// <summary>The schema has one field for each type. See <see cref="OperationType{TParameters}.ParametersOf"/>.</summary>
    public JsonElement? Parameters { get; init; }

    [Description("A hash of the parameters of the request.")]
    public string Hash { get; init; } = "";

    [Description("The resource that has the request, as Kind/namespace/name.")]
    public string Resource { get; init; } = "";

    [Description("The resource of the server, as Kind/namespace/name.")]
    public string Parent { get; init; } = "";

    [Description("The origin of the request: commit, kubectl, drift or automatic.")]
    public string Cause { get; init; } = "";

    [Description("The SHA of the last commit that edited the manifest before the request was applied, if it is known.")]
    public string? Commit { get; init; }

    [Description("The author of that commit, the field managers of a manual request, or why it is automatic.")]
    public string? RequestedBy { get; init; }

    /// <summary>Whether the same request can return, as an ID in Git can, and must then not run again.</summary>
    [Description("Whether the record is never deleted, because its request could return.")]
    public bool Remembered { get; init; }

    [Description("The revoked credentials that release 0.2.0 stored. The field history of the record replaces it.")]
    public string? History { get; init; }

    [Description("When an automatic feature or a manual annotation has made the request.")]
    public DateTimeOffset? RequestedAt { get; init; }

    [Description("The automatic feature that has made the request.")]
    public AutomationFeature? Feature { get; init; }
}
