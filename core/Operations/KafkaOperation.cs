using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using GitOpsKafka.Core.Approvals;

namespace GitOpsKafka.Core.Operations;

/// <summary>The record of one operation. Immutable. See decision 0079.</summary>
[Description("The record of a one-time or irreversible operation. Only workers create it.")]
public sealed record KafkaOperation
{
    /// <summary>The annotation with which a person cancels the operation. Its value is <c>true</c>.</summary>
    public const string CancelAnnotation = MetadataKeys.Prefix + "cancel";

    /// <summary>
    /// The field in which the webhook records the user who has canceled the operation. It is beside the spec and the
    /// status, which only workers write.
    /// </summary>
    public const string CanceledByField = "canceledBy";

    /// <summary>The label with <see cref="ResourceUid"/>.</summary>
    public const string ResourceUidLabel = MetadataKeys.Prefix + "resource-uid";

    [Required]
    public KafkaOperationSpec Spec { get; init; } = new();

    public KafkaOperationStatus Status { get; init; } = new();

    /// <summary>
    /// The revoked credentials of a user, as JSON. The field is beside the spec, which is
    /// immutable, and the status, which backup tools such as Velero do not restore.
    /// </summary>
    [JsonIgnore]
    public string? History { get; init; }

    /// <summary>The position among the records of the same request, each of which follows a finished one.</summary>
    [JsonIgnore]
    public int Sequence { get; init; } = 1;

    /// <inheritdoc cref="KafkaOperationSpec.Commit"/>
    [JsonIgnore]
    public string? Commit => Spec.Commit ?? Status.Commit;

    /// <summary>The object from which the record was read; null if it is not stored yet.</summary>
    [JsonIgnore]
    public KubeObject? Live { get; init; }

    /// <summary>
    /// The UID of the resource, so that a recreated one does not continue the operation; null if it may.
    /// </summary>
    [JsonIgnore]
    public string? ResourceUid { get; init; }

    [JsonIgnore]
    public ObjectKey Key => new OperationKey(Spec.Type, Spec.Server, Spec.Target, Spec.Request).Under(Parent, Sequence);

    [JsonIgnore]
    public ResourceKey Resource => ResourceKey.Parse(Spec.Resource);

    [JsonIgnore]
    public ResourceKey Parent => ResourceKey.Parse(Spec.Parent);

    public bool IsWaiting => Status.Phase == OperationPhase.Waiting;

    public bool IsRunning => Status.Phase == OperationPhase.Running;

    public bool IsFinished => !IsWaiting && !IsRunning;

    /// <summary>Whether no edit or return of the request starts another attempt.</summary>
    public bool IsFinal => IsFinished && Status.Phase is not (OperationPhase.Rejected or OperationPhase.Withdrawn);

    /// <inheritdoc cref="OperationType.IsCancelable"/>
    public bool IsCancelable => OperationType.Of(this)?.IsCancelable ?? true;

    public bool IsCancelRequested => Live?.Annotation(CancelAnnotation) == "true" && IsCancelable;

    /// <summary>Whether a person must still approve. A worker may not have stored a given approval yet.</summary>
    public bool NeedsApproval => MissingApproval is not null && !HasApproval;

    /// <summary>What an approval names: the request, with the start of the hash of its parameters.</summary>
    [JsonIgnore]
    public string ApprovalResult =>
        Approval.OfSetting(Spec.Type, Spec.Hash is { Length: > 6 } hash ? $"{Spec.Request}@{hash[..6]}" : Spec.Request);

    /// <summary>Whether the annotation approves this request. A worker checks its end before it stores it.</summary>
    [JsonIgnore]
    public bool HasApproval =>
        Live?.Annotation(MetadataKeys.Approve) is { } value
        && value != Status.EndedApproval
        && Approval.Parse(value)?.Covers(ApprovalResult) == true;

    /// <summary>Why the operation waits for a person, with the way out; null if it does not.</summary>
    public string? MissingApproval =>
        IsWaiting && Status is { ApprovalReason: { } reason, ApprovedBy: null }
            ? $"request {Spec.Request} needs an approval, because {reason}; remove the request, set the annotation "
                + $"{Approval.LineFor(ApprovalResult)}, or approve it: {ApproveCommand}"
            : null;

