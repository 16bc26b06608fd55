using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Kinds.Clusters.Planning;

/// <summary>
/// Reads the record of a configuration change that timed out before the running brokers had applied it. All Kubernetes
/// objects are up to date at that point, so without the record the remaining difference would look like drift. Pure.
/// </summary>
public static class PendingSettings
{
    /// <summary>An annotation on the brokers' ConfigMap, so that the record survives restarts.</summary>
    public const string Annotation = MetadataKeys.Prefix + "pending-config";

    /// <summary>The reason of the cluster's conditions while the change waits for a retry.</summary>
    public const string Reason = "ConfigurationPending";

    /// <summary>Returns whether the cluster has the record.</summary>
    public static bool Exist(KafkaCluster cluster, ObservedState observed) =>
        observed.Objects.ContainsKey(ResourceType.ConfigMaps)
        && SettingFiles.BrokerConfigMap(cluster, observed)?.Annotation(Annotation) is not null;
}
