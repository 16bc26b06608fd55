using GitOpsKafka.Core.Kinds.Clusters.Migration;
using GitOpsKafka.Core.Kinds.Clusters.Monitoring;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Quorums;
using GitOpsKafka.Core.Kinds.Clusters.Quotas;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Replication;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Kinds.Clusters.Scaling;
using GitOpsKafka.Core.Kinds.Clusters.Security;
using GitOpsKafka.Core.Kinds.Clusters.Status.Checks;
using GitOpsKafka.Core.Kinds.Clusters.Topology;
using GitOpsKafka.Core.Sla;

namespace GitOpsKafka.Core.Kinds.Clusters.Status;

/// <summary>Computes the status of a KafkaCluster from the observed state. Pure.</summary>
public static class ClusterStatus
{
    private const string NodesOutdated = nameof(NodesOutdated);

    private const string PartitionsMoving = nameof(PartitionsMoving);

    /// <summary>Returns the current status.</summary>
    /// <param name="live">The live KafkaCluster. Its unchanged conditions keep their transition times.</param>
    /// <param name="work">The work that a worker is doing for the cluster, or null if there is none.</param>
    /// <param name="checks">The results of the health checks. Null keeps the previous results.</param>
    /// <param name="metadata">The metadata that Kafka reported. Null keeps the current values.</param>
    /// <param name="sla">The service levels. Null keeps the current values.</param>
    public static KafkaClusterStatus Of(
        KubeObject live,
        ObservedState observed,
        Work? work,
        DateTimeOffset now,
        ImmutableArray<CheckResult>? checks = null,
        ObservedMetadata? metadata = null,
        SlaStatus? sla = null
    )
    {
        var cluster = ReadableClusters.Read(live);
        var identity = new ClusterIdentity(ClusterLayout.AddPoolsTo(cluster, observed), live.Uid);
        var nodes = ClusterNodes.Of(cluster, observed);
        var brokers = nodes.Roles[^1];
        var previous = cluster.Status?.Conditions ?? [];
        // What the controllers have reported must not outlast a rollback to ZooKeeper.
        var hasQuorum = !identity.UsesZooKeeper;
        var releases = hasQuorum ? ObservedReleases.Merge(cluster.Status?.Releases, metadata?.Releases, nodes) : null;
        ImmutableArray<NodeStatus> statuses = [.. nodes.Nodes.Select(node => StatusOfNode(node, releases))];
        return new KafkaClusterStatus
        {
            ObservedGeneration = live.Generation,
            Conditions =
            [
                .. Conditions.Next(
                    previous,
                    work is null ? HealthWhenIdle(cluster, live, nodes, observed) : HealthDuringWork(work),
                    live.Generation,
                    now
                ),
                .. Conditions.Next(previous, checks, ClusterChecks.Types, live.Generation, now),
                .. Conditions.Next(previous, AnnotatedRequest.Check(live, observed), [], live.Generation, now),
            ],
            DesiredBrokers = cluster.BrokerCount(),
            ReadyBrokers = brokers.Ready,
            HasStarted = brokers.Ready >= cluster.BrokerCount() ? true : cluster.Status?.HasStarted,
            ReadyControllers = identity.Voters.IsZooKeeper ? 0 : nodes.Voters.Ready,
            ReadyZookeeper = identity.Migration is { IsFinal: true } ? null : nodes.Ensemble?.Ready,
            Replicas = nodes.Nodes.Count(node =>
                !node.IsBeingRemoved && node.Pod.Name == identity.Brokers.PodName(node.Pod.Ordinal)
            ),
            Selector =
                $"{MetadataKeys.Cluster}={cluster.Metadata.Name},{MetadataKeys.Role}={identity.Brokers.Label}"
                + (cluster.Pools().Any() ? $",!{MetadataKeys.Pool}" : ""),
            Version = statuses
                .Select(node => node.Version)
                .OfType<string>()
                .OrderBy(RunningVersion.SortKey)
                .FirstOrDefault(),
            Releases = releases,
            MetadataVersion = metadata?.Version
                ?? cluster.Status?.MetadataVersion
                ?? InitialProtocolVersion.Of(identity, nodes),
            QuorumVersion = hasQuorum ? metadata?.QuorumVersion ?? cluster.Status?.QuorumVersion : null,
            Voters = hasQuorum ? metadata?.Voters ?? cluster.Status?.Voters : null,
            InternalTopics = metadata?.InternalTopics is { } topics
                ? (topics.IsEmpty ? null : topics)
                : cluster.Status?.InternalTopics,
            Commit = live.Annotation(MetadataKeys.Commit),
            ClusterId = identity.ClusterId ?? metadata?.ClusterId ?? cluster.Status?.ClusterId,
            Listeners = ListenerAddresses.Of(identity, nodes, observed),
            Nodes = statuses,
            Sla = cluster.Canary() is null ? null : sla ?? cluster.Status?.Sla,
            Automation = AutomationReports.For(cluster, cluster.Status?.Automation),
            DiskForecast = cluster.Status?.DiskForecast,
            Security = SecurityRecord.Of(cluster) is { } security
                ? new SecurityStatus { Phase = security.Phase, Since = security.Since }
                : null,
            InternalPrincipals = PrincipalIsolation.FindUnfinishedPhase(identity.Cluster, observed),
            Migration = identity.Migration is { IsOver: false } migration
                ? new MigrationStatus { Phase = migration.Phase, Since = migration.Since }
                : null,
        };
    }

