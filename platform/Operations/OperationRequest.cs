using System.Text.Json;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Operations;

/// <summary>What a field or an annotation requests. The planner and the worker derive it alike. Immutable.</summary>
/// <param name="Parent">The resource of the server.</param>
/// <param name="Description">One line for people. It must contain no secret.</param>
public sealed record OperationRequest(OperationKey Key, ResourceKey Parent, string Description)
{
    public const string ResetIdReused = nameof(ResetIdReused);

    /// <summary>The result of <see cref="HashOf"/>. A new value ends an approval and a rejection.</summary>
    public string Hash { get; init; } = "";

    /// <inheritdoc cref="KafkaOperationSpec.Remembered"/>
    public bool IsRemembered { get; init; }

    /// <summary>Whether a repetition loses nothing, so that a request that may have run needs no approval.</summary>
    public bool IsHarmless { get; init; }

    /// <summary>Why a person must approve the operation, as a phrase that follows "because"; otherwise null.</summary>
    public string? ApprovalReason { get; init; }

    /// <summary>The result that the status of the resource reports. It counts if the record is lost.</summary>
    public KafkaOperationStatus? ReportedResult { get; init; }

    public static BlockReason DescribeReuse(string id) =>
        new(ResetIdReused, $"reset {id} already has a result for another target; give it a new id, or revert the edit");

    public static string HashOf<T>(T parameters) =>
        CanonicalJson.Hash(JsonSerializer.SerializeToElement(parameters, ResourceJson.Options))[..16];

    /// <summary>Returns the spec of a new record, without its cause.</summary>
    public KafkaOperationSpec ToSpec(ResourceKey resource) =>
        new()
        {
            Type = Key.Type,
            Server = Key.Server,
            Target = Key.Target,
            Request = Key.Request,
            Description = Description,
            Hash = Hash,
            Resource = $"{resource}",
            Parent = $"{Parent}",
            Remembered = IsRemembered,
        };

    /// <returns>Null if there is no record, or if it was not observed. Only a worker can rely on its absence.</returns>
    public KafkaOperation? FindRecord(ObservedState observed) =>
        observed.FindIfObserved(Key.Under(Parent)) is { } live ? KafkaOperation.Read(live) : null;

    /// <summary>Returns whether a record has the final result of this request.</summary>
    public bool IsConcludedBy(KafkaOperation? record) =>
        record is not null
        && (record.IsFinal || (record.Status.Phase == OperationPhase.Rejected && record.Revision.Hash == Hash));
}
