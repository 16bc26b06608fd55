using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Healing;
using GitOpsKafka.Core.Kinds.Clusters.Quotas;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;
using GitOpsKafka.Tests.Simulation.Operations;
using GitOpsKafka.Tests.Support.Generated.Model;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;
using GitOpsKafka.Tests.Support.Generated.Model.Oracles;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Simulation.Generated.Matrix;

/// <summary>
/// Runs one operation with at most one disturbance. It reads the records as JSON, and checks them against the simulated
/// servers and the audit log.
/// </summary>
internal sealed class MatrixRun(OperatedCluster cluster, MatrixOperation operation, Disturbance? disturbance)
{
    private static readonly TimeSpan SuspensionTime = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan TimeLimit = TimeSpan.FromMinutes(40);

    /// <summary>Shorter than the hour after which the worker repeats a canceled action.</summary>
    private static readonly TimeSpan QuietTime = TimeSpan.FromMinutes(2);

    /// <summary>By then, the reconciler has fetched a commit.</summary>
    private static readonly TimeSpan FetchTime = TimeSpan.FromSeconds(90);

    private static readonly QuotaEntity DefaultUser = new() { User = QuotaName.Default };
    private static readonly QuotaLimits ManualQuota = new() { RequestPercentage = 5 };

    private readonly List<Failure> _failures = [];
    private readonly TargetedFaults _faults = new(cluster.Platform.Environment);
    private Task? _disturbing;
    private TimeSpan _startedAt;
    private TimeSpan? _resumeAt;
    private TimeSpan? _revertedAt;
    private bool _wasAchieved;
    private bool _hasUndoneRevert;
    private bool _wasCanceledInTime;
    private bool _wasWithdrawnInTime;

    public IReadOnlyList<RecordedWrite> Writes => _faults.Writes;

    private IEnumerable<KubeObject> Records =>
        cluster
            .All(ResourceType.KafkaOperations)
            .Where(record => record.Text("spec", "type") != "user-history")
            .Where(record => operation.IsApproval || record.Text("spec", "type") != "approval");

    /// <summary>The times of the effects. Only Kafka knows whether a request that it has accepted has changed anything.</summary>
    private IEnumerable<TimeSpan> Effects =>
        operation.Effect.EndsWith("KafkaCluster", StringComparison.Ordinal)
            ? from write in cluster.Platform.Writes
            where
                write.HadEffect
                && write.Time >= _startedAt
                && write.Detail.Split(' ')[0] == operation.Effect.Split(' ')[0]
            where !WriteMatching.IsCanaryTopic(write.Target)
            select write.Time
            : from recorded in Writes
            where recorded.HadEffect && recorded.Write.Kind == operation.Effect
            select recorded.Time;

    private (string Type, string Annotation, string Value) SecondRequest =>
        operation.Type == "rebalance"
            ? ("replacement", ClusterRequest.Replace.Annotation, "2")
            : ("rebalance", ClusterRequest.Rebalance.Annotation, "all");

    private bool HasConverged =>
        FindCluster() is { IsStatusCurrent: true } live
        && live.IsConditionTrue("Ready")
        && !live.IsConditionTrue("Reconciling")
        && !live.IsConditionTrue("Blocked");

    private int EffectCount => Effects.Count();

    /// <param name="point">The write after which the disturbance happens; null for none.</param>
    public async Task<List<Failure>> RunAsync(ProcessWrite? point)
    {
        await cluster.Platform.CreateAsync(Prerequisites.For([new HistoryStep("", operation.Before)]));
        await PushAsync(operation.Before);
        Assert.True(await cluster.Platform.SettleAsync());
        await operation.PrepareAsync(cluster);
        cluster.Platform.DecoratePorts = _faults.Decorate;
        cluster.Platform.Kill(ControlledProcess.Worker);
        cluster.Platform.Kill(ControlledProcess.Reconciler);
        await cluster.WaitAsync(minutes: 1);
        _startedAt = _faults.Now;
        _faults.Arm(point is null ? null : new Callback(point, () => _disturbing = DisturbAsync()));

        operation.Provoke?.Invoke(cluster);
        if (operation.Request is var (name, value))
            await RequestAsync(name, value);
        if (operation.After is { } files)
            await PushAsync(files);
        await WaitForResultsAsync();

        if (point is not null && _disturbing is null)
            return [new Failure("the write of the disturbance did not occur", $"{point}")];
        await (_disturbing ?? Task.CompletedTask);
        return [.. _failures, .. CheckAuditLog(), .. CheckResult()];
    }

    private static string PhaseOf(KubeObject record) => record.At("status", "phase")!.Value.GetString()!;

    private static bool IsFinished(KubeObject record) => PhaseOf(record) is not ("Waiting" or "Running");

    private Task<string> PushAsync(ImmutableSortedDictionary<string, string> files) =>
        cluster.Platform.PushAsync(new HistoryStep("Edit", files));

