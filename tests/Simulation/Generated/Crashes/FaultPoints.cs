using GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;
using GitOpsKafka.Tests.Support.Generated.Model.Oracles;

namespace GitOpsKafka.Tests.Simulation.Generated.Crashes;

/// <summary>Plans the faults of a workload from the writes of its reference run.</summary>
internal static class FaultPoints
{
    private static readonly string[] Processes = [ControlledProcess.Worker, ControlledProcess.Reconciler];

    /// <summary>A platform at rest repeats its reads within this time.</summary>
    private static readonly TimeSpan PollTime = TimeSpan.FromSeconds(65);

    /// <param name="step">The reference run that ends after the operation.</param>
    /// <param name="whole">Returns the reference run that includes the next commit.</param>
    public static List<Fault> Plan(Workload workload, ReferenceRecord step, Func<ReferenceRecord> whole)
    {
        var writes = step.Writes;
        // An outdated view needs a change that it can miss. The first write of each kind stands for its kind.
        var changes = writes
            .Where(recorded => recorded.HadEffect && recorded.Write.Channel != WriteChannel.EventTopic)
            .Select(recorded => recorded.Write)
            .DistinctBy(write => (write.Process, write.Kind))
            .ToList();
        var start = writes[0].Write;
        return
        [
            .. Crashes(writes),
            .. OldCaches(workload, start, changes),
            .. changes.Where(LaggingBroker.CanMiss).SelectMany(write => OldMetadata(write, step, whole())),
            .. HiddenEvents(workload, start, changes),
        ];
    }

    /// <summary>Plans the loss of all conditions after each status write and deletion, with and without a restart.</summary>
    public static List<Fault> PlanErasures(IReadOnlyList<RecordedWrite> writes) =>
        [
            .. from recorded in writes
            where recorded is { HadEffect: true, Write: { Operation: "status" } or { IsDeletion: true } }
            from restarts in (bool[])[false, true]
            select new Fault.ConditionsErased(recorded.Write, restarts),
        ];

    /// <summary>
    /// Plans a crash before and after each write. A crash discards everything in a process, so its result depends only
    /// on what the process has written and on the time. Two points that agree in both are therefore the same point.
    /// </summary>
    private static IEnumerable<Fault> Crashes(IReadOnlyList<RecordedWrite> writes)
    {
        foreach (var ofProcess in writes.GroupBy(recorded => recorded.Write.Process))
        {
            RecordedWrite? previous = null;
            foreach (var recorded in ofProcess)
            {
                if (previous?.Time != recorded.Time || previous.ConsumerOffsets != recorded.ConsumerOffsets)
                    yield return new Fault.CrashBefore(recorded.Write);
                if (recorded.HadEffect)
                    yield return new Fault.CrashAfter(recorded.Write);
                previous = recorded;
            }
        }
    }

    private static IEnumerable<Fault> OldCaches(Workload workload, ProcessWrite start, List<ProcessWrite> changes)
    {
        if (!workload.Setup.IsEmpty)
        {
            yield return new Fault.CachesGoBack(start, ControlledProcess.Worker);
            yield return new Fault.CachesGoBack(start, ControlledProcess.Reconciler);
        }

        yield return new Fault.CachesGoBack(start, Process: null);
        foreach (var write in changes.Where(IsWatched))
        {
            yield return new Fault.StaleSuccessor(write);
            if (write.IsDeletion)
                yield return new Fault.CachesGoBack(write, Process: null);
        }
    }

    /// <summary>Old metadata can affect a process only while it reads the metadata of that cluster.</summary>
    private static IEnumerable<Fault> OldMetadata(ProcessWrite write, ReferenceRecord step, ReferenceRecord whole)
    {
        if (step.ReadsClusterOf(write, after: step.Writes.First(recorded => recorded.Write == write).Time))
            yield return new Fault.KafkaLags(write);
        if (whole.ReadsClusterOf(write, after: step.EndTime))
            yield return new Fault.KafkaLagsAtNextCommit(write);
        if (whole.ReadsClusterOf(write, after: whole.EndTime - PollTime))
            yield return new Fault.KafkaGoesBack(write);
    }

    private static IEnumerable<Fault> HiddenEvents(Workload workload, ProcessWrite start, List<ProcessWrite> changes)
    {
        foreach (var process in Processes)
        {
            yield return new Fault.HiddenEvents(start, process, Kind: null, NextCommit.Omitted);
            if (workload.CanOverlap)
                yield return new Fault.HiddenEvents(start, process, Kind: null, NextCommit.DuringFault);
            foreach (var write in changes.Where(write => write.IsDeletion && IsWatched(write)))
                yield return new Fault.HiddenEvents(write, process, write.TargetKind, NextCommit.Omitted);
        }

        if (!workload.CanOverlap)
            yield break;
        foreach (var write in changes.Where(write => write.Operation != "status").Prepend(start).Distinct())
            yield return new Fault.Freeze(write);
    }

    private static bool IsWatched(ProcessWrite write) =>
        write.Channel == WriteChannel.Kubernetes
        && !(write.IsDeletion && ReportingWrites.IsReport($"kubernetes/{write.Target}"))
        && Clients.Kubernetes.Watching.WatchScope.All(null).Any(scope => scope.Type.Kind == write.TargetKind);
}
