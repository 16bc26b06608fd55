using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Connect.Rendering;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Kinds.Connect;

/// <summary>Plans one Kafka Connect cluster: the KafkaConnect resource and its generated objects.</summary>
internal static class ConnectPlanning
{
    public static Change? Plan(ResourceDifference difference, KafkaConnect connect, ObservedState observed)
    {
        var (blocked, objects) = (
            CheckListener(connect, observed),
            FindOutdated(connect, difference.Live?.Uid ?? "", observed)
        );
        var isEdited =
            difference.Previous is { } old
            && ResourceJson.TryRead<KafkaConnect>(old.Json) is { } previous
            && !Logging.LevelsOf(previous.Spec.Logging).SequenceEqual(Logging.LevelsOf(connect.Spec.Logging));
        var pods = LogLevelsOf(connect, observed).Where(pod => isEdited || pod.IsDue).ToList();
        if (!difference.MustApply && objects.IsEmpty && pods.Count == 0 && blocked is null && !difference.WasRejected)
            return null;
        return difference.ToChange(
            [
                .. objects.Select(child => child.ToEffect()),
                .. SetLogLevels.For(pods),
                .. StatelessRestarts.Plan(objects),
            ],
            difference.IsManifestApplied
                ? ExternalDifferences
                    .Of(objects, observed)
                    .WithVersions(pods.Select(pod => pod.Pod.Uid).Order(StringComparer.Ordinal))
                : ExternalDifferences.None,
            blocked
        );
    }

    /// <summary>Returns the pods of the workers with their desired levels; empty if pods were not observed.</summary>
    public static IEnumerable<PodLogLevels> LogLevelsOf(KafkaConnect connect, ObservedState observed)
    {
        if (!observed.Objects.ContainsKey(ResourceType.Pods))
            return [];
        var levels = Logging.LevelsOf(connect.Spec.Logging);
        var pending = PodLogLevels.PendingIn(observed.FindIfObserved(ResourceKinds.ObjectOf(connect.Key)));
        return observed
            .InNamespace(ResourceType.Pods, connect.Metadata.Namespace)
            .Where(pod => pod.Label(MetadataKeys.Cluster) == ConnectRenderer.LabelOf(connect.Metadata.Name))
            .Select(pod => new PodLogLevels(pod, levels, pending.Contains(pod.Key.Name, StringComparer.Ordinal)));
    }

    /// <summary>
    /// Returns the objects that are missing or differ, in apply order. The result is empty while a dependency is
    /// missing, so existing objects stay unchanged.
    /// </summary>
    /// <param name="uid">The uid of the live KafkaConnect; empty if it does not exist.</param>
    public static ImmutableArray<ChildDifference> FindOutdated(
        KafkaConnect connect,
        string uid,
        ObservedState observed
    ) =>
        ConnectReferences.Of(connect, observed, out _) is not { } dependencies
        || !ConnectClientConfig.CanConnect(dependencies)
            ? []
            : ChildDifference.FindOutdated(
                ConnectRenderer.Render(connect, uid, dependencies),
                observed,
                connect.Spec.DriftDetection
            );

    /// <summary>
    /// Blocks the change if the cluster has no usable listener, because the workers would never start.
    /// </summary>
    private static BlockReason? CheckListener(KafkaConnect connect, ObservedState observed) =>
        ConnectReferences.Of(connect, observed, out _) is { Cluster: { } cluster } dependencies
        && !ConnectClientConfig.CanConnect(dependencies)
            ? new BlockReason(
                "NoListener",
                dependencies.User is { } user
                    ? $"{cluster.Key} has no listener that accepts {user.Key}; "
                        + "add a matching listener, or change the authentication of the user"
                    : $"{cluster.Key} has no internal listener without authentication; set spec.userRef to a KafkaUser"
            )
            : null;
}