    /// <param name="value">Null to remove the annotation.</param>
    private async Task RequestAsync(string name, string? value)
    {
        var options = ApplyOptions.CliPatch with { FieldManager = "kubectl-annotate" };
        if (operation.AnnotatedPod is null)
            await cluster.Platform.CauseAsync(new Incident.ResourceAnnotated(operation.Resource, name, value));
        else if (cluster.Pod(operation.AnnotatedPod) is { } pod)
            await cluster.Kubernetes.ApplyAsync(pod.ToAnnotationPatch(name, value), options, default);
    }

    private async Task WaitForResultsAsync()
    {
        var quietSince = _startedAt;
        while (_faults.Now - quietSince < QuietTime && _faults.Now - _startedAt < TimeLimit)
        {
            await cluster.Platform.WaitAsync(TimeSpan.FromSeconds(2));
            Observe();
            var mustWait = operation.Release is not null || operation.IsApproval;
            var isHeld = mustWait && _faults.Now - _startedAt < SuspensionTime - FetchTime / 3;
            if (!isHeld)
                operation.Release?.Invoke(cluster);
            if (_resumeAt < _faults.Now)
                await SuspendAsync(isSuspended: false);
            await ApproveFinalizationAsync();
            if (operation.IsApproval && !isHeld)
                await ApproveChangeAsync();
            // The revert of a final migration is blocked, and the status names this remedy.
            if (!_hasUndoneRevert && FindCluster()?.FindTrueCondition("Blocked")?.Reason == "ModeChange")
            {
                _hasUndoneRevert = true;
                await PushAsync(operation.After!);
            }

            if (
                isHeld
                || _resumeAt is not null
                || !(operation.Converges ? HasConverged : Records.Any())
                || !Records.All(IsFinished)
            )
                quietSince = _faults.Now;
        }
    }

    private void Observe()
    {
        _wasAchieved |= operation.IsAchieved(cluster);
        if (_wasAchieved && Records.Any(record => PhaseOf(record) == "Succeeded"))
            operation.Continue?.Invoke(cluster);
    }

    /// <summary>The approver waits until the finalization is all that is left.</summary>
    private async Task ApproveFinalizationAsync()
    {
        if (
            FindCluster() is { } live
            && live.FindTrueCondition("Blocked")?.Reason == "FinalizeNotApproved"
            && live.Annotation("gitopskafka.io/approve") is null
        )
            await AnnotateAsync(live, "approve", $"{live.At("status", "approval", "result")} until 2099-01-01");
    }

    private async Task ApproveChangeAsync()
    {
        if (
            cluster.Kubernetes.Store.Find(ResourceKinds.ObjectOf(operation.Resource))?.Object is { } live
            && live.FindTrueCondition("Blocked")?.Reason == NeededApproval.Code
            && live.Annotation(MetadataKeys.Approve) is null
        )
            await SimulatedApprover.ApproveAsync(cluster.Kubernetes, operation.Resource);
    }

    private async Task DisturbAsync()
    {
        Observe();
        switch (disturbance)
        {
            case Disturbance.Crash:
                _faults.Worker.Crash();
                break;
            case Disturbance.Cancellation:
                foreach (var record in Records.Where(record => !IsFinished(record)))
                {
                    _wasCanceledInTime |= PhaseOf(record) == "Waiting" && operation.IsCancelable;
                    await AnnotateAsync(record, "cancel", "true");
                }

                break;
            case Disturbance.Revert when operation.Request is var (name, _):
                // A replacement completes once it has begun.
                var hasBegun = operation.Type == "replacement" && Records.Any(record => PhaseOf(record) != "Waiting");
                _wasWithdrawnInTime = operation.IsAtomic && EffectCount == 0 && !hasBegun;
                await RequestAsync(name, value: null);
                break;
            case Disturbance.Revert or Disturbance.SuspendedRevert:
                _revertedAt = _faults.Now;
                if (disturbance is Disturbance.SuspendedRevert)
                    await SuspendAsync(isSuspended: true);
                await PushAsync(operation.Before);
                break;
            case Disturbance.Rename:
                await PushAsync(operation.Renamed!);
                break;
            case Disturbance.ResourceSuspension or Disturbance.SourceSuspension:
                await SuspendAsync(isSuspended: true);
                break;
            case Disturbance.Recreation:
                if (Exists(operation.Resource))
                    await cluster.Platform.CauseAsync(new Incident.ResourceDeleted(operation.Resource));
                break;
            default:
                var (_, annotation, value) = SecondRequest;
                await cluster.Platform.CauseAsync(
                    new Incident.ResourceAnnotated(OperatedCluster.Key, annotation, value)
                );
                break;
        }
    }

    private KubeObject? FindCluster() => cluster.Find(ResourceKinds.Clusters, OperatedCluster.Key.Name);

    private bool Exists(ResourceKey key) => cluster.Kubernetes.Store.Find(ResourceKinds.ObjectOf(key)) is not null;

