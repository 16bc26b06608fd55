using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Users.Rotations;

/// <summary>
/// Replaces the credential of a user, and lasts until the previous one is revoked. The target is the user name, followed
/// by the value of the annotation if that has requested the rotation.
/// </summary>
public sealed class RotationOperation : OperationType
{
    private RotationOperation()
        : base("credential-rotation") { }

    public static RotationOperation Instance { get; } = new();

    public override string WayOut =>
        $"A rotation completes once it has started. Before that, remove the annotation {MetadataKeys.Rotate}.";

    /// <summary>Returns whether a request must replace the credential. A first credential is no rotation.</summary>
    /// <param name="request">The value of the annotation; null if there is none, or if it is an earlier one.</param>
    public static bool IsDue(KubeObject live, string? request) =>
        live.Status is { Secret: not null, UserName: not null }
        && live.At("spec", "authentication") is not null
        && request is not null
        && request != live.Status.Rotation;

    public override ObjectKey? FindInputRecord(KubeObject live, ObservedState observed) =>
        LiveRelatedResources.Read(live) is KafkaUser user ? RotationValues.FindHistoryKey(user, observed) : null;

    public override IEnumerable<DueOperation> FindDue(KubeObject live, ObservedState observed)
    {
        var description = $"rotate the credential of user {live.Status.UserName}";
        if (CredentialsStatus.Read(live)?.Previous is not null && FindIssued(live, observed) is { } issued)
        {
            // The reason counts only for a new record, which no request has opened.
            yield return new DueOperation(issued, description)
            {
                HasStarted = true,
                State = new Stage(IsIssued: true),
                AutomaticReason = "the credential was replaced, as after a change of a provided password",
            };
        }

        var request = LiveRelatedResources.Read(live) is KafkaUser user
            ? RotationValues.FindPending(user, live, observed)
            : null;
        if (IsDue(live, request))
        {
            yield return new DueOperation(TargetOf(live, request), description)
            {
                RequestPath = FindManualAnnotation(live, MetadataKeys.Rotate),
            };
        }
    }

    public override OperationResult Conclude(KafkaOperation record, KubeObject live, ObservedState observed)
    {
        if (IsIssued(record) || record.Spec.Target == TargetOf(live, live.Status.Rotation))
            return OperationResult.Succeeded;
        return record.IsWaiting
            ? OperationResult.Withdrawn("its request was removed or replaced")
            : new(OperationPhase.Unconfirmed, "its request was removed or replaced after its start");
    }

    public override (string Reason, string Message)? ProgressOf(KafkaOperation record, KubeObject live)
    {
        if (CredentialsStatus.Read(live)?.Previous is not { Expired: not true, ValidUntil: { } end })
            return base.ProgressOf(record, live);
        var gracePeriod = $"the previous credential works until {DeletionDelays.Format(end)}";
        return ("Progressing", IsIssued(record) ? gracePeriod : $"it follows the last rotation; {gracePeriod}");
    }

    private static bool IsIssued(KafkaOperation record) => record.Status.ReadState<Stage>() is { IsIssued: true };

    private static string TargetOf(KubeObject live, string? request) =>
        request is null ? $"{live.Status.UserName}" : $"{live.Status.UserName}:{request}";

    /// <summary>Returns the target of the rotation that is in its grace period.</summary>
    /// <returns>Null if the status shows that period before it shows the request as handled.</returns>
    private string? FindIssued(KubeObject live, ObservedState observed)
    {
        // A record is still waiting if its start could not be stored.
        var unfinished = RecordsOf(live, observed).Where(record => !record.IsFinished).ToList();
        var targets = unfinished.ConvertAll(record => record.Spec.Target);
        var (requested, unrequested) = (TargetOf(live, live.Status.Rotation), TargetOf(live, request: null));
        if (targets.Contains(requested))
            return requested;

        // The status loses the request if the Secret is deleted.
        if (live.Status.Secret is null)
            return unfinished.Find(IsIssued)?.Spec.Target;
        return targets.Count == 0 || targets.Contains(unrequested) ? unrequested : null;
    }

    private sealed record Stage(bool IsIssued);
}
