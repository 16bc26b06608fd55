using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Planning;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Clusters.Monitoring;
using GitOpsKafka.Worker.Clusters.Rolling;
using GitOpsKafka.Worker.Clusters.Scaling;
using GitOpsKafka.Worker.Clusters.Volumes;

namespace GitOpsKafka.Worker.Clusters;

/// <summary>
/// The state of one attempt to apply a change to a KafkaCluster, from its start to its outcome. Not thread-safe; held
/// only in memory.
/// </summary>
internal sealed class ClusterRun(RunContext context, DesiredResource desired) : ChangeRun(context, desired)
{
    public KafkaCluster Cluster => (KafkaCluster)Desired.Value;

    /// <summary>The maximum time without progress.</summary>
    public TimeSpan ProgressTimeout => DurationText.Parse(Cluster.Spec.Rolling.DeadlinePerNode);

    /// <summary>The newest observation; null before the first pass. A step may add to it for the later steps.</summary>
    public ClusterSnapshot? LastSnapshot { get; set; }

    /// <summary>The observation from which the steps of this pass decide.</summary>
    public ClusterSnapshot Snapshot => LastSnapshot ?? throw new InvalidOperationException("No pass has begun.");

    /// <summary>The remaining change; null if the live state matches the desired state.</summary>
    public Change? Change => Snapshot.Change;

    public ClusterNodes Nodes => Snapshot.Nodes;

    public ObservedState Observed => Snapshot.Observed;

    /// <summary>The KafkaCluster as this pass has observed it; null if it does not exist.</summary>
    public KubeObject? Live => Observed.Find(Desired.Manifest.Key);

    /// <summary>When the change began, which may be before this run. It is set in the first step.</summary>
    public DateTimeOffset ChangeStart { get; set; }

    public PauseState Pausing { get; } = new();

    /// <summary>Identifies the restarts for which the certificates were last reconciled.</summary>
    public string? PreparedRestarts { get; set; }

    public RestartCount Restarts { get; } = new();

    /// <summary>The timestamps at which the run has requested a resize, by the UID of the pod.</summary>
    public Dictionary<string, long> ResizeStarts { get; } = new(StringComparer.Ordinal);

    /// <summary>
    /// The UIDs of the pods whose restart was reported, so that a repeated decision is not reported twice.
    /// </summary>
    public HashSet<string> ReportedRestarts { get; } = new(StringComparer.Ordinal);

    /// <summary>
    /// Whether the change affects dynamic configuration, in which case the run queries the brokers for theirs. The
    /// brokers of a new cluster read their configuration from files. Other changes do not wait for an unreachable
    /// Kafka, because the reconciler detects configuration drift. A request without deltas restarts nodes, possibly for
    /// a setting that only the nodes report. A repeated request can be of that kind, although it has the first deltas.
    /// </summary>
    public bool AffectsDynamicSettings { get; } =
        context.Request is { Operation: ChangeOperation.Update, Deltas.IsEmpty: true } or { EarlierRequests: > 0 }
        || context.Request.Deltas.Any(delta =>
            delta.Path.StartsWith("kafka.", StringComparison.Ordinal)
            || IsDynamicSettingPath(delta.Path, (KafkaCluster)desired.Value)
        );

    /// <summary>Whether nodes of a running cluster were restarted or unready, which moves partition leaders.</summary>
    public bool HasRestartedNodes { get; set; }

    /// <summary>
    /// The timestamp at which all nodes were first seen settled after the restarts; null before that.
    /// </summary>
    public long? SettledAt { get; set; }

    /// <summary>Whether the run has finished the election of the preferred leaders.</summary>
    public bool IsLeaderElectionDone { get; set; }

    /// <summary>Kafka accepted the changed configuration, or the run continues without its validation.</summary>
    public bool IsValidationDone { get; set; }

    /// <summary>Whether the run has found a setting with which the brokers delete records sooner.</summary>
    public bool DeletesRecordsSooner { get; set; }

    /// <summary>Whether Kafka has confirmed the quotas, so that a rolling restart stops querying them.</summary>
    public bool AreQuotasSet { get; set; }

    /// <summary>Whether Kafka has confirmed that its internal topics need no write.</summary>
    public bool AreInternalTopicsMet { get; set; }

    /// <summary>Whether the nodes that had confirmed their log levels were compared and corrected.</summary>
    public bool AreLogLevelsCompared { get; set; }

    /// <summary>The running brokers have reported the desired dynamic configuration.</summary>
    public bool AreSettingsApplied { get; set; }

    /// <summary>The run updates the dynamic configuration, and the brokers are not known to have applied it.</summary>
    public bool AreSettingsPending =>
        AffectsDynamicSettings
        && !AreSettingsApplied
        && Request is { Operation: ChangeOperation.Update, Deltas.IsEmpty: false };

    /// <summary>
    /// A description of the configuration that was last sent to the brokers; null before the first attempt.
    /// </summary>
    public string? LastSentSettings { get; set; }

    /// <summary>
    /// What a change of <c>min.insync.replicas</c> waits for, as a phrase that follows "waiting for"; null if it does
    /// not wait.
    /// </summary>
    public string? MinIsrWaitReason { get; set; }