    /// <summary>A suspension must also keep a quota that is changed by hand, whatever the running operation does.</summary>
    private async Task SuspendAsync(bool isSuspended)
    {
        _resumeAt = isSuspended ? _faults.Now + SuspensionTime : null;
        if (operation.DeclaresQuota && !isSuspended && cluster.Kafka.Quotas.All[DefaultUser] != ManualQuota)
            _failures.Add(new Failure("drift was reverted during a suspension", $"{DefaultUser}"));

        var value = isSuspended ? "true" : "false";
        if (disturbance == Disturbance.ResourceSuspension)
        {
            await cluster.Platform.CauseAsync(
                new Incident.ResourceAnnotated(operation.Resource, MetadataKeys.Suspend, isSuspended ? value : null)
            );
        }
        else
        {
            var source = cluster.Kubernetes.Store.Find(RepositoryConfigMap.KeyIn("gitopskafka"))!.Object;
            await AnnotateAsync(source, "suspend", value);
        }

        if (operation.DeclaresQuota && isSuspended)
            await cluster.Admin.SetQuotaAsync(DefaultUser, ManualQuota, default);
    }

    private Task<KubeObject> AnnotateAsync(KubeObject live, string name, string value)
    {
        var annotations = new JsonObject { [$"gitopskafka.io/{name}"] = value };
        var patch = live.ToApplyPatch("metadata", new JsonObject { ["annotations"] = annotations });
        return cluster.Kubernetes.ApplyAsync(patch, new ApplyOptions($"kubectl-{name}"), default);
    }

    private IEnumerable<Failure> CheckAuditLog()
    {
        var results = cluster
            .Platform.Events.OfType<PlatformEvent.OperationDecided>()
            .Where(decided => decided.Decision != "Approved")
            .DistinctBy(decided => decided.EventId)
            .ToLookup(decided => $"{decided.Operation} {decided.Attempt}", decided => decided.Decision);
        foreach (var record in Records)
        {
            var logged = results[$"{record.Key.Namespace}/{record.Key.Name} {record.At("status", "attempt")}"];
            if (!IsFinished(record))
                yield return new Failure("an operation has no result", $"{record.At("spec")} {record.At("status")}");
            else if (!logged.SequenceEqual([PhaseOf(record)]))
                yield return new Failure(
                    "the audit log differs from a record",
                    $"{PhaseOf(record)}: {string.Join(", ", logged)}"
                );
        }

        if (Exists(OperatedCluster.Key) && AnnotatedRequest.In(cluster.Live).FirstOrDefault() is { } left)
            yield return new Failure("an annotation remains", left.Name);
    }

    private IEnumerable<Failure> CheckResult()
    {
        var own = Records
            .Where(record => record.At("spec")?.Text("type") == operation.Type)
            .OrderBy(record => record.At("metadata")?.Text("creationTimestamp"))
            .ThenBy(record => record.At("spec")?.Text("request"))
            .ToList();
        var phases = own.ConvertAll(PhaseOf);
        var detail =
            $"{string.Join(", ", own.Select(record => $"{PhaseOf(record)} ({record.At("status")?.Text("message")})"))} after {EffectCount} effects";
        var mayStop =
            disturbance
                is Disturbance.Revert
                    or Disturbance.SuspendedRevert
                    or Disturbance.Recreation
                    or Disturbance.Rename
            || (disturbance is Disturbance.Cancellation && operation.IsCancelable);
        if (operation.Converges && !mayStop && !(HasConverged && operation.IsAchieved(cluster)))
            yield return new Failure("the cluster has not converged", cluster.Status);
        if (!mayStop && !phases.SequenceEqual(operation.Converges ? [] : ["Succeeded"]))
            yield return new Failure("the operation has not succeeded exactly once", detail);
        if (phases is ["Succeeded", ..] && !_wasAchieved)
            yield return new Failure("the servers contradict a success", detail);
        if (operation.IsApproval && !mayStop && EffectCount == 0)
            yield return new Failure("the approved change was not applied", detail);
        if (operation.IsAtomic && EffectCount > 1)
            yield return new Failure("an effect was repeated", detail);
        if (operation.IsAtomic && EffectCount > 0 && !phases.Intersect(["Succeeded", "Unconfirmed"]).Any())
            yield return new Failure("the result denies an effect", detail);
        if (_wasCanceledInTime && (EffectCount > 0 || !phases.SequenceEqual(["Canceled"])))
            yield return new Failure("a canceled operation has started", detail);
        if (
            (_wasWithdrawnInTime && EffectCount > 0)
            || (operation.IsAtomic && Effects.Any(time => time > _revertedAt + FetchTime))
        )
            yield return new Failure("a withdrawn operation has started", detail);
        if (
            disturbance is Disturbance.SecondOperation
            && !Records.Any(record =>
                PhaseOf(record) == "Succeeded" && record.Text("spec", "type") == SecondRequest.Type
            )
        )
            yield return new Failure("the second operation was lost", detail);
    }

    private sealed record Callback(ProcessWrite Write, Action Act) : Fault(Write)
    {
        protected override string Name => "disturbance";

        public override void AfterWrite(TargetedFaults faults) => Act();
    }
}
