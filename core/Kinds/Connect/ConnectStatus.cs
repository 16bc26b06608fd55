using GitOpsKafka.Core.Kinds.Connect.Rendering;

namespace GitOpsKafka.Core.Kinds.Connect;

/// <summary>Computes the status of a KafkaConnect from the observed state. Pure.</summary>
public static class ConnectStatus
{
    /// <summary>Returns the current status.</summary>
    /// <param name="work">
    /// The work that a GitOpsKafka worker is doing for the resource, or null if there is none.
    /// </param>
    /// <param name="plugins">The plugins that the Connect workers reported. Null keeps the current list.</param>
    public static KafkaConnectStatus Of(
        KubeObject live,
        KafkaConnect connect,
        ObservedState observed,
        Work? work,
        ImmutableArray<ConnectorPlugin>? plugins,
        DateTimeOffset now
    )
    {
        var previous = connect.Status ?? new KafkaConnectStatus();
        var workers = observed.Find(ConnectRenderer.StatefulSetKeyOf(connect.Key));
        return Conditions.NextStatus(previous, live, HealthOf(live, connect, observed, workers, work), now) with
        {
            Replicas = workers?.Status.Replicas ?? 0,
            ReadyReplicas = workers?.Status.ReadyReplicas ?? 0,
            Selector = ConnectRenderer.SelectorOf(connect.Key),
            Url = ConnectRenderer.UrlOf(connect.Key),
            ConnectorPlugins = plugins ?? previous.ConnectorPlugins,
        };
    }

    /// <summary>Returns whether every Connect worker runs the latest configuration and is ready.</summary>
    public static bool AreRolledOut(KafkaConnect connect, KubeObject? workers) =>
        workers is not null
        && workers.IsStatusCurrent
        && workers.Status.Replicas == connect.Spec.Replicas
        && workers.Status.UpdatedReplicas == connect.Spec.Replicas
        && workers.Status.ReadyReplicas == connect.Spec.Replicas;

    /// <summary>Describes how many Connect workers are ready and updated, for a status message.</summary>
    public static string Describe(KafkaConnect connect, KubeObject? workers) =>
        $"{workers?.Status.ReadyReplicas ?? 0} of {connect.Spec.Replicas} workers are ready and "
        + $"{workers?.Status.UpdatedReplicas ?? 0} updated";

    /// <summary>
    /// Returns the health. It uses the reason Progressing only while a GitOpsKafka worker applies a change. Otherwise
    /// the reconciler would wait for that change instead of correcting missing objects or drift.
    /// </summary>
    private static Health HealthOf(
        KubeObject live,
        KafkaConnect connect,
        ObservedState observed,
        KubeObject? workers,
        Work? work
    ) =>
        work is not null ? work.ToHealth()
        : ConnectReferences.Of(connect, observed, out var missing) is null
            ? new Health.Retrying(
                ReconcileProgress.ClusterNotFound,
                $"waiting for {missing}, which does not exist or is not ready"
            )
        : !WereObjectsApplied(live) && !ConnectPlanning.FindOutdated(connect, live.Uid, observed).IsEmpty
            ? new Health.Progressing(ReconcileProgress.NotMadeYet, "the generated objects do not match the spec yet")
        : !WereObjectsApplied(live) && ConnectPlanning.LogLevelsOf(connect, observed).Any(pod => pod.IsDue)
            ? new Health.Progressing(ReconcileProgress.NotMadeYet, "the log levels are not set yet")
        : AreRolledOut(connect, workers)
            ? new Health.Ready(
                "AllWorkersReady",
                $"{connect.Spec.Replicas} workers are ready"
                    + PodProblems.DescribeSkippedDownload(
                        live.Key.Namespace,
                        ConnectRenderer.LabelOf(live.Key.Name),
                        observed
                    )
            )
        : new Health.Progressing(ReconcileProgress.NodesNotReady, Describe(connect, workers));

    /// <summary>Returns whether all objects of this generation were once observed in the desired state.</summary>
    private static bool WereObjectsApplied(KubeObject live) =>
        live.IsStatusCurrent
        && (
            live.IsConditionTrue("Ready")
            || (live.FindTrueCondition("Reconciling") is { Reason: ReconcileProgress.NodesNotReady })
        );
}
