using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Clusters.Healing;
using GitOpsKafka.Platform.Kinds.Clusters.Requests;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;
using GitOpsKafka.Tests.Simulation.Generated.Model;
using GitOpsKafka.Tests.Simulation.Operations;

namespace GitOpsKafka.Tests.Simulation.Generated.Matrix;

/// <summary>
/// Runs one operation with at most one disturbance. It reads the records as JSON, and judges them by the simulated
/// servers and the audit log.
/// </summary>
internal sealed class MatrixRun(OperatedCluster cluster, MatrixOperation operation, Disturbance? disturbance)
{
    private static readonly TimeSpan SuspensionTime = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan TimeLimit = TimeSpan.FromMinutes(40);

    /// <summary>Shorter than the hour after which the worker repeats a canceled action.</summary>
    private static readonly TimeSpan QuietTime = TimeSpan.FromMinutes(2);

    private readonly TargetedFaults _faults = new(cluster.Platform.Environment);
    private Task? _disturbing;
    private TimeSpan? _resumeAt;
    private bool _wasAchieved;
    private bool _hasUndoneRevert;
    private bool _wasCanceledInTime;
    private bool _wasWithdrawnInTime;

    public IReadOnlyList<RecordedWrite> Writes => _faults.Writes;

    private IEnumerable<KubeObject> Records => cluster.All(ResourceType.KafkaOperations);

    private int EffectCount => Writes.Count(recorded => recorded.HadEffect && recorded.Write.Kind == operation.Effect);

    /// <param name="point">The write after which the disturbance happens; null for none.</param>
    public async Task<List<Failure>> RunAsync(ProcessWrite? point)
    {
        cluster.Platform.DecoratePorts = _faults.Decorate;
        cluster.Platform.Kill(ControlledProcess.Worker);
        cluster.Platform.Kill(ControlledProcess.Reconciler);
        await cluster.WaitAsync(minutes: 1);
        _faults.Arm(point is null ? null : new Callback(point, () => _disturbing = DisturbAsync()));

        operation.Provoke?.Invoke(cluster);
        if (operation.Request is var (name, value))
            await cluster.AnnotateAsync(name, value);
        if (operation.After is { } spec)
            await cluster.PushAsync(spec);
        await WaitForResultsAsync();

        if (point is not null && _disturbing is null)
            return [new Failure("the write of the disturbance did not occur", $"{point}")];
        await (_disturbing ?? Task.CompletedTask);
        return [.. CheckAuditLog(), .. CheckResult()];
    }

    private static string PhaseOf(KubeObject record) => record.At("status", "phase")!.Value.GetString()!;

    private static bool IsFinished(KubeObject record) => PhaseOf(record) is not ("Waiting" or "Running");

    private async Task WaitForResultsAsync()
    {
        var (start, quietSince) = (_faults.Now, _faults.Now);
        while (_faults.Now - quietSince < QuietTime && _faults.Now - start < TimeLimit)
        {
            await cluster.Platform.WaitAsync(TimeSpan.FromSeconds(2));
            _wasAchieved |= operation.IsAchieved(cluster);
            if (_resumeAt < _faults.Now)
                await SuspendAsync(isSuspended: false);
            foreach (var record in Records.Where(AwaitsApproval))
                await AnnotateAsync(record, "approve", "1");
            // The revert of a final migration is blocked, and the record names this remedy.
            if (!_hasUndoneRevert && Records.Any(record => record.At("status")?.Text("reason") == "ModeChange"))
            {
                _hasUndoneRevert = true;
                await cluster.PushAsync(operation.After!);
            }

            if (_resumeAt is not null || !Records.Any() || !Records.All(IsFinished))
                quietSince = _faults.Now;
        }
    }

    /// <summary>The approver waits until the finalization is all that is left.</summary>
    private bool AwaitsApproval(KubeObject record) =>
        record.At("status")?.Text("reason") == "ApprovalRequired"
        && record.Annotation("gitopskafka.io/approve") is null
        && cluster.Find(ResourceKinds.Clusters, OperatedCluster.Key.Name)?.FindTrueCondition("Blocked")?.Reason
            == "FinalizeNotApproved";

