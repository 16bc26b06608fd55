using GitOpsKafka.Core.Kinds.Backups.Rendering;

namespace GitOpsKafka.Core.Kinds.Backups.Status;

/// <summary>Determines the health of a backup or a restore until its pods run without a fault. Pure.</summary>
internal static class PodHealth
{
    /// <summary>The reason of Stalled while the pods work according to a spec that Git no longer has.</summary>
    public const string UpdateRejected = nameof(UpdateRejected);

    /// <summary>
    /// Returns the health, unless it would hide that the last change was rejected. The reconciler repeats such a
    /// change, so the report also stays while a change is in progress.
    /// </summary>
    public static Health WithRejection(Health health, Work? work, KubeObject live)
    {
        var rejection = work switch
        {
            { Failure: { } failure, IsRetried: false } => failure.Explanation,
            { Failure: null } => FindRejection(live),
            _ => null,
        };
        return health is Health.Ready && rejection is not null ? new Health.Stalled(UpdateRejected, rejection) : health;
    }

    /// <summary>Returns the message of the rejection that the status reports, or null if there is none.</summary>
    public static string? FindRejection(KubeObject? live) =>
        live?.FindTrueCondition("Stalled") is { Reason: UpdateRejected } stalled
            ? stalled.Details?.Pods?.Summary ?? stalled.Message
            : null;

    /// <summary>
    /// Returns what keeps the pods from working, or null if nothing does. Only a change in progress yields a reason
    /// that implies an active worker, so neither a long restore nor a fault makes the reconciler request anything.
    /// </summary>
    /// <param name="image">The image that the status records.</param>
    public static Health? Of(
        KubeObject live,
        BackupIdentity identity,
        WorkerImage? image,
        PodObservation pods,
        BackupObjectsCache objects,
        ObservedState observed,
        DateTimeOffset now
    )
    {
        if (MissingParent.HealthOf(live, observed) is { } missingParent)
            return missingParent;
        if (CheckObjects(objects.Compare(identity, image, observed), pods.Work) is { } pending)
            return pending;
        if (identity.Replicas == 0)
            return null;
        if (pods.MissingSecret is { } missingSecret)
            return new Health.Stalled("SecretNotFound", missingSecret);

        var problem = Enumerable
            .Range(0, identity.Replicas)
            .Select(shard => observed.Find(BackupRenderer.PodKeyOf(identity.Key, shard)))
            .Select(pod => PodProblems.Find(pod, observed, now))
            .FirstOrDefault(found => found is not null);
        if (problem is not null)
            return new Health.Stalled(problem.Reason, problem.Describe());
        if (CheckRollout(identity, observed) is { } notRunning)
            return notRunning;
        if (pods.Report?.Fault is { } fault)
            return new Health.Stalled(fault.Reason, fault.Message);
        return pods.Report is null
            ? new Health.Retrying(ReconcileProgress.NodesNotReady, pods.Error ?? "the pod has not reported yet")
            : null;
    }

    private static Health? CheckObjects(BackupObjects objects, Work? work)
    {
        if (objects.AreUpToDate)
            return null;
        if (objects.Pending is { } pending)
            return pending;

        return work switch
        {
            { Failure: { } failure, IsRetried: false } => new Health.Stalled(failure.Code, failure.Explanation),
            { Failure: null } => work.ToProgress(),
            _ => new Health.Progressing(
                ReconcileProgress.NotMadeYet,
                "the generated objects do not match the spec yet"
            ),
        };
    }

    private static Health.Progressing? CheckRollout(BackupIdentity identity, ObservedState observed)
    {
        var statefulSet = observed.Find(identity.StatefulSetKey)!;
        var ready = statefulSet.Status.ReadyReplicas;
        var isRolledOut =
            (statefulSet.ObservedGeneration ?? 0) == statefulSet.Generation
            && statefulSet.Status.UpdatedReplicas == identity.Replicas;
        return isRolledOut && ready == identity.Replicas
            ? null
            : new Health.Progressing(ReconcileProgress.NodesNotReady, $"{ready} of {identity.Replicas} pods are ready");
    }
}
