using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Core.Kinds.Users.Rotations;

/// <summary>
/// Replaces the credential of a user, and lasts until the previous one is revoked. The target is the user name, and the
/// ID is a value of <see cref="MetadataKeys.Rotate"/>. A grace period that no value has requested is a state.
/// </summary>
public sealed class RotationOperation : OperationType
{
    private RotationOperation()
        : base("credential-rotation") => IsRemembered = true;

    public static RotationOperation Instance { get; } = new();

    /// <summary>The state of a record whose credential has reached the Secret, so that only the revocation is left.</summary>
    public static object Issued { get; } = new Stage(IsIssued: true);

    public override string WayOut =>
        $"A rotation completes once it has started. Before that, remove the annotation {MetadataKeys.Rotate}.";

    /// <param name="live">Null if the resource does not exist yet.</param>
    public static OperationRequest RequestOf(KafkaUser user, KubeObject? live, string value, string? clusterId) =>
        new(Instance, user.Key, user.ClusterKey, user.UserName, value)
        {
            Description = $"rotate the credential of user {user.UserName}",
            Server = clusterId,
            ResourceUid = live?.Uid,
            Path = live is null ? null : FindManualAnnotation(live, MetadataKeys.Rotate),
        };

    /// <summary>Returns the value of the manifest, or else the live one, unless the status reports it.</summary>
    public static string? FindUnreported(KafkaUser user, KubeObject? live)
    {
        var value = user.Metadata.Annotations.GetValueOrDefault(MetadataKeys.Rotate)
            ?? live?.Annotation(MetadataKeys.Rotate);
        return value == live?.Status.Rotation ? null : value;
    }

    /// <summary>
    /// Returns the value for which a plan replaces the credential, or null. A plan cannot read the Secret, so the worker
    /// may find that the value is handled.
    /// </summary>
    public static string? FindPending(KafkaUser user, KubeObject? live, ObservedState observed)
    {
        if (FindUnreported(user, live) is { } value && !HasResult(value, user, observed))
            return value;
        return live is null ? null : FindInterrupted(live, observed)?.Spec.Request;
    }

    /// <summary>Returns a rotation that has started and must still issue its credential, or null.</summary>
    public static KafkaOperation? FindInterrupted(KubeObject live, ObservedState observed) =>
        Instance
            .UnfinishedOf(live, observed)
            .LastOrDefault(record => record is { IsRunning: true, Spec.Remembered: true } && !IsIssued(record, live));

    /// <summary>Returns whether only the revocation of the previous credential can be left of a rotation.</summary>
    public static bool IsIssued(KafkaOperation record, KubeObject live) =>
        record.Status.ReadState<Stage>() is { IsIssued: true } || record.Spec.Request == live.Status.Rotation;

    /// <summary>Searches the record that a worker has added as a view, or else the observed ones.</summary>
    /// <returns>False if the record was not observed. Only a worker can rely on its absence.</returns>
    internal static bool HasResult(string value, KafkaUser user, ObservedState observed)
    {
        var request = RequestOf(user, live: null, value, FindClusterId(user, observed));
        var record = observed.ViewsOf<KafkaOperation>().GetValueOrDefault(user.Key) ?? request.FindRecord(observed);
        return request.IsConcludedBy(record);
    }

    public override IEnumerable<OperationRequest> FindRequests(KubeObject resource, ObservedState observed)
    {
        if (LiveRelatedResources.Read(resource) is not KafkaUser { Spec.Authentication: not null } user)
            yield break;
        var clusterId = FindClusterId(user, observed);
        if (FindUnreported(user, resource) is { } value)
            yield return RequestOf(user, resource, value, clusterId);

        if (
            user.Status?.Credentials?.Previous is not null
            && !UnfinishedOf(resource, observed)
                .Any(record => record.Spec.Request.Length > 0 && IsIssued(record, resource))
        )
        {
            yield return RequestOf(user, resource, value: "", clusterId) with
            {
                HasStarted = true,
                State = Issued,
                AutomaticReason = "the credential was replaced, as after a change of a provided password",
            };
        }
    }

    public override OperationResult? Conclude(KafkaOperation record, KubeObject live, ObservedState observed)
    {
        if (IsIssued(record, live))
        {
            // A lost status does not show that the previous credential is revoked.
            var isRevoked = live.Status.UserName is not null && CredentialsStatus.Read(live)?.Previous is null;
            // The next rotation revokes that credential first, and starts its own grace period in the same change.
            var isFollowed = record.Spec.Remembered && live.Status.Rotation is { } last && last != record.Spec.Request;
            return isRevoked || isFollowed ? OperationResult.Succeeded : null;
        }

        var continues =
            record is { IsRunning: true, Spec.Remembered: true } && live.At("spec", "authentication") is not null;
        return continues ? null : base.Conclude(record, live, observed);
    }

    public override (string Reason, string Message)? ProgressOf(KafkaOperation record, KubeObject live)
    {
        if (CredentialsStatus.Read(live)?.Previous is not { Expired: not true, ValidUntil: { } end })
            return base.ProgressOf(record, live);
        var gracePeriod = $"the previous credential works until {DeletionDelays.Format(end)}";
        return ("Progressing", IsIssued(record, live) ? gracePeriod : $"it follows the last rotation; {gracePeriod}");
    }

    /// <returns>Null if the resource of the cluster was not observed, or has not reported an ID.</returns>
    private static string? FindClusterId(KafkaUser user, ObservedState observed) =>
        (observed.ReadIfObserved(user.ClusterKey) as IServerResource)?.Identity.ClusterId;

    private sealed record Stage(bool IsIssued);
}
