namespace GitOpsKafka.Platform.Gating;

/// <summary>
/// The effects that wait for the same blockers. The static properties are the rows of the table in the manual, so their
/// descriptions are for users. Immutable.
/// </summary>
public sealed record EffectClass(string Description, Blocker StoppedBy)
{
    private const Blocker Suspensions = Blocker.ResourceSuspension | Blocker.SourceSuspension;
    private const Blocker Consent = Blocker.Cancellation | Blocker.Approval;
    private const Blocker Irreversible = Consent | Suspensions | Blocker.NewerRequest;

    public static EffectClass NewChange { get; } =
        new("Request a change, or revert drift", Suspensions | Blocker.ReconcilerPause);

    /// <summary>It ignores suspensions, which would otherwise leave a change half applied.</summary>
    public static EffectClass Update { get; } = new("Apply a requested update", Blocker.Restore | Blocker.Approval);

    public static EffectClass SensitiveSetting { get; } =
        new(
            "Change a retention or cleanup setting, or any setting of a change that can lose data",
            Blocker.StaleRequest
        );

    public static EffectClass RiskyConfiguration { get; } =
        new("Write the configuration files of a cluster change that can lose data", Blocker.StaleRequest | Suspensions);

    public static EffectClass IrreversibleUpdate { get; } =
        new(
            "Add partitions, reset offsets, or change a topic so that it can lose data",
            Irreversible | Blocker.StaleRequest | Blocker.Unconfirmed
        )
        {
            NeedsFetch = true,
        };

    public static EffectClass BrokerCleanup { get; } =
        new("Let the brokers delete records sooner", IrreversibleUpdate.StoppedBy | Blocker.UnknownHead)
        {
            NeedsFetch = true,
        };

    public static EffectClass VolumeChange { get; } = new("Delete or expand a volume in an update", Suspensions);

    /// <summary>It ignores suspensions, because they must not prolong an access.</summary>
    public static EffectClass Revocation { get; } = new("Revoke a credential in an update", Blocker.NewerRequest);

    public static EffectClass CaRotation { get; } = new("Begin a requested rotation of a CA", Suspensions);

    public static EffectClass Deletion { get; } =
        new("Delete what Git has removed", IrreversibleUpdate.StoppedBy | Blocker.UnknownHead);

    /// <summary>Its pod can run for days, so the age of the request does not count.</summary>
    public static EffectClass Restore { get; } = new("Write the records, offsets and ACLs of a restore", Suspensions);

    /// <summary>Its request may be old, because it waits for a soak time.</summary>
    public static EffectClass Finalization { get; } =
        new(
            "Finalize an upgrade, start or stop enforcing ACLs, or take the last vote from combined nodes",
            Irreversible | Blocker.UnknownHead | Blocker.Unconfirmed
        )
        {
            IsFinalization = true,
        };

    public static EffectClass MigrationFinalization { get; } =
        new("Finalize a migration to KRaft", Finalization.StoppedBy | Blocker.StaleRequest) { IsFinalization = true };

    public static EffectClass Restart { get; } =
        new(
            "Restart a running node",
            Blocker.NewerRequest | Blocker.Pause | Blocker.Hold | Blocker.ErrorBudget | Blocker.Window
        );

    /// <summary>A node that is down serves no client, so nothing that protects clients delays it.</summary>
    public static EffectClass DownRestart { get; } =
        new("Restart an outdated node that is down", Blocker.NewerRequest | Blocker.Pause | Blocker.Hold);

    public static EffectClass RepairRestart { get; } =
        new("Restart a node whose volume has failed or was full", Suspensions | Blocker.Pause | Blocker.Hold);

    public static EffectClass NodeRemoval { get; } =
        new("Remove a drained broker, or the nodes that a migration leaves behind", Blocker.Hold);

    public static EffectClass Replacement { get; } = new("Begin the replacement of a node", Consent | Suspensions);

    public static EffectClass ReplacementCompletion { get; } =
        new("Complete a replacement that has begun", Blocker.None);

    public static EffectClass ForcedRollback { get; } =
        new("Stop the KRaft brokers in a forced rollback to ZooKeeper", Blocker.None);

    public static EffectClass Move { get; } =
        new("Start the next batch of a rebalance, a drain or a scaling", Consent | Blocker.ErrorBudget);

    public static EffectClass AutomaticAction { get; } =
        new("Request any automatic action, or restart a failed connector", Suspensions);

    public static EffectClass SelfHealing { get; } =
        new("Request an automatic drain, or begin an automatic replacement", Suspensions | Blocker.Hold);

    public static EffectClass AutomaticRebalance { get; } =
        new("Request an automatic rebalance", Suspensions | Blocker.ErrorBudget | Blocker.Window);

    /// <summary>The documentation lists this class. Its effects prevent outages, so they do not ask.</summary>
    public static EffectClass Upkeep { get; } =
        new("Renew a certificate, refresh a user's Secret, restore a voter, or remove an idle throttle", Blocker.None);

    public static EffectClass CanaryUpdate { get; } = new("Change the canary's topic", Blocker.ResourceSuspension);

    /// <summary>Whether the reconciler must fetch the branch to confirm this update.</summary>
    public bool NeedsFetch { get; init; }

    /// <summary>Like <see cref="NeedsFetch"/>, but for a request that may have waited for a soak time.</summary>
    public bool IsFinalization { get; init; }

    /// <summary>Lets a caller skip a fact that is expensive to observe.</summary>
    public bool IsStoppedBy(Blocker blocker) => (StoppedBy & blocker) != Blocker.None;
}