    /// <summary>
    /// Returns the status of a cluster that cannot be deserialized. It keeps the previous status fields and reports
    /// that the cluster is not reconciled.
    /// </summary>
    public static KafkaClusterStatus ForUnreadable(KubeObject live, DateTimeOffset now)
    {
        // Deserialize only the status, because the spec is usually the part that is invalid.
        var previous = ResourceJson
            .TryRead<KafkaCluster>(
                JsonSerializer.SerializeToElement(new { Status = live.Status.Json }, ResourceJson.Options)
            )
            ?.Status
            ?? new KafkaClusterStatus();
        var health = new Health.Stalled(
            "Unreadable",
            "the live resource does not match the schema of its kind and is not reconciled; "
                + "apply it again with a spec that matches the current CRD"
        );
        return previous with
        {
            ObservedGeneration = live.Generation,
            Conditions =
            [
                .. Conditions.Next(previous.Conditions, health, live.Generation, now),
                .. Conditions.Next(previous.Conditions, results: null, ClusterChecks.Types, live.Generation, now),
            ],
        };
    }

    /// <summary>Returns the status of a cluster that is being deleted.</summary>
    public static KafkaClusterStatus ForTeardown(
        KubeObject live,
        ObservedState observed,
        Teardown teardown,
        DateTimeOffset now
    )
    {
        Health health =
            teardown.Stage == TeardownStage.Held
                ? new Health.Stalled("DeletionProtected", teardown.Description)
                : new Health.Retrying("Deleting", teardown.Description);
        var previous = ReadableClusters.Read(live).Status?.Conditions ?? [];
        return Of(live, observed, work: null, now) with
        {
            Conditions = Conditions.Next(previous, health, live.Generation, now),
        };
    }

    /// <summary>
    /// Returns whether all nodes are ready and the Kubernetes state shows no remaining work. In that case, the
    /// reconciler will not request a change again, even if the change ended early.
    /// </summary>
    public static bool IsDone(KubeObject live, ObservedState observed)
    {
        var cluster = ReadableClusters.Read(live);
        return ScalingRecord.Of(live) is null
            && RebalancePlanning.RequestOf(live, observed) is null
            && RepairPlanning.EffectsOf(live, observed).IsEmpty
            && ClusterNodes.Of(cluster, observed).IsSettled
            && !HasOutdatedObjects(cluster, live, observed)
            && NodeRestarts.Plan(cluster, live.Uid, [], observed) is null
            && !AwaitsRuntimeSettings(cluster, live, observed)
            && VoterChange.Plan(ClusterLayout.AddPoolsTo(cluster, observed), live) is null
            && InternalTopics.Plan(cluster, live) is null
            && FindPhasedWork(cluster, observed) is null;
    }

    /// <summary>
    /// Returns whether the cluster ID must be read from Kafka: the cluster uses ZooKeeper, the status has no ID yet,
    /// and a broker is ready.
    /// </summary>
    public static bool NeedsClusterIdLookup(KubeObject live, ObservedState observed)
    {
        var cluster = ReadableClusters.Read(live);
        return cluster.MayHaveZooKeeperBrokers(observed)
            && string.IsNullOrEmpty(cluster.Status?.ClusterId)
            && ClusterNodes.Of(cluster, observed).Roles[^1].Ready > 0;
    }

