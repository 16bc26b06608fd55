using System.Text.Json.Serialization;

namespace GitOpsKafka.Queries.Audit;

/// <summary>The part of a verification that concerns the audit checkpoint. Immutable.</summary>
/// <param name="Status">
/// <see cref="Valid"/>, <see cref="Invalid"/> or <see cref="Unavailable"/>. It describes the checkpoint itself. The
/// findings of the report say whether the log matches it.
/// </param>
public sealed record CheckpointResult(string Status)
{
    public const string Valid = "valid";
    public const string Invalid = "invalid";
    public const string Unavailable = "unavailable";

    /// <summary>Why the checkpoint is invalid or unavailable. All other properties describe a valid one.</summary>
    public string? Reason { get; init; }

    public DateTimeOffset? SignedAt { get; init; }

    /// <summary>The time of the first checkpoint that this one continues. It changes after a reset.</summary>
    public DateTimeOffset? Since { get; init; }

    public string? KeyFingerprint { get; init; }

    public bool? IsKeyPinned { get; init; }

    /// <summary>The signed heads that had not expired.</summary>
    [JsonIgnore]
    public IReadOnlyCollection<ChainHead> Heads { get; init; } = [];

    /// <summary>The number of events after the signed heads, whose removal this checkpoint cannot reveal.</summary>
    public long? UnsignedEvents { get; init; }

    /// <summary>The time before which missing events were accepted as expired; null if events never expire.</summary>
    public DateTimeOffset? ExpiredBefore { get; init; }
}
