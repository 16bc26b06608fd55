using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Security;

/// <summary>Blocks the changes of <c>internalTls</c> that no <see cref="SecurityConversion"/> can make safely. Pure.</summary>
internal static class SecurityGuard
{
    public const string Code = "InternalTlsChange";

    /// <param name="cluster">The desired cluster with its layout.</param>
    /// <param name="previous">The previous spec; null if there is none.</param>
    public static BlockReason? Check(KafkaCluster cluster, KafkaCluster? previous, ObservedState observed)
    {
        if (cluster.Layout.Security is not { } conversion)
            return previous is null ? null : ToBlock(FindUnconvertedChange(cluster, previous, observed));
        if (!conversion.MovesPorts)
            return null;
        return observed.Find(ResourceKinds.ObjectOf(cluster.Key))?.Status.QuorumVersion == 0
            ? new BlockReason(
                "StaticQuorum",
                "kraft.version of the cluster is 0, so its voters cannot change their ports; upgrade kraft.version "
                    + "with kafka-features.sh, or revert the change to spec.internalTls"
            )
            : ToBlock(FindConflict(cluster, conversion));
    }

    private static BlockReason? ToBlock(string? problem) => problem is null ? null : new BlockReason(Code, problem);

    /// <summary>In an ordinary rolling restart, the first restarted node would be cut off from the others.</summary>
    private static string? FindUnconvertedChange(KafkaCluster cluster, KafkaCluster previous, ObservedState observed)
    {
        var hasZooKeeper =
            (cluster.Spec.Zookeeper ?? previous.Spec.Zookeeper) is not null
            || cluster.Layout.Migration is { IsOver: false };
        if (hasZooKeeper && previous.Spec.InternalTls != cluster.Spec.InternalTls)
            return "spec.internalTls can change only after the migration to KRaft is finalized";
        var brokers = new ClusterIdentity(cluster, "").Brokers;
        if (SecurityConversion.FindConfigured(brokers, observed) is not { } configured)
            return null;
        if ((configured > SecurityPhase.Plaintext) != cluster.Spec.InternalTls)
            return "the ConfigMap of the brokers has another protocol between the nodes than the live spec.internalTls, so "
                + "one of them was edited by hand; undo that edit with kubectl";
        return
            !hasZooKeeper
            && (previous.Spec.Authorization ?? cluster.Spec.Authorization) is null
            && SettingFiles
                .FindLiveLine(brokers, Principals.AuthorizerClass, observed)
                ?.EndsWith(Principals.StandardAuthorizer, StringComparison.Ordinal) == true
            ? "the ConfigMap of the brokers has an authorizer, and the live spec has no authorization, so one of them was "
                + "edited by hand; undo that edit with kubectl"
            : null;
    }

    private static string? FindConflict(KafkaCluster cluster, SecurityConversion conversion)
    {
        if (cluster.Spec.Listeners.FirstOrDefault(listener => InternalListener.IsTemporary(listener.Port)) is { } taken)
            return $"a change of spec.internalTls needs port {taken.Port} while it runs: move listener {taken.Name} to "
                + "another port first";
        return conversion.Target > SecurityPhase.Plaintext && TieredStorageSettings.LacksCertificates(cluster)
            ? "the metadata manager of tiered storage would have no certificate for the listener between brokers: move "
                + "the plugin's settings from spec.config to spec.tieredStorage first"
            : null;
    }
}
