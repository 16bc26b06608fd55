using System.Text.Json.Serialization;
using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Balancing.Moves;

namespace GitOpsKafka.Core.Events;

/// <summary>The data of one event in the audit log, without its envelope. A closed hierarchy. Immutable.</summary>
public closed record PlatformEvent
{
    /// <summary>The CloudEvents type, such as <c>io.gitopskafka.change.requested.v1</c>.</summary>
    public virtual string EventType => EventTypes.NameOf(GetType());

    /// <summary>The resource that the event is about. It is the record key and the CloudEvents subject.</summary>
    public abstract ResourceKey About { get; }

    /// <summary>
    /// The CloudEvents id. The same occurrence always has the same id, even if it is published again after a crash.
    /// </summary>
    public abstract string EventId { get; }

    private static string IdOfWrite(ResourceKey resource, string description, DateTimeOffset startedAt) =>
        Planner.Hash([resource.ToString(), description, $"{startedAt:O}"]);

    /// <summary>A commit was read and is valid.</summary>
    /// <param name="Resources">The number of resources in the commit.</param>
    /// <param name="Warnings">The messages of the rules that only warn.</param>
    public sealed record RevisionObserved(Commit Commit, int Resources, ImmutableArray<string> Warnings) : PlatformEvent
    {
        /// <summary>If the history was rewritten, the last active commit, which this one does not contain.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Replaces { get; init; }

        /// <summary>Number of further warnings that are not listed. Absent from the JSON when 0.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public int OmittedWarnings { get; init; }

        /// <summary>
        /// The resources that the source has yet to create. The blocked creation of any other resource has ended.
        /// Absent if there are more than 100.
        /// </summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<string>? Creations { get; init; }

        public override ResourceKey About => Commit.Source;

        public override string EventId =>
            $"{Commit.SourceLabel}/{Commit.Sha}/observed" + (Replaces is null ? "" : $"/{Replaces}");
    }

    /// <summary>A commit is invalid. The previous valid revision stays active.</summary>
    /// <param name="Errors">The first 200 errors, each with its file, line and column.</param>
    public sealed record RevisionRejected(Commit Commit, ImmutableArray<string> Errors) : PlatformEvent
    {
        /// <summary>Number of further errors that are not listed. Absent from the JSON when 0.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public int OmittedErrors { get; init; }

        public override ResourceKey About => Commit.Source;

        public override string EventId => $"{Commit.SourceLabel}/{Commit.Sha}/rejected";
    }

    /// <summary>A resource must change. This event is published before the first write.</summary>
    /// <param name="Manifest">The desired manifest or, for a deletion, the last known manifest.</param>
    public sealed record ChangeRequested(
        string ChangeId,
        string PlanId,
        ChangeOperation Operation,
        ResourceKey Resource,
        CauseData Cause,
        ImmutableArray<FieldDelta> Deltas,
        ImmutableArray<EffectData> Effects,
        JsonElement Manifest
    ) : ResourceEvent
    {
        /// <summary>The term of the reconciler that published the event. Absent without leader election.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public LeaderTerm? Leader { get; init; }

        /// <summary>
        /// The restore that the resource waits for. The worker then applies only the Kubernetes resource. Absent if
        /// the change is applied completely.
        /// </summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Hold? Hold { get; init; }

        /// <summary>How often the reconciler has requested this change before. Absent from the JSON when 0.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public int EarlierRequests { get; init; }

        /// <summary>
        /// Whether the newest commit of the source was unread or rejected, so that the request comes from the last
        /// valid commit. Absent from the JSON when false.
        /// </summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsHeadUnknown { get; init; }

        /// <summary>
        /// Whether the reconciler has seen the manifest's one-time request arrive. Absent from the JSON when false.
        /// </summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool HasNewRequest { get; init; }

        /// <summary>The restarts of the whole change, including earlier attempts. Absent if it needs none.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public int Restarts { get; init; }

        /// <summary>Whether only the file of the manifest has changed. Absent from the JSON when false.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsOnlyMove { get; init; }

        /// <summary>The approval of the change, and who gave it. Absent if it has none.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public GrantedApproval? Approval { get; init; }

        /// <summary>
        /// For a deletion, whether its cluster was removed from Git too. Absent from the JSON when false.
        /// </summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsParentRemoved { get; init; }

        /// <summary>
        /// The file of the manifest, if its repository is on a Git host. Absent from the JSON when null.
        /// </summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? File { get; init; }

        /// <summary>
        /// The warnings of the rules for an update from Git, as <c>plan</c> and the webhook report them. Absent if
        /// there are none.
        /// </summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<string>? Warnings { get; init; }

        /// <summary>The reasons for which the webhook denies an update from Git. Absent if there are none.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<string>? Denials { get; init; }

        /// <summary>The time in the envelope, which the consumer sets. Null if it is unknown.</summary>
        [JsonIgnore]
        public DateTimeOffset? PublishedAt { get; init; }

        public override string EventId =>
            EarlierRequests == 0 ? $"{ChangeId}/requested" : $"{ChangeId}/requested/{EarlierRequests + 1}";
    }

    /// <summary>A change is needed but not allowed.</summary>
    public sealed record ChangeBlocked(
        string ChangeId,
        ChangeOperation Operation,
        ResourceKey Resource,
        CauseData Cause,
        BlockReason Reason,
        ImmutableArray<EffectData> Effects
    ) : ResourceEvent
    {
        /// <summary>The length of a deletion delay that starts with this event. Absent for other blocks.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public long? DelaySeconds { get; init; }

        /// <summary>The deadline of a deletion delay that starts again with this event. Absent for other blocks.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? ReplacedDeadline { get; init; }

        /// <summary>The approval that would end the block. Absent if none would.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public NeededApproval? NeededApproval { get; init; }

        /// <summary>The approval of a change that waits for something else. Absent if it has none.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public GrantedApproval? Approval { get; init; }

        /// <summary>True for a deletion that leaves the object to another resource. Absent for other changes.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public bool? IsHandover { get; init; }

        /// <summary>The term of the reconciler that published the event. Absent without leader election.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public LeaderTerm? Leader { get; init; }

        /// <summary>
        /// The warnings of the rules for an update from Git, as <c>plan</c> and the webhook report them. Absent if
        /// there are none.
        /// </summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<string>? Warnings { get; init; }

        /// <summary>The reasons for which the webhook denies an update from Git. Absent if there are none.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<string>? Denials { get; init; }

        /// <summary>
        /// Includes a hash of the reason, so that the same change is published again if its reason changes.
        /// </summary>
        public override string EventId => $"{ChangeId}/blocked/{Planner.Hash([Reason.Code, Reason.Explanation])[..8]}";
    }

    /// <summary>
    /// The resource no longer has a blocked change, because the change was reverted or is now allowed.
    /// </summary>
    /// <param name="Reason">The reason why the change was blocked, as one word.</param>
    /// <param name="Since">When the status first reported the block, or when a creation was blocked.</param>
    public sealed record ChangeUnblocked(ResourceKey Resource, string Reason, DateTimeOffset Since) : ResourceEvent
    {
        /// <summary>The commit that has restored the manifest of a waiting deletion. Absent for other blocks.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Commit? RestoredBy { get; init; }

        /// <summary>The approval that has ended the block. Absent if none has.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public GrantedApproval? Approval { get; init; }

        /// <summary>The term of the reconciler that published the event. Absent without leader election.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public LeaderTerm? Leader { get; init; }

        public override string EventId => $"{Resource}/{Since:yyyyMMddTHHmmssZ}/unblocked";
    }

    /// <summary>
    /// A fetch has found that the newest commit still has a change that cannot be undone. The event replaces
    /// <c>status.confirmedUpdates</c> for a source that has no status.
    /// </summary>
    /// <param name="Token">Identifies the manifest and the time of the request for confirmation.</param>
    public sealed record ChangeConfirmed(ResourceKey Resource, string Token) : ResourceEvent
    {
        public override string EventId => $"{Resource}/{Token}/confirmed";
    }

    /// <summary>
    /// A resource or a source was suspended. The reconciler publishes the event again when it restarts during the
    /// suspension.
    /// </summary>
    /// <param name="Managers">The field managers that suspended it, sorted. Empty if a commit did.</param>
    /// <param name="Since">The time at which the suspension began.</param>
    public sealed record ReconciliationSuspended(
        ResourceKey Resource,
        ImmutableArray<string> Managers,
        DateTimeOffset Since
    ) : ResourceEvent
    {
        public override string EventId => $"{Resource}/{Since:yyyyMMddTHHmmssZ}/suspended";
    }

    /// <summary>A resource or a source is no longer suspended.</summary>
    /// <param name="Since">The time at which the suspension began.</param>
    public sealed record ReconciliationResumed(ResourceKey Resource, DateTimeOffset Since) : ResourceEvent
    {
        public override string EventId => $"{Resource}/{Since:yyyyMMddTHHmmssZ}/resumed";
    }

    /// <summary>A worker started the change.</summary>
    public sealed record ChangeStarted(string ChangeId, ResourceKey Resource, string Worker, int Attempt)
        : ResourceEvent
    {
        public override string EventId => $"{ChangeId}/started/{Attempt}";
    }

    /// <summary>
    /// A worker completed one step of the change, such as <c>restarted orders-brokers-1 (2 of 3)</c>.
    /// </summary>
    /// <param name="Done">The number of completed steps.</param>
    /// <param name="Total">The total number of steps, as far as it is known.</param>
    public sealed record ChangeProgressed(string ChangeId, ResourceKey Resource, string Step, int Done, int Total)
        : ResourceEvent
    {
        /// <summary>
        /// The partition moves that Kafka started in this step. Null if nothing moves, and in events from older
        /// releases.
        /// </summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<PartitionMove>? Moves { get; init; }

        /// <summary>
        /// The copy progress, which is published every few seconds while replicas are copied. Null in all other events.
        /// </summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public CopyProgressData? Copying { get; init; }

        /// <summary>The pause that began or ended. Null in all other events.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public PauseData? Pause { get; init; }

        /// <summary>The pod that this step of a rolling restart deletes. Null in all other events.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? RestartedPod { get; init; }

        /// <summary>
        /// Includes the first move, because a restart or another batch can have the same step count. A partition is in
        /// only one batch at a time.
        /// </summary>
        public override string EventId =>
            (Moves, Copying) switch
            {
                ({ Length: > 0 } moves, _) =>
                    $"{ChangeId}/progressed/{Done}/{moves[0].Topic}-{moves[0].Partition}:{string.Join(',', moves[0].To)}",
                (_, { } copying) => $"{ChangeId}/progressed/{Done}/{copying.BytesLeft}",
                _ when Pause is { } pause =>
                    $"{ChangeId}/{(pause.Until is null ? "paused" : "resumed")}/{pause.Since.ToUnixTimeMilliseconds()}",
                // Several steps can have the same count, such as a restart and the start of the next phase.
                _ => $"{ChangeId}/progressed/{Done}/{Planner.Hash([Step])[..8]}",
            };

        /// <summary>
        /// Returns text such as <c>restart orders-brokers-1 (2 of 3)</c>, followed by the copy progress if there is
        /// any.
        /// </summary>
        public string Describe() => $"{Step} ({Done} of {Total}){(Copying is null ? "" : $": {Copying}")}";
    }

    /// <summary>The live state now matches the change.</summary>
    /// <param name="Effects">The effects that this run applied, one line each.</param>
    /// <param name="IsResumed">Whether an earlier, interrupted run had applied some or all of the change.</param>
    public sealed record ChangeApplied(
        string ChangeId,
        ResourceKey Resource,
        ImmutableArray<string> Effects,
        long DurationMs,
        bool IsResumed
    ) : ResourceEvent
    {
        /// <summary>What the canary measured during the change. Absent if it completed no probe in that time.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ClientImpactData? Clients { get; init; }

        public override string EventId => $"{ChangeId}/applied";
    }

    /// <summary>An attempt to apply the change failed.</summary>
    /// <param name="Reason">One word in CamelCase.</param>
    /// <param name="Message">One sentence that says what to do. It contains no secrets.</param>
    /// <param name="IsRetried">False if the failure needs manual action or a new commit.</param>
    public sealed record ChangeFailed(
        string ChangeId,
        ResourceKey Resource,
        string Reason,
        string Message,
        bool IsRetried,
        int Attempt
    ) : ResourceEvent
    {
        /// <summary>The effects that this run had applied, one line each. Absent if there are none.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<string>? Effects { get; init; }

        /// <summary>What the canary measured during the change. Absent if it completed no probe in that time.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ClientImpactData? Clients { get; init; }

        public override string EventId => $"{ChangeId}/failed/{Attempt}";
    }

    /// <summary>A newer change of the same resource replaced this change, or its request was withdrawn.</summary>
    /// <param name="By">The sequence number of the newer commit.</param>
    public sealed record ChangeSuperseded(string ChangeId, ResourceKey Resource, long By) : ResourceEvent
    {
        /// <summary>The effects that this run had applied, one line each. Absent if there are none.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<string>? Effects { get; init; }

        /// <summary>What the canary measured during the change. Absent if it completed no probe in that time.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ClientImpactData? Clients { get; init; }

        /// <summary>
        /// The term of the request, if it was discarded because its reconciler is no longer the leader. The new leader
        /// requests the change again if it is still needed. Absent otherwise.
        /// </summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public LeaderTerm? FormerLeader { get; init; }

        /// <summary>True if a rebalance or a replacement was canceled before it was complete. Absent otherwise.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public bool? IsCanceled { get; init; }

        public override string EventId => $"{ChangeId}/superseded";
    }

    /// <summary>The live state already matched the change.</summary>
    public sealed record ChangeUnchanged(string ChangeId, ResourceKey Resource) : ResourceEvent
    {
        public override string EventId => $"{ChangeId}/unchanged";
    }

    /// <summary>The live state differs from what was applied, and no commit caused the difference.</summary>
    /// <param name="Commit">The active commit. Null for Secrets and undeclared changes, which no commit has.</param>
    /// <param name="Managers">The field managers that own the fields, sorted.</param>
    public sealed record DriftDetected(
        string ChangeId,
        ResourceKey Resource,
        Commit? Commit,
        ImmutableArray<string> Managers,
        ImmutableArray<FieldDelta> Deltas
    ) : ResourceEvent
    {
        /// <summary>
        /// Whether something changed on an external server that no resource declares. No change follows, and each delta
        /// leads from the previous value to the current one. Absent from the JSON when false.
        /// </summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsUndeclared { get; init; }

        public override string EventId => $"{ChangeId}/drift";
    }

    /// <summary>
    /// The event topic of the managed event cluster was recreated, so the audit log has lost its earlier events. Each
    /// process that had published to the previous topic reports this once.
    /// </summary>
    /// <param name="PreviousTopicId">The id that Kafka had generated for the previous topic.</param>
    /// <param name="TopicId">The id of the topic that replaced it.</param>
    public sealed record TopicRecreated(ResourceKey Resource, string PreviousTopicId, string TopicId) : ResourceEvent
    {
        public override string EventId => $"{PreviousTopicId}/{TopicId}/recreated";
    }

    /// <summary>
    /// A worker is about to send a write to Kafka, Kafka Connect or Kubernetes that belongs to no change, such as the
    /// restart of a failed connector.
    /// </summary>
    /// <param name="Operation">A fixed name for the request, such as <c>add-voter</c>.</param>
    /// <param name="Description">The write as one line. It contains no configuration values.</param>
    /// <param name="StartedAt">The time of the first attempt.</param>
    public sealed record WriteStarted(
        ResourceKey Resource,
        string Operation,
        string Description,
        string Worker,
        DateTimeOffset StartedAt
    ) : ResourceEvent
    {
        public override string EventId => $"{IdOfWrite(Resource, Description, StartedAt)}/started";
    }

    /// <summary>
    /// A write that belongs to no change has a result. If the write is repeated after a failure, only a different
    /// result is published.
    /// </summary>
    /// <param name="Operation">A fixed name for the request, such as <c>add-voter</c>.</param>
    /// <param name="Description">The write as one line. It contains no configuration values.</param>
    /// <param name="StartedAt">The time of the first attempt.</param>
    /// <param name="Result">The response. The server's message is omitted, because it can quote a secret.</param>
    public sealed record WriteFinished(
        ResourceKey Resource,
        string Operation,
        string Description,
        DateTimeOffset StartedAt,
        WriteResult Result
    ) : ResourceEvent
    {
        public override string EventId => $"{IdOfWrite(Resource, Description, StartedAt)}/finished/{Result}";
    }

    /// <summary>An attempt of an operation, such as an offset reset, was approved or has its result.</summary>
    /// <param name="Operation">The namespace and the name of the KafkaOperation.</param>
    /// <param name="Attempt">Increases when the request is edited or returns.</param>
    /// <param name="Description">What the operation does.</param>
    /// <param name="Decision">
    /// <c>Approved</c>, or one of the results <c>Succeeded</c>, <c>Unconfirmed</c>, <c>Rejected</c>, <c>Expired</c>,
    /// <c>Canceled</c> and <c>Withdrawn</c>.
    /// </param>
    /// <param name="DecidedAt">The time at which the decision was stored.</param>
    /// <param name="Message">The explanation, if the decision needs one.</param>
    /// <param name="Sha">The commit that requested the operation, if it is known.</param>
    /// <param name="Details">What the operation has changed or, if it is unconfirmed, may have changed.</param>
    public sealed record OperationDecided(
        ResourceKey Resource,
        string Operation,
        int Attempt,
        string Description,
        string Decision,
        DateTimeOffset DecidedAt,
        string? Message,
        string? Sha,
        ImmutableArray<string> Details
    ) : ResourceEvent
    {
        public override string EventId => $"{IdOfWrite(Resource, Operation, DecidedAt)}/{Attempt}/{Decision}";
    }

    /// <summary>A node of a cluster has another disk than before, so it has lost the data of that disk.</summary>
    /// <param name="Pod">The pod of the node.</param>
    /// <param name="Pvc">The PVC that was replaced. Null if the node reports another metadata directory.</param>
    /// <param name="PreviousId">The UID of the previous PVC, or the id of the previous directory.</param>
    /// <param name="Id">The UID of the current PVC, or the id of the current directory.</param>
    public sealed record DiskLost(ResourceKey Resource, string Pod, string? Pvc, string PreviousId, string Id)
        : ResourceEvent
    {
        public override string EventId => $"{PreviousId}/{Id}/lost";
    }

    /// <summary>A mirror has not copied a range of its source, or may not have copied it.</summary>
    /// <param name="Topic">The name of the topic in the source.</param>
    /// <param name="Partition">The number of the partition.</param>
    /// <param name="FirstOffset">The first offset of the range.</param>
    /// <param name="LastOffset">The last offset of the range.</param>
    /// <param name="Reason">
    /// <c>Skipped</c> if the range was not copied. With <c>Unverified</c>, <c>TopicRecreated</c>, <c>TopicDeleted</c>,
    /// <c>LogTruncated</c> or <c>RetentionTooShort</c>, the target may have its records.
    /// </param>
    /// <param name="DetectedAt">The time at which a worker detected the gap.</param>
    public sealed record GapDetected(
        ResourceKey Resource,
        string Topic,
        int Partition,
        long FirstOffset,
        long LastOffset,
        string Reason,
        DateTimeOffset DetectedAt
    ) : ResourceEvent
    {
        public override string EventId =>
            Planner.Hash([$"{Resource}", $"{Topic}/{Partition}/{FirstOffset}/{LastOffset}", Reason, $"{DetectedAt:O}"])
            + "/gap";
    }

    /// <summary>A user accepted a gap of a mirror.</summary>
    /// <param name="Topic">The name of the topic in the source.</param>
    /// <param name="Partition">The number of the partition.</param>
    /// <param name="FirstOffset">The first offset of the range.</param>
    /// <param name="LastOffset">The last offset of the range.</param>
    /// <param name="GapsId">The result that the approval has named.</param>
    public sealed record GapAccepted(
        ResourceKey Resource,
        string Topic,
        int Partition,
        long FirstOffset,
        long LastOffset,
        string GapsId
    ) : ResourceEvent
    {
        public override string EventId =>
            Planner.Hash([$"{Resource}", $"{Topic}/{Partition}/{FirstOffset}/{LastOffset}", GapsId]) + "/accepted";
    }

    /// <summary>A backup stored a complete checkpoint, to which a restore can return.</summary>
    /// <param name="Checkpoint">The sequence number of the checkpoint in its storage location.</param>
    /// <param name="Time">The checkpoint covers the records that were committed before this time.</param>
    /// <param name="Hash">The SHA-256 hash of the stored checkpoint, in hexadecimal.</param>
    /// <param name="Commit">The SHA of the commit that was active at that time. Null if it is unknown.</param>
    public sealed record CheckpointStored(
        ResourceKey Resource,
        long Checkpoint,
        DateTimeOffset Time,
        string Hash,
        string? Commit
    ) : ResourceEvent
    {
        public override string EventId => $"{Hash}/checkpoint";
    }

    /// <summary>A backup ended a drill, which is a trial restore into scratch topics.</summary>
    /// <param name="FinishedAt">The time at which the drill ended.</param>
    /// <param name="Checkpoint">The sequence number of the restored checkpoint. Null if none was selected.</param>
    /// <param name="Records">The number of restored records.</param>
    /// <param name="DurationMs">The measured recovery time, including the verification.</param>
    /// <param name="Reason">Why the drill failed, as one word in CamelCase. Null if it succeeded.</param>
    /// <param name="Message">What is wrong, and the remedy. Null if the drill succeeded.</param>
    public sealed record DrillFinished(
        ResourceKey Resource,
        DateTimeOffset FinishedAt,
        long? Checkpoint,
        long Records,
        long DurationMs,
        string? Reason,
        string? Message
    ) : ResourceEvent
    {
        public override string EventId => $"{Resource}/{FinishedAt:yyyyMMddTHHmmssZ}/drill";
    }

    /// <summary>A restore selected its checkpoint and topics.</summary>
    /// <param name="Uid">The UID of the resource.</param>
    /// <param name="Checkpoint">The sequence number of the newest checkpoint that the restore reads.</param>
    /// <param name="Hash">The SHA-256 hash of that checkpoint, in hexadecimal.</param>
    /// <param name="Topics">The number of topics to restore.</param>
    /// <param name="Records">The number of records to restore.</param>
    public sealed record RestoreStarted(
        ResourceKey Resource,
        string Uid,
        long Checkpoint,
        string Hash,
        int Topics,
        long Records
    ) : ResourceEvent
    {
        public override string EventId => $"{Uid}/restore/started";
    }

    /// <summary>A restore completed, failed or was canceled.</summary>
    /// <param name="Uid">The UID of the resource.</param>
    /// <param name="Topics">The number of selected topics.</param>
    /// <param name="Records">The number of restored records.</param>
    /// <param name="Groups">The number of consumer groups whose offsets were set.</param>
    /// <param name="DurationMs">The time from the start of the restore to its end; 0 if it is unknown.</param>
    /// <param name="WasAlreadyCompleted">
    /// Whether an earlier resource with the same name and spec had completed the restore, so that nothing was written.
    /// </param>
    /// <param name="Reason">Why the restore failed or lacks records, as one word in CamelCase. Otherwise null.</param>
    /// <param name="Message">What is wrong, and the remedy. Null if the restore succeeded.</param>
    public sealed record RestoreFinished(
        ResourceKey Resource,
        string Uid,
        int Topics,
        long Records,
        int Groups,
        long DurationMs,
        bool WasAlreadyCompleted,
        string? Reason,
        string? Message
    ) : ResourceEvent
    {
        public override string EventId => $"{Uid}/restore/{Reason ?? "completed"}";
    }

    /// <summary>
    /// The webhook responded to an admission review. <see cref="IsAllowed"/> determines the event type.
    /// </summary>
    public sealed record AdmissionReviewed(
        string ReviewUid,
        bool IsAllowed,
        ResourceKey Resource,
        string Operation,
        string User,
        ImmutableArray<string> Groups,
        bool IsDryRun,
        ImmutableArray<string> RuleIds
    ) : ResourceEvent
    {
        public const string AllowedTypeName = "io.gitopskafka.admission.allowed.v1";

        public const string DeniedTypeName = "io.gitopskafka.admission.denied.v1";

        public override string EventType => IsAllowed ? AllowedTypeName : DeniedTypeName;

        public override string EventId => $"{ReviewUid}/judged";
    }
}

/// <summary>An event that is about the resource in its field <c>resource</c>. Immutable.</summary>
public closed record ResourceEvent : PlatformEvent
{
    public abstract ResourceKey Resource { get; init; }

    public sealed override ResourceKey About => Resource;
}
