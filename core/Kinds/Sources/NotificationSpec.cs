using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.Kinds.Sources;

/// <summary>Configures the webhook that receives the failures, blocks and drift of a source. Immutable.</summary>
public sealed record NotificationSpec
{
    [Required, Description("Format of the request: slack for a Slack-compatible incoming webhook, or json.")]
    public NotificationFormat Format { get; init; }

    [Required]
    [Description(
        "Secret with the HTTPS URL of the webhook in the key url, and optionally its CA certificates in ca.crt."
    )]
    public ObjectRef SecretRef { get; init; } = new();
}

public enum NotificationFormat
{
    [JsonStringEnumMemberName("slack")]
    Slack,

    [JsonStringEnumMemberName("json")]
    Json,
}
