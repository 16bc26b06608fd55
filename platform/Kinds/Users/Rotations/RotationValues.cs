using System.Text.Json;
using GitOpsKafka.Platform.Identity;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Users.Rotations;

/// <summary>
/// Decides whether a value of <see cref="MetadataKeys.Rotate"/> requests a rotation. The status reports the last
/// handled value, and the <see cref="UserHistory"/> lists the earlier ones. Pure.
/// </summary>
public static class RotationValues
{
    /// <summary>Returns the value of the manifest, or else the live one, unless the status reports it.</summary>
    public static string? FindUnreported(KafkaUser user, KubeObject? live)
    {
        var value = user.Metadata.Annotations.GetValueOrDefault(MetadataKeys.Rotate)
            ?? live?.Annotation(MetadataKeys.Rotate);
        return value == live?.Status.Rotation ? null : value;
    }

    /// <summary>Returns the value from Git or from kubectl. Returns null if there is none or it was handled.</summary>
    internal static string? FindPending(KafkaUser user, KubeObject? live, ObservedState observed) =>
        FindUnreported(user, live) is { } value && !IsEarlier(value, user, observed) ? value : null;

    /// <summary>Searches the history that a worker has added as a view, or else the observed record.</summary>
    /// <returns>False if the history was not observed. Only a worker can rely on the absence of a value.</returns>
    internal static bool IsEarlier(string value, KafkaUser user, ObservedState observed)
    {
        var history = observed.ViewsOf<UserHistory>().GetValueOrDefault(user.Key) ?? FindHistory(user, observed);
        return history?.HasRotation(value) == true;
    }

    /// <returns>Null if the resource of the cluster was not observed, or has not reported an ID.</returns>
    internal static ObjectKey? FindHistoryKey(KafkaUser user, ObservedState observed)
    {
        if ((observed.ReadIfObserved(user.ClusterKey) as IServerResource)?.Identity.ClusterId is not { } clusterId)
            return null;
        var key = new OperationKey(
            UserOperations.History.Name,
            clusterId,
            user.UserName,
            UserOperations.HistoryRequest
        );
        return key.Under(user.ClusterKey);
    }

    private static UserHistory? FindHistory(KafkaUser user, ObservedState observed)
    {
        if (
            FindHistoryKey(user, observed) is not { } key
            || observed.FindIfObserved(key) is not { } live
            || KafkaOperation.Read(live)?.History is not { } json
        )
            return null;
        try
        {
            return JsonSerializer.Deserialize<UserHistory>(json, ResourceJson.Options);
        }
        catch (JsonException)
        {
            // The change of this user fails before it rotates. The other resources must still be planned.
            return null;
        }
    }
}
