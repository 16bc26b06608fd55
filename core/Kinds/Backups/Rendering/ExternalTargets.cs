using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.ExternalClusters;

namespace GitOpsKafka.Core.Kinds.Backups.Rendering;

/// <summary>Derives from an ExternalKafkaCluster what the pods of a backup or a restore may do on it. Pure.</summary>
internal static class ExternalTargets
{
    /// <summary>The cluster ID is empty until it is pinned, and no pod is rendered until then.</summary>
    public static ExternalTarget Of(ExternalKafkaCluster cluster) =>
        new()
        {
            Resource = $"{ExternalKafkaCluster.KindName} {cluster.Metadata.Name}",
            Connection = cluster.Spec.Connection,
            SecretsFolder = BackupFiles.PathOf(BackupFiles.ConnectionFolder),
            ClusterId = cluster.PinnedId() ?? "",
            IsReadOnly = cluster.Spec.Mode == ManagementMode.Observe,
            OwnedTopics = SelectionOf(cluster.Spec.Ownership?.TopicPrefixes) ?? new NameSelection(),
            OwnedUsers = SelectionOf(cluster.Spec.Ownership?.UserPrefixes),
            OwnedGroups = SelectionOf(cluster.Spec.Ownership?.GroupPrefixes),
            OwnUsers = [.. cluster.OwnUsers()],
            ChecksLockout = cluster.ChecksLockout(),
            AclManager = cluster.Spec.Provider.IgnoresAclWrites() ? $"{cluster.Spec.Provider}" : null,
        };

    /// <summary>Returns why the cluster allows no drills, with the remedy, or null if it allows them.</summary>
    public static string? FindDrillProblem(ExternalKafkaCluster cluster) =>
        Of(cluster) switch
        {
            { IsReadOnly: true } target => $"no drill runs, because the mode of {target.Resource} is Observe; "
                + "set it to Manage, or remove spec.drill",
            var target when !target.AllowsDrills() =>
                $"no drill runs, because {target.Resource} does not own the scratch topics; "
                    + $"add \"{DrillSettings.TopicPrefix}\" to its spec.ownership.topicPrefixes",
            _ => null,
        };

    /// <summary>A prefix that is empty or has an asterisk (see EK-01) must not widen the selection.</summary>
    private static NameSelection? SelectionOf(IReadOnlyList<string>? prefixes)
    {
        if (prefixes is null)
            return null;
        string[] patterns =
        [
            .. from prefix in prefixes
            where !string.IsNullOrEmpty(prefix) && !prefix.Contains('*', StringComparison.Ordinal)
            select $"{prefix}*",
        ];
        return patterns.Length == 0 ? new NameSelection { Exclude = ["*"] } : new NameSelection { Include = patterns };
    }
}