    private async Task DisturbAsync()
    {
        _wasAchieved |= operation.IsAchieved(cluster);
        switch (disturbance)
        {
            case Disturbance.Crash:
                _faults.Worker.Crash();
                break;
            case Disturbance.Cancellation:
                foreach (var record in Records.Where(record => !IsFinished(record)))
                {
                    _wasCanceledInTime |= PhaseOf(record) == "Waiting" && operation.After is null;
                    await AnnotateAsync(record, "cancel", "true");
                }

                break;
            case Disturbance.Revert when operation.Request is var (name, _):
                _wasWithdrawnInTime =
                    operation.IsAtomic && EffectCount == 0 && NodeReplacement.RecordedIn(cluster.Live) is null;
                await cluster.Platform.CauseAsync(new Incident.ResourceAnnotated(OperatedCluster.Key, name, null));
                break;
            case Disturbance.Revert:
                await cluster.PushAsync(operation.Before);
                break;
            case Disturbance.ResourceSuspension or Disturbance.SourceSuspension:
                await SuspendAsync(isSuspended: true);
                break;
            case Disturbance.Recreation:
                await cluster.Platform.CauseAsync(new Incident.ResourceDeleted(OperatedCluster.Key));
                break;
            default:
                var (request, value) =
                    operation.Type == "rebalance" ? (ClusterRequest.Replace, "2") : (ClusterRequest.Rebalance, "all");
                await cluster.Platform.CauseAsync(
                    new Incident.ResourceAnnotated(OperatedCluster.Key, request.Annotation, value)
                );
                break;
        }
    }

    private Task SuspendAsync(bool isSuspended)
    {
        _resumeAt = isSuspended ? _faults.Now + SuspensionTime : null;
        var key =
            disturbance == Disturbance.SourceSuspension
                ? cluster.Platform.Events.OfType<PlatformEvent.RevisionObserved>().Last().About
                : OperatedCluster.Key;
        return cluster.Platform.CauseAsync(
            new Incident.ResourceAnnotated(key, MetadataKeys.Suspend, isSuspended ? "true" : null)
        );
    }

    private Task<KubeObject> AnnotateAsync(KubeObject record, string name, string value)
    {
        var annotations = new JsonObject { [$"gitopskafka.io/{name}"] = value };
        var patch = record.ToApplyPatch("metadata", new JsonObject { ["annotations"] = annotations });
        return cluster.Kubernetes.ApplyAsync(patch, new ApplyOptions($"kubectl-{name}"), default);
    }

    private IEnumerable<Failure> CheckAuditLog()
    {
        var results = cluster
            .Platform.Events.OfType<PlatformEvent.OperationDecided>()
            .Where(decided => decided.Decision != "Approved")
            .DistinctBy(decided => decided.EventId)
            .ToLookup(decided => decided.Operation, decided => decided.Decision);
        foreach (var record in Records)
        {
            var logged = results[$"{record.Key.Namespace}/{record.Key.Name}"];
            if (!IsFinished(record))
                yield return new Failure("an operation has no result", $"{record.At("spec")} {record.At("status")}");
            else if (!logged.SequenceEqual([PhaseOf(record)]))
                yield return new Failure(
                    "the audit log differs from a record",
                    $"{PhaseOf(record)}: {string.Join(", ", logged)}"
                );
        }

        if (
            ClusterRequest.All.FirstOrDefault(request =>
                (cluster.Live.Annotation(request.Annotation) ?? cluster.Live.Annotation(request.ReasonAnnotation))
                    is not null
            ) is
            { } left
        )
            yield return new Failure("an annotation remains", left.Annotation);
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
            disturbance is Disturbance.Revert or Disturbance.Recreation
            || (disturbance is Disturbance.Cancellation && operation.After is null);
        if (!mayStop && !phases.SequenceEqual(["Succeeded"]))
            yield return new Failure("the operation has not succeeded exactly once", detail);
        if (phases is ["Succeeded", ..] && !_wasAchieved)
            yield return new Failure("the servers contradict a success", detail);
        if (operation.IsAtomic && EffectCount > 1)
            yield return new Failure("an effect was repeated", detail);
        if (operation.IsAtomic && EffectCount > 0 && !phases.Intersect(["Succeeded", "Unconfirmed"]).Any())
            yield return new Failure("the result denies an effect", detail);
        if (_wasCanceledInTime && (EffectCount > 0 || !phases.SequenceEqual(["Canceled"])))
            yield return new Failure("a canceled operation has started", detail);
        if (_wasWithdrawnInTime && EffectCount > 0)
            yield return new Failure("a withdrawn operation has started", detail);
        if (disturbance is Disturbance.SecondOperation && Records.Count(record => PhaseOf(record) == "Succeeded") < 2)
            yield return new Failure("the second operation was lost", detail);
    }

    private sealed record Callback(ProcessWrite Write, Action Act) : Fault(Write)
    {
        protected override string Name => "disturbance";

        public override void AfterWrite(TargetedFaults faults) => Act();
    }
}
