namespace GitOpsKafka.Core.Operations;

/// <summary>
/// What a field, an annotation or the state of a resource requests. It only creates a record, from which the operation
/// then runs. Immutable.
/// </summary>
/// <param name="Parent">The resource of the server.</param>
/// <param name="Target">The name of the affected object in that server.</param>
/// <param name="Id">
/// The value that identifies the request, which runs once. It is empty for a state, such as an upgrade that is not
/// final, which gets another record whenever it returns.
/// </param>
public sealed record OperationRequest(
    OperationType Type,
    ResourceKey Resource,
    ResourceKey Parent,
    string Target,
    string Id
)
{
    public const string ResetIdReused = nameof(ResetIdReused);

    /// <summary>One line for people. It must contain no secret.</summary>
    public required string Description { get; init; }

    /// <summary>The value of <see cref="OperationKey.Server"/>. While it is unknown, no record can be found or created.</summary>
    public required string? Server { get; init; }

    /// <summary>An instance of <see cref="OperationType.ParametersType"/>. It must contain no secret.</summary>
    public object? Parameters { get; init; }

    /// <summary>The hash of the parameters. A new value is an edit of the request.</summary>
    public string Hash
    {
        get => field ?? (Parameters is null ? "" : HashOf(Parameters));
        init;
    }

    /// <inheritdoc cref="KafkaOperation.ResourceUid"/>
    public string? ResourceUid { get; init; }

    /// <summary>Why a person must approve the operation, as a phrase that follows "because"; otherwise null.</summary>
    public string? ApprovalReason { get; init; }

    /// <summary>The result with which a new record is created, because the request has run or must never run.</summary>
    public KafkaOperationStatus? KnownResult { get; init; }

    /// <summary>The path of the field whose managers have made the request; null if the manifest has.</summary>
    public string? Path { get; init; }

    /// <summary>The object that has <see cref="Path"/>, such as a pod; null if the resource has it.</summary>
    public KubeObject? Holder { get; init; }

    /// <summary>Why the worker has made the request; null if it has not.</summary>
    public string? AutomaticReason { get; init; }

    /// <summary>Whether the live objects show that the operation is running. Otherwise its step marks the start.</summary>
    public bool HasStarted { get; init; }

    /// <summary>The value for <see cref="KafkaOperationStatus.State"/>; null to keep the stored one.</summary>
    public object? State { get; init; }

    public static BlockReason DescribeReuse(string id) =>
        new(ResetIdReused, $"reset {id} already has a result for another target; give it a new id, or revert the edit");

    public static string HashOf<T>(T parameters) =>
        CanonicalJson.Hash(JsonSerializer.SerializeToElement(parameters, ResourceJson.Options))[..16];

    /// <exception cref="InvalidOperationException">The server is unknown.</exception>
    public ObjectKey RecordKey(int sequence = 1) =>
        new OperationKey(
            Type.Name,
            Server ?? throw new InvalidOperationException($"{Parent} is unknown"),
            Target,
            Id
        ).Under(Parent, sequence);

    /// <summary>Returns the object of the latest observed record, which may be invalid.</summary>
    public KubeObject? FindRecordObject(ObservedState observed) =>
        Server is null ? null : OperationIndex.FindLatest(RecordKey(), observed);

    /// <returns>The latest record; null if it is invalid or was not observed. Only a worker can rely on its absence.</returns>
    public KafkaOperation? FindRecord(ObservedState observed) =>
        FindRecordObject(observed) is { } live ? KafkaOperation.Read(live) : null;

    /// <summary>Returns whether a record belongs to this request, possibly from before an edit.</summary>
    public bool Identifies(KafkaOperation record) =>
        record.Spec.Type == Type.Name
        && record.Spec.Target == Target
        && record.Spec.Request == Id
        && (Server is null || record.Spec.Server == Server);

    /// <summary>The rule for a repeated value: returns whether the request has a result, so that it never runs again.</summary>
    public bool IsConcludedBy(KafkaOperation? record) =>
        Id.Length > 0
        && record is not null
        && (record.IsFinal || (record.Status.Phase == OperationPhase.Rejected && record.Spec.Hash == Hash));

    /// <summary>Returns whether neither an observed record nor the known result concludes the request.</summary>
    public bool IsPending(ObservedState observed) =>
        FindRecord(observed) is { } record
            ? !IsConcludedBy(record)
            : KnownResult?.Phase is null or OperationPhase.Running;

    /// <summary>Returns whether the spec of a record no longer says what is requested.</summary>
    public bool DiffersFrom(KafkaOperation record) =>
        record.Spec.Hash != Hash
        || (Parameters is not null && record.Spec.Parameters is null)
        || record.Resource != Resource
        || record.Parent != Parent
        || Type.DiffersBesideHash(this, record);

    /// <summary>Returns the spec of a new record.</summary>
    /// <exception cref="InvalidOperationException">The server is unknown.</exception>
    public KafkaOperationSpec ToSpec(RequestOrigin origin) =>
        new()
        {
            Type = Type.Name,
            Server = Server ?? throw new InvalidOperationException($"{Parent} is unknown"),
            Target = Target,
            Request = Id,
            Description = Description,
            Parameters = Parameters is null
                ? null
                : JsonSerializer.SerializeToElement(
                    new Dictionary<string, object> { [Type.ParametersField] = Parameters },
                    ResourceJson.Options
                ),
            Hash = Hash,
            Resource = $"{Resource}",
            Parent = $"{Parent}",
            Cause = origin.Cause,
            Commit = origin.Commit,
            RequestedBy = origin.RequestedBy,
            RequestedAt = origin.RequestedAt,
            Feature = origin.Feature,
            Remembered = Type.IsRemembered && Id.Length > 0 && origin.Feature is null,
        };
}