    private static NodeStatus StatusOfNode(ClusterNode node, IReadOnlyList<ObservedRelease>? releases) =>
        new()
        {
            Pod = node.Pod.Name,
            Id = node.NodeId,
            Role = (node.IsBroker, node.IsVoter) switch
            {
                (true, true) => CombinedNodes.Label,
                (true, false) => "broker",
                (false, true) => "controller",
                (false, false) => "zookeeper",
            },
            State = node.Pod switch
            {
                { IsTerminating: true } => "Terminating",
                { IsReady: true } => "Ready",
                { NodeName: null } => "Pending",
                _ => "NotReady",
            },
            Version = RunningVersion.Of(node.Pod, releases),
            Rack = node.Pod.Rack,
            Node = node.Pod.NodeName,
        };

    private static Health HealthDuringWork(Work work) =>
        work.Failure is { } failure ? new Health.Stalled(failure.Code, failure.Explanation) : work.ToProgress();

    /// <summary>
    /// Returns the health while no worker is known to be applying a change, possibly because the worker was just
    /// killed. A generation therefore becomes ready only after all its generated objects were observed in the desired
    /// state and all partitions were moved, and a stalled generation stays stalled. Any later difference is drift,
    /// which the reconciler detects.
    /// </summary>
    private static Health HealthWhenIdle(
        KafkaCluster cluster,
        KubeObject live,
        ClusterNodes nodes,
        ObservedState observed
    )
    {
        var areObjectsApplied = WereObjectsApplied(cluster, live) || !HasOutdatedObjects(cluster, live, observed);
        var areReady = areObjectsApplied && nodes.IsSettled;
        if (areReady && PendingSettings.Exist(live))
        {
            const string Message = "the running brokers have not confirmed the changed configuration";
            return new Health.Retrying(PendingSettings.Reason, Message) { IsRetryPending = true };
        }

        var work = FindPhasedWork(cluster, observed) ?? (areReady ? FindPendingWork(cluster, live, observed) : null);
        if (areReady && work is null)
        {
            var clauses =
                DescribeVersionMismatch(cluster, nodes)
                + DescribeRouteProblem(cluster, observed)
                + PodProblems.DescribeSkippedDownload(live.Key.Namespace, live.Key.Name, observed);
            return new Health.Ready("AllNodesReady", $"{CountReady(nodes)} nodes are ready{clauses}");
        }

        if (FindTrueCondition(cluster, live, "Stalled") is { } stalled)
            return new Health.Stalled(stalled.Reason, stalled.MessageWithoutPods());
        if (work is not null)
            return work;
        if (areObjectsApplied)
        {
            return nodes.Roles.All(role => role.IsCurrent) || HasOutdatedObjects(cluster, live, observed)
                ? new Health.Progressing(ReconcileProgress.NodesNotReady, DescribeUnreadyNodes(nodes))
                : new Health.Progressing(NodesOutdated, "a rolling restart is in progress");
        }

        var pvcs = VolumeExpansion.Of(cluster, observed);
        return pvcs.Any(pvc => !pvc.IsExpanded)
            ? new Health.Progressing("VolumesGrowing", VolumeExpansion.Describe(pvcs))
            : new Health.Progressing("ObjectsOutdated", "the generated objects do not match the spec yet");
    }

    /// <summary>
    /// Returns whether all objects of this generation were once observed in the desired state, so that any later
    /// difference is drift. The reason <c>NodesOutdated</c> is reported only after that point, so it counts too.
    /// Otherwise, a manual change that is observed before the StatefulSet controller handles it would look like
    /// unfinished work. Likewise, that reason is not reported while objects differ or a StatefulSet is missing, because
    /// it would hide the drift.
    /// </summary>
    private static bool WereObjectsApplied(KafkaCluster cluster, KubeObject live) =>
        FindTrueCondition(cluster, live, "Ready") is not null
        || FindTrueCondition(cluster, live, "Reconciling")?.Reason
            is ReconcileProgress.NodesNotReady
                or NodesOutdated
                or PartitionsMoving
                or PendingSettings.Reason;

    /// <summary>Returns the condition if it is True for the current generation, and otherwise null.</summary>
    private static Condition? FindTrueCondition(KafkaCluster cluster, KubeObject live, string type) =>
        cluster.Status?.Conditions.FirstOrDefault(condition =>
            condition.Type == type && condition.Status == "True" && condition.ObservedGeneration == live.Generation
        );

    /// <summary>
    /// Returns whether the generated objects differ from the spec. A spec that another field manager wrote is not
    /// active until a worker adopts it, so until then the desired objects are unknown and the result is false.
    /// </summary>
    private static bool HasOutdatedObjects(KafkaCluster cluster, KubeObject live, ObservedState observed) =>
        IsSpecActive(live) && !ClusterObjects.Of(cluster, live.Uid, observed).AreUpToDate;