    /// <summary>It names the attempt, so that it cannot approve a request that was edited after it was shown.</summary>
    public string ApproveCommand =>
        $"gitopskafka operations approve {Key.Name} -n {Key.Namespace} --attempt {Status.Attempt}";

    /// <summary>
    /// What a person must revert, to follow that verb. A worker receives only the last of several edits of a manifest.
    /// </summary>
    [JsonIgnore]
    public string RequestInGit =>
        Commit is { } commit
            ? $"commit {commit}, or the earlier edit of {Resource} with the request if both were applied together"
            : $"the change of {Resource}";

    /// <summary>Returns whether the ID is known to be handled with other parameters, so these never run.</summary>
    public bool HasResultOfOtherThan(string hash) =>
        Status.Phase is OperationPhase.Succeeded or OperationPhase.Skipped && Spec.Hash.Length > 0 && Spec.Hash != hash;

    /// <returns>Null if the object is not a valid record, or if its name is not the one of its key.</returns>
    public static KafkaOperation? Read(KubeObject live)
    {
        var history = live.Json.Text("history") ?? live.At("spec")?.Text("history");
        try
        {
            if (
                live.At("spec")?.Deserialize<KafkaOperationSpec>(ResourceJson.Options) is not { } spec
                || ReadStatus() is not { } status
                || !IsResource(spec.Resource)
                || !IsResource(spec.Parent)
            )
                return null;

            var record = new KafkaOperation
            {
                Spec = spec,
                Status = status,
                History = history,
                Live = live,
                Sequence = OperationKey.SequenceOf(live.Key),
                ResourceUid = live.Label(ResourceUidLabel),
            };
            return record.Key == live.Key ? record : null;
        }
        catch (JsonException)
        {
            // The change that needs this record reports it, and starts nothing.
            return null;
        }

        // A history is complete without its status.
        KafkaOperationStatus? ReadStatus() =>
            live.At("status")?.Deserialize<KafkaOperationStatus>(ResourceJson.Options)
            ?? (history is null ? null : new KafkaOperationStatus { Phase = OperationPhase.Succeeded });

        static bool IsResource(string text) =>
            ResourceKey.TryParse(text, out var key) && ResourceKinds.Find(key.Kind) is not null;
    }

    /// <summary>Returns the object to apply. It has no owner, so that it outlives the resources.</summary>
    public KubeObject ToObject()
    {
        var json = Key.NewObject();
        if (ResourceUid is not null)
            json["metadata"]!["labels"] = new JsonObject { [ResourceUidLabel] = ResourceUid };
        // The API server compares the JSON, in which a stored spec may omit a field that has its default.
        json["spec"] = Live?.At("spec") is { } stored ? JsonObject.Create(stored) : WithoutEmptyStrings(Spec);
        json["status"] = WithoutEmptyStrings(Status);
        // An apply keeps an omitted field that another manager owns, such as the tool that has restored the record.
        if (Status.ApprovedBy is null && Live?.At("status")?.Text("approvedBy") is { Length: > 0 })
            json["status"]!["approvedBy"] = "";
        if (History is not null)
            json["history"] = History;
        return KubeObject.Of(Key.Type, json);
    }

    /// <summary>A stored record omits its empty strings, and its spec must stay equal in every write.</summary>
    private static JsonObject WithoutEmptyStrings<T>(T part)
    {
        var json = JsonSerializer.SerializeToNode(part, ResourceJson.Options)!.AsObject();
        var empty = json.Where(field => field.Value is JsonValue value && value.ToString().Length == 0).ToList();
        foreach (var field in empty)
            json.Remove(field.Key);
        return json;
    }

    /// <summary>Returns the event of the result or, before that, of the approval.</summary>
    public PlatformEvent ToEvent() =>
        new PlatformEvent.OperationDecided(
            Resource,
            $"{Key.Namespace}/{Key.Name}",
            Status.Attempt,
            Spec.Description,
            IsFinished ? $"{Status.Phase}" : "Approved",
            Status.Since,
            Status.Message,
            Commit,
            [.. Status.Details ?? []]
        );

    /// <summary>Returns who has approved or canceled a stored record.</summary>
    public string AuthorOf(string annotation) => Decisions.FindAuthor(Live!, annotation) ?? "an unknown client";
}
