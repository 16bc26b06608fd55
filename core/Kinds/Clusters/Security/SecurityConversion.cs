using GitOpsKafka.Core.Kinds.Clusters.Migration;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using static GitOpsKafka.Core.Kinds.Clusters.Security.SecurityPhase;

namespace GitOpsKafka.Core.Kinds.Clusters.Security;

/// <summary>A change of <c>internalTls</c> or <c>authorization</c> on a running KRaft cluster. Immutable.</summary>
/// <param name="Record">The current phase, which the live resource may not have yet.</param>
/// <param name="Target">The last phase.</param>
public sealed record SecurityConversion(SecurityRecord Record, SecurityPhase Target)
{
    private const string AuthorizationPath = "spec.authorization";

    public SecurityPhase Phase => Record.Phase;

    public bool IsStored => Record.Since is not null;

    /// <summary>The phase that follows; null if the current one is the last.</summary>
    public SecurityPhase? Next => Phase == Target ? null : After(Phase, Target);

    /// <summary>
    /// Whether the next phase undoes the current one. It then need not wait for the nodes, which may be unable to start.
    /// The phases with the <see cref="OpenAcls"/> always wait, because they need Kafka.
    /// </summary>
    public bool TurnsBack =>
        Next is { } next && (next > Phase) == (Record.Previous > Phase) && Phase < AllowingEveryone;

    /// <summary>Whether only the removal of the <see cref="OpenAcls"/> remains after the restarts.</summary>
    public bool AwaitsEnforcement => Next == Enforced;

    /// <summary>Whether a person must approve the enforcement. A reverted removal of the authorizer needs no approval.</summary>
    public bool NeedsApproval => Record is { Authorization.PermissiveUntilApproved: true, Previous: not Enforced };

    /// <summary>Whether a remaining phase needs the temporary ports.</summary>
    internal bool MovesPorts => RemainingPhases().Any(phase => InternalListener.ForBrokers(phase).Length > 1);

    /// <param name="cluster">The desired cluster, without its layout.</param>
    /// <returns>Null if no conversion is in progress or requested.</returns>
    public static SecurityConversion? Of(KafkaCluster cluster, ObservedState observed)
    {
        if (cluster.FindLiveIn(observed) is not { } stored || ReadableClusters.TryRead(stored) is not { } live)
            return null;

        // A custom authorizer may not store ACLs, so an ordinary restart adds it after the conversion.
        var builtIn = BuiltInOf(cluster.Spec);
        var target = SecurityPhases.DeclaredBy(cluster.Spec with { Authorization = builtIn });
        if (SecurityRecord.Of(live) is { } record)
        {
            var staysEnforced = record.Phase == Enforced && cluster.Spec.Authorization is not null;
            return new(
                record with
                {
                    Authorization = builtIn ?? record.Authorization,
                },
                staysEnforced ? Enforced : target
            );
        }

        return FindOrigin(cluster, live, stored, target, observed) switch
        {
            null => null,
            Enforced when BuiltInOf(SecurityPhases.FindAcceptedSpec(live)) is { } removed => new(
                new SecurityRecord(Enforced, Enforced) { Authorization = removed },
                target
            ),
            // An ordinary restart removes another authorizer.
            Enforced => target == InternalTls ? null : new(new SecurityRecord(UsingRegularPorts, InternalTls), target),
            { } origin => new(new SecurityRecord(After(origin, target), origin) { Authorization = builtIn }, target),
        };
    }

    /// <summary>Returns the phase that the ConfigMap of the brokers has outside a conversion, or null without one.</summary>
    internal static SecurityPhase? FindConfigured(NodeRoleView brokers, ObservedState observed)
    {
        if (
            !observed.Objects.ContainsKey(ResourceType.ConfigMaps)
            || SettingFiles.FindLiveLine(brokers, ListenerSettings.ProtocolMap, observed) is not { } protocols
        )
            return null;
        var entries = protocols.Split('=', ',');
        if (entries.Contains($"{ListenerSettings.Replication}:PLAINTEXT", StringComparer.Ordinal))
            return Plaintext;
        return SettingFiles.FindLiveLine(brokers, Principals.AuthorizerClass, observed) is null
            ? InternalTls
            : Enforced;
    }

    /// <summary>Returns the current phase and the later ones.</summary>
    internal IEnumerable<SecurityPhase> RemainingPhases()
    {
        for (var phase = Phase; phase != Target; phase = After(phase, Target))
            yield return phase;
        yield return Target;
    }

    /// <summary>Returns the cluster with the spec that its nodes must have in the current phase.</summary>
    internal KafkaCluster ApplyTo(KafkaCluster cluster)
    {
        var spec = cluster.Spec with
        {
            InternalTls = Phase > Plaintext,
            Authorization = Phase >= StartingAuthorizer ? Record.Authorization : null,
            Config = TieredStorageSettings.WithMetadataListener(cluster, InternalListener.ForBrokers(Phase)[0].Name),
        };
        return cluster with { Spec = spec, Layout = cluster.Layout with { Security = this } };
    }

    /// <summary>One restart both closes the temporary ports and adds the authorizer.</summary>
    private static SecurityPhase After(SecurityPhase phase, SecurityPhase target) =>
        (phase, target) is (UsingRegularPorts, Enforced) ? StartingAuthorizer
        : target > phase ? phase + 1
        : phase - 1;

    private static Authorization? BuiltInOf(KafkaClusterSpec? spec) =>
        spec?.Authorization is { ClassName: null } declared ? declared : null;

    /// <summary>The worker does not apply a manual edit of a cluster that Git manages, so its nodes lack the authorizer.</summary>
    private static bool HasManualAuthorization(KubeObject stored) =>
        stored.Label(MetadataKeys.Source) is not null
        && (IsSetManually(stored, AuthorizationPath) || IsSetManually(stored, $"{AuthorizationPath}.type"));

    private static bool IsSetManually(KubeObject stored, string path) =>
        FieldOwners.IsSharedBy(stored, path, MetadataKeys.FieldManager) && !FieldOwners.IsAppliedByUs(stored, path);

    /// <summary>
    /// Returns the phase from which a new conversion starts. Both the accepted spec and the configuration of the nodes
    /// must differ from the desired one, so that the repair of a manual edit never opens a cluster.
    /// </summary>
    private static SecurityPhase? FindOrigin(
        KafkaCluster cluster,
        KafkaCluster live,
        KubeObject stored,
        SecurityPhase target,
        ObservedState observed
    )
    {
        var accepted = SecurityPhases.FindAcceptedSpec(live);
        var declared = accepted is null ? (SecurityPhase?)null : SecurityPhases.DeclaredBy(accepted);
        var isAccepted = declared is { } known && !NeedsPhases(known);
        if (
            (isAccepted && !(target == Enforced && HasManualAuthorization(stored)))
            || (cluster.Spec.Zookeeper ?? accepted?.Zookeeper) is not null
            || LiveMigration.Of(cluster, observed) is { IsOver: false }
        )
            return null;

        var brokers = new ClusterIdentity(cluster, "").Brokers;
        if (FindConfigured(brokers, observed) is not { } configured)
            return observed.FindIfObserved(brokers.StatefulSetKey) is null || isAccepted ? null : declared;
        return NeedsPhases(configured) ? configured : null;

        // An ordinary restart replaces one authorizer with another.
        bool NeedsPhases(SecurityPhase from) =>
            from != target && (from != Enforced || cluster.Spec.Authorization is null);
    }
}