    /// <summary>Describes the work that is left although all nodes are ready; null if there is none.</summary>
    private static Health.Progressing? FindPendingWork(KafkaCluster cluster, KubeObject live, ObservedState observed)
    {
        if (ScalingRecord.Of(live) is not null)
            return new(PartitionsMoving, "partitions are being reassigned because brokers were added or removed");
        if (AwaitsRuntimeSettings(cluster, live, observed))
            return new(ReconcileProgress.NotMadeYet, "the quotas or log levels are not set yet");
        return InternalTopics.Plan(cluster, live) is not null && IsSpecActive(live)
            ? new(ReconcileProgress.NotMadeYet, "Kafka's internal topics are not replicated as configured yet")
            : null;
    }

    /// <summary>
    /// Returns whether Kafka has yet to confirm the quotas or log levels of the active spec. A pod that was down during
    /// the change does not count, because it may stay down.
    /// </summary>
    private static bool AwaitsRuntimeSettings(KafkaCluster cluster, KubeObject live, ObservedState observed) =>
        (
            QuotaPlanning.FindUnconfirmed(cluster, live).Count > 0
            || (
                !WereObjectsApplied(cluster, live)
                && NodeLogLevels.Of(cluster, observed).Any(node => node.Desired.IsDue)
            )
        ) && IsSpecActive(live);

    private static bool IsSpecActive(KubeObject live) =>
        UnmanagedResources.IsAdopted(live) || !HasOtherSpecManagers(live);

    private static bool HasOtherSpecManagers(KubeObject live) =>
        live.At("metadata", "managedFields") is { } entries
        && entries
            .EnumerateArray()
            .Any(entry =>
                !entry.GetProperty("manager").ValueEquals(MetadataKeys.FieldManager)
                && entry.TryGetProperty("fieldsV1", out var fields)
                && fields.TryGetProperty("f:spec", out _)
            );

    private static string DescribeUnreadyNodes(ClusterNodes nodes) =>
        nodes.Roles.SelectMany(role => role.Unready).ToImmutableArray() is { IsEmpty: false } unready
            ? $"{CountReady(nodes)} of {nodes.Roles.Sum(role => role.Desired)} nodes are ready; "
                + "waiting for "
                + $"{string.Join(", ", unready.Select(name => nodes.Nodes.FirstOrDefault(node => node.Pod.Name == name)?.Describe() ?? name))}"
            : "a rolling restart is in progress";

    /// <summary>
    /// Returns a clause for the Ready message if a node runs a release other than <c>spec.version</c>.
    /// </summary>
    private static string DescribeVersionMismatch(KafkaCluster cluster, ClusterNodes nodes)
    {
        var other = nodes
            .Nodes.Select(node => RunningVersion.Of(node.Pod, cluster.Status?.Releases))
            .FirstOrDefault(version => version is not null && version != cluster.Spec.Version);
        return other is null ? "" : $", but the image has Kafka {other} and spec.version is {cluster.Spec.Version}";
    }

    /// <summary>Returns a clause for the Ready message if the clients of a listener cannot connect.</summary>
    private static string DescribeRouteProblem(KafkaCluster cluster, ObservedState observed) =>
        new ClusterIdentity(cluster, "")
            .Listeners.Select(listener => ListenerAddresses.FindProblem(listener, observed))
            .Where(problem => problem is not null)
            .Select(problem => $", but {problem}")
            .FirstOrDefault("");

    private static Health.Progressing? FindPhasedWork(KafkaCluster cluster, ObservedState observed)
    {
        cluster = ClusterLayout.AddPoolsTo(cluster, observed);
        if (MigrationPlanning.Plan(cluster) is { } migration)
            return new Health.Progressing("Migrating", $"the migration is in the phase {migration.Record.Phase}");
        if (NodeSplit.IsInProgress(cluster) && CombinedNodes.FindControllers(cluster, observed) is not null)
            return new Health.Progressing("Converting", "the quorum is moving between the brokers and the controllers");
        return SecurityPlanning.Plan(cluster) is { Conversion: { IsStored: true } conversion }
            ? new Health.Progressing("Converting", $"the change of the security is in the phase {conversion.Phase}")
            : null;
    }

    private static int CountReady(ClusterNodes nodes) => nodes.Roles.Sum(role => role.Ready);
}