    /// <summary>The progress of the volume expansion that was last reported.</summary>
    public string LastExpansionProgress { get; set; } = "";

    /// <summary>Measures the write rates for the current rebalance request. Each request gets a new meter.</summary>
    public WriteRateMeter WriteMeter { get; set; } = new();

    public CatchUpProgress CatchUp { get; } = new();

    public LogDirProgress LogDirs { get; } = new();

    /// <summary>What the repairs, quotas and log levels of this pass wait for, to follow "waiting for".</summary>
    public List<string> RepairWaits { get; } = [];

    /// <summary>The nodes that this run has replaced or restarted in a repair.</summary>
    public HashSet<string> RepairedPods { get; } = new(StringComparer.Ordinal);

    /// <summary>Whether the change was requested only for a repair or an automatic action.</summary>
    public bool IsRepair =>
        Request.Cause.Reason is not null || Request.Deltas is [var only] && only.Path == ClusterRequest.Replace.Path;

    /// <summary>The number of consecutive passes that have ended with a conflict.</summary>
    public int Conflicts { get; set; }

    /// <summary>Why this pass could not update the records of the cluster; null if it could.</summary>
    public string? RecordFailure { get; set; }

    /// <summary>The waits that delay no later step, but only the end of the change.</summary>
    public IEnumerable<string> SideWaits => MinIsrWaitReason is null ? RepairWaits : [MinIsrWaitReason, .. RepairWaits];

    /// <summary>Whether the <see cref="IRestartGate"/> has allowed the next restart.</summary>
    public bool ArePasswordsChecked { get; set; }

    /// <summary>The timestamp at which the wait for lost passwords began; null if the run does not wait.</summary>
    public long? PasswordCheckStartedAt { get; set; }

    /// <summary>Whether Kafka has confirmed that no controller that must leave the quorum is still a voter.</summary>
    public bool AreExtraVotersRemoved { get; set; }

    /// <summary>The timestamp since which the quorum has had the desired voters; null if it has others.</summary>
    public long? VotersDoneAt { get; set; }

    /// <summary>Whether the registrations of the removed controllers have the features of the new release.</summary>
    public bool AreRemovedControllersRefreshed { get; set; }

    /// <summary>Whether a StatefulSet was deleted and has not been recreated yet.</summary>
    public bool IsRecreatingStatefulSet { get; set; }

    /// <summary>The node whose replacement this run has throttled; null if there is none.</summary>
    public int? ThrottledNode { get; set; }

    /// <summary>Whether the metadata version was raised and the status does not show it yet.</summary>
    public bool IsFinalizing { get; set; }

    /// <summary>
    /// Whether the run may end in favor of a newer change. Otherwise the newer change would be planned against an
    /// outdated state.
    /// </summary>
    public override bool CanBeSuperseded => !IsRecreatingStatefulSet && !IsFinalizing;

    /// <inheritdoc cref="ClusterSnapshot.FindEffect"/>
    public T? FindEffect<T>()
        where T : Effect => Snapshot.FindEffect<T>();

    /// <summary>Adds to <see cref="RepairWaits"/>, and lets the later steps run, which may end the wait.</summary>
    public ClusterStepResult WaitAside(string reason)
    {
        RepairWaits.Add(reason);
        return new ClusterStepResult.Continue();
    }

    /// <summary>
    /// Adopts the number of brokers of a plan that has postponed an autoscaler's scale-in, so that the steps treat the
    /// surplus brokers like all others. The reconciler requests the scale-in again after this run.
    /// </summary>
    public void KeepBrokersOf(Change? change)
    {
        if (
            change?.Desired is { IsScaledExternally: true, Value: KafkaCluster planned }
            && planned.Spec.Brokers.Replicas > Cluster.Spec.Brokers.Replicas
        )
            Desired = Autoscaling.WithReplicas(Desired, planned.Spec.Brokers.Replicas);
    }

    private static bool IsDynamicSettingPath(string path, KafkaCluster cluster) =>
        path.StartsWith("spec.config[", StringComparison.Ordinal)
            ? cluster.HasDynamicSetting(path["spec.config[".Length..^1])
            : path == "spec.config";

    public override StepResult Complete(ObservedState observed)
    {
        if (IsRequestCanceled(observed))
            return new Outcome.Superseded(0) { IsCanceled = true };
        return CompletedSteps.Count == 0 && FinalizePlanning.IsDone(Request.Deltas, observed.Find(Resource.Key))
            ? new Outcome.Applied([], IsResumed: true)
            : base.Complete(observed);
    }

    /// <summary>Returns whether the change was only for a request, which has ended without its effect.</summary>
    private bool IsRequestCanceled(ObservedState observed) =>
        Request.Deltas is [{ After: { ValueKind: JsonValueKind.String } value } only]
        && ClusterRequest.All.FirstOrDefault(request => request.Path == only.Path) is { } request
        && observed.Find(Resource.Key) is { } live
        && request
            .RecordsOf(live, observed)
            .LastOrDefault(record => value.ValueEquals(record.Spec.Target))
            ?.Status.Phase
            is OperationPhase.Canceled
                or OperationPhase.Withdrawn
                or OperationPhase.Rejected;
}
