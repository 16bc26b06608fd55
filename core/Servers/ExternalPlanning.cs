namespace GitOpsKafka.Core.Servers;

/// <summary>
/// Turns the <see cref="Comparison"/> of a resource into a change, according to the mode of its external server
/// and to what Kafka has rejected. Only a worker can create the resource and settle its status, so the reconciler
/// requests that part even if nothing may be written to Kafka. See decision 0058.
/// </summary>
internal sealed class ExternalPlanning(ResourceDifference difference, ExternalPolicy server)
{
    private const int MaxListedFields = 10;

    /// <summary>Only a worker continues a change.</summary>
    private bool IsForWorker => difference.ChangeId is not null;

    private bool IsStatusUnsettled => difference.IsUnsettled || difference.ClusterMissingSince is not null;

    /// <summary>Returns whether a block that depends on the state of Kafka may still apply.</summary>
    public static bool MayStillBeBlocked(BlockReason reason, KubeObject live, bool isObserved) =>
        (!isObserved || ReconcileProgress.IsReconciling(live))
        && (
            ExternalReasons.IsRejection(reason.Code)
            || reason.Code
                is ExternalReasons.NotOwned
                    or ExternalReasons.UnsupportedByProvider
                    or ExternalReasons.ReplicationFactorFixed
                    or ExternalReasons.SelfLockout
        );

    public Change? Plan(Comparison comparison)
    {
        if (comparison.Exclusion is { } exclusion)
            return Block(Comparison.Empty, exclusion);
        if (!comparison.IsObserved)
            return PlanUnobserved();
        if (comparison.Unreadable is { } failure)
            return PlanUnreadable(failure);
        return server.IsReadOnly ? PlanObservation(comparison) : AttributeToModeSwitch(PlanWrites(comparison));
    }

    /// <summary>The resource is applied despite the failure, so that its status can name the missing permission.</summary>
    private Change PlanUnreadable(BlockReason failure)
    {
        if (IsForWorker)
            return Blocked(difference, Comparison.Empty, failure);
        return difference.MustApply || IsStatusUnsettled
            ? Request(Comparison.Empty)
            : Blocked(difference, Comparison.Empty, RejectionOf(difference) ?? failure);
    }

    /// <summary>Plans a resource whose cluster was not observed. The result does not depend on the cluster.</summary>
    private Change? PlanUnobserved()
    {
        if (difference.MustApply)
            return difference.ToChange([], ExternalDifferences.None, null);
        return RejectionOf(difference) is { } rejection ? Blocked(difference, Comparison.Empty, rejection) : null;
    }

    private Change? PlanObservation(Comparison comparison)
    {
        if (IsForWorker || difference.MustApply || IsStatusUnsettled || WasRejected(comparison))
            return Request(Comparison.Empty);
        if (comparison.Deltas.IsEmpty)
            return comparison.IsObservationOutdated ? Request(Comparison.Empty) : null;

        var fields = Print.List(comparison.Deltas.Select(delta => delta.Path), MaxListedFields);
        var key = Dependencies.Of(difference.Desired.Manifest);
        return Blocked(
            difference,
            comparison,
            new BlockReason(
                PolicyGate.DriftReportOnly,
                $"{server.Noun} differs from the manifest in {fields}, and the mode of {key} is Observe; "
                    + $"update the manifest or {server.Noun}, or set spec.mode to Manage"
            )
        );
    }

    private Change? PlanWrites(Comparison comparison)
    {
        // What was never reached is not drift, although it differs from an applied manifest.
        if (WasRejected(comparison))
            comparison = comparison with { Deltas = [] };

        if (comparison.Block is { } block)
            return Block(comparison, block);
        if (comparison.Effects.IsEmpty)
        {
            var isStatusOutdated =
                comparison.IsStatusOutdated || IsStatusUnsettled || WasRejected(comparison) || IsOnlyObserved;
            return difference.MustApply || isStatusOutdated ? Request(comparison) : null;
        }

        // The same request would fail again. RejectionBackoff decides when it is repeated.
        return !IsForWorker && RejectionOf(difference) is { } rejection
            ? Blocked(difference, comparison, rejection)
            : Request(comparison);
    }

    private bool IsOnlyObserved => ExternalReasons.IsOnlyObserved(difference.Live);

    /// <summary>
    /// Until a worker has handled the resource in the mode Manage, its manifest may never have been written to the
    /// server. The first change therefore applies the desired state, and does not revert drift.
    /// </summary>
    private Change? AttributeToModeSwitch(Change? change)
    {
        if (change is null || difference.MustApply || !IsOnlyObserved)
            return change;
        var cause = difference.DesiredStateCause;
        return change with
        {
            Operation = ChangeOperation.Update,
            Cause = cause is Cause.FromCommit commit ? commit with { FollowsParent = true } : cause,
        };
    }

    private Change Block(Comparison comparison, BlockReason block) =>
        IsForWorker || difference.MustApply || !IsStatusUnsettled
            ? Blocked(difference, comparison, block)
            : Request(Comparison.Empty);

    /// <summary>
    /// Returns a change for a worker. Each failure, each outage and each spec of the cluster is a separate occurrence,
    /// because the reconciler does not repeat a recent request.
    /// </summary>
    private Change Request(Comparison comparison)
    {
        string?[] occurrences =
        [
            difference.ClusterMissingSince,
            difference.Live?.ConditionSince("Stalled")?.ToString("O", CultureInfo.InvariantCulture),
            server.CheckedGeneration?.ToString(CultureInfo.InvariantCulture),
            comparison.Rotation,
        ];
        return difference.ToChange(comparison.Effects, DifferencesOf(difference, comparison, occurrences), null);
    }

    private bool WasRejected(Comparison comparison) =>
        difference.WasRejected && ReasonOf("Stalled") != comparison.AccurateStall;

    private string? ReasonOf(string condition) => difference.Live?.FindTrueCondition(condition)?.Reason;

    /// <summary>The change gets another id than the request that failed, so that the block is reported promptly.</summary>
    private static Change Blocked(ResourceDifference difference, Comparison comparison, BlockReason block) =>
        difference.ToChange(comparison.Effects, DifferencesOf(difference, comparison, [block.Code]), block);

    /// <summary>A new manifest is one change, whatever is known about Kafka, so it has no occurrences.</summary>
    private static ExternalDifferences DifferencesOf(
        ResourceDifference difference,
        Comparison comparison,
        string?[] occurrences
    ) =>
        ExternalDifferences.None.With(comparison.Deltas) with
        {
            Versions = difference.MustApply ? [] : [.. occurrences.OfType<string>()],
        };

    private static BlockReason? RejectionOf(ResourceDifference difference) =>
        difference.MustApply ? null : RejectionBackoff.ReportedRejection(difference.Live!);
}
