using System.ComponentModel;

namespace GitOpsKafka.Core.Operations;

/// <summary>How far an operation has come. Immutable.</summary>
public sealed record KafkaOperationStatus
{
    [Description("Waiting, Running or the result.")]
    public OperationPhase Phase { get; init; }

    [Description("Increases when the request is edited, returns or may have run. An approval is for one attempt.")]
    public int Attempt { get; init; } = 1;

    [Description("The commit of the request, if it was not known when the record was created.")]
    public string? Commit { get; init; }

    [Description("True if an earlier attempt was interrupted after its start, so the server may have its write.")]
    public bool? Interrupted { get; init; }

    [Description("What the operation waits for, as one word.")]
    public string? Reason { get; init; }

    [Description("The progress, the way out of a wait, or the explanation of the result.")]
    public string? Message { get; init; }

    [Description("Time at which the phase or the reason last changed.")]
    public DateTimeOffset Since { get; init; }

    [Description("Time at which a worker last wrote this status.")]
    public DateTimeOffset UpdatedAt { get; init; }

    [Description("Why a person must approve the operation. Absent if it needs no approval.")]
    public string? ApprovalReason { get; init; }

    [Description("The user who approved this attempt or, without the webhook, the field manager.")]
    public string? ApprovedBy
    {
        get;
        init => field = string.IsNullOrEmpty(value) ? null : value;
    }

    [Description("A value of the annotation gitopskafka.io/approve that has expired, or that predates this attempt.")]
    public string? EndedApproval { get; init; }

    [Description("The ID of the change that last advanced the operation.")]
    public string? Change { get; init; }

    [Description("What the operation has changed, such as the previous and the new offsets.")]
    public IReadOnlyList<string>? Details { get; init; }

    /// <summary>It is text, so that the API server neither merges nor rounds its values.</summary>
    [Description("What a worker needs to continue the operation, as JSON.")]
    public string? State { get; init; }

    [Description("Whether the audit log may still lack the approval or the result.")]
    public bool Unpublished { get; init; }

    /// <param name="state">It must contain no secret.</param>
    public KafkaOperationStatus WithState<T>(T state) =>
        this with
        {
            State = JsonSerializer.Serialize(state, ResourceJson.Options),
        };

    /// <returns>Null if the operation has stored no state, or if that state has expired.</returns>
    public T? ReadState<T>()
        where T : class => State is null ? null : JsonSerializer.Deserialize<T>(State, ResourceJson.Options);
}
