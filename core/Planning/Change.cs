using System.Text.Json.Serialization;
using GitOpsKafka.Core.Approvals;

namespace GitOpsKafka.Core.Planning;

/// <summary>The work that brings one resource to its desired state. Immutable.</summary>
/// <param name="Id">
/// A hash of the commit, the key, the desired hash and the observed hash; 40 hex digits. The same situation always has
/// the same id, so a change that is published again after a crash is recognized.
/// </param>
/// <param name="Desired">The desired resource; null for a deletion.</param>
/// <param name="Manifest">The desired manifest as it was written or, for a deletion, the live resource.</param>
/// <param name="Deltas">
/// The differing fields of the resource. For drift, they include those of its generated objects.
/// </param>
/// <param name="Blocked">The reason why the change is not applied, or null.</param>
public sealed record Change(
    string Id,
    ResourceKey Key,
    ChangeOperation Operation,
    Cause Cause,
    DesiredResource? Desired,
    JsonElement Manifest,
    ImmutableArray<FieldDelta> Deltas,
    ImmutableArray<Effect> Effects,
    BlockReason? Blocked
)
{
    /// <summary>
    /// Whether the live resource matches the manifest and its status reports that a worker is applying the change.
    /// </summary>
    public bool IsInProgress { get; init; }

    /// <summary>Whether a change only seems to be in progress, because the resource has no status, as after a restore.</summary>
    public bool LacksStatus { get; init; }

    /// <summary>
    /// Whether the worker recognizes the work by <see cref="Id"/>, as for a rebalance. The id contains no commit, and
    /// the change is never published under the id of an earlier change.
    /// </summary>
    public bool HasFixedId { get; init; }

    /// <summary>Whether only the file of the manifest has changed. Such a change waits instead of being blocked.</summary>
    public bool IsOnlyMove { get; init; }

    /// <summary>Whether the change makes an upgrade or a migration final.</summary>
    public bool IsFinalization { get; init; }

    /// <summary>The approval that would end the block of the change; null if none would.</summary>
    public NeededApproval? NeededApproval { get; init; }

    /// <summary>The approval that the resource has; null if it has none that counts.</summary>
    public GrantedApproval? Approval { get; init; }

    /// <summary>The step that the status reports for work in progress; null if there is none.</summary>
    public string? Step { get; init; }

    /// <summary>The confirmation that the work in progress waits for; null if there is none.</summary>
    public ConfirmationRequest? Confirmation { get; init; }

    /// <summary>
    /// Whether the change is blocked and the status of the live resource does not report the reason yet.
    /// </summary>
    public bool IsBlockUnreported { get; init; }

    /// <summary>
    /// The retryable failure that the live resource reports; null if none. Set with work in progress.
    /// </summary>
    public FailedAttempt? Failure { get; init; }

    /// <summary>The result of <see cref="Dependencies.Of"/>. Set only in plans that include work in progress.</summary>
    public ResourceKey? Dependency { get; init; }

    /// <summary>What the rest of the change waits for; null if it is applied completely.</summary>
    public Hold? Hold { get; init; }

    /// <summary>For a deletion, whether the same source has also removed the parent of the resource.</summary>
    public bool IsParentRemoved { get; init; }

    /// <summary>For a deletion that needs a new deadline, the length of its delay; otherwise null.</summary>
    public TimeSpan? Delay { get; init; }

    /// <summary>For a delay that starts again, the value of <c>delete-at</c> that the plan has seen; otherwise null.</summary>
    public string? ReplacedDeadline { get; init; }

    /// <summary>Whether the change waits only for the end of a deletion delay, which is not a failure.</summary>
    public bool IsScheduled => DeletionDelays.IsCauseOf(Blocked?.Code);

    /// <summary>Whether the resource is not managed by Git.</summary>
    public bool IsUnmanaged => Desired?.IsUnmanaged ?? Cause is Cause.FromKubectl;

    /// <summary>The risks of all effects, as <see cref="Hazard.Combine"/> returns them.</summary>
    public IEnumerable<Hazard> Hazards => Hazard.Combine(Effects.SelectMany(effect => effect.Hazards));

    /// <summary>The most severe risk.</summary>
    public RiskClass Risk => Hazards.LastOrDefault()?.Risk ?? RiskClass.Safe;

    /// <summary>The settings that let Kafka delete records sooner; null if there are none.</summary>
    public string? DataLoss => Hazards.FirstOrDefault(hazard => hazard.Risk == RiskClass.DataLoss)?.Cause;

    /// <summary>The parent that the manifest names; null if its kind has none.</summary>
    internal ResourceKey? Parent => ResourceKinds.Get(Key.Kind).ParentOf(Key.Namespace, Manifest);

    /// <summary>Returns the change with this block, unless the block is null or the change already has one.</summary>
    internal Change BlockedBy(BlockReason? reason) =>
        Blocked is null && reason is not null ? this with { Blocked = reason } : this;
}

public enum ChangeOperation
{
    Create,
    Update,
    Delete,

    /// <summary>Reverts drift.</summary>
    Restore,
}

/// <summary>The reason why a change is not allowed. No part of a blocked change is applied.</summary>
/// <param name="Code">
/// One word in CamelCase, such as DeletionProtected, TooManyDeletes, EmptyRevision or Paused.
/// </param>
/// <param name="Explanation">One sentence that says what to do.</param>
public sealed record BlockReason(string Code, string Explanation)
{
    /// <summary>The facts of the explanation that a later plan needs. Absent for most reasons.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public BlockDetails? Details { get; init; }
}
