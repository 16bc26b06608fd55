using System.Collections.Frozen;

namespace GitOpsKafka.Core.Events;

/// <summary>Maps each CloudEvents type to its record type. A test verifies that the map is complete.</summary>
public static class EventTypes
{
    public static FrozenDictionary<string, Type> ByName { get; } =
        new Dictionary<string, Type>
        {
            ["io.gitopskafka.revision.observed.v1"] = typeof(PlatformEvent.RevisionObserved),
            ["io.gitopskafka.revision.rejected.v1"] = typeof(PlatformEvent.RevisionRejected),
            ["io.gitopskafka.change.requested.v1"] = typeof(PlatformEvent.ChangeRequested),
            ["io.gitopskafka.change.blocked.v1"] = typeof(PlatformEvent.ChangeBlocked),
            ["io.gitopskafka.change.unblocked.v1"] = typeof(PlatformEvent.ChangeUnblocked),
            ["io.gitopskafka.change.confirmed.v1"] = typeof(PlatformEvent.ChangeConfirmed),
            ["io.gitopskafka.reconciliation.suspended.v1"] = typeof(PlatformEvent.ReconciliationSuspended),
            ["io.gitopskafka.reconciliation.resumed.v1"] = typeof(PlatformEvent.ReconciliationResumed),
            ["io.gitopskafka.change.started.v1"] = typeof(PlatformEvent.ChangeStarted),
            ["io.gitopskafka.change.progressed.v1"] = typeof(PlatformEvent.ChangeProgressed),
            ["io.gitopskafka.change.applied.v1"] = typeof(PlatformEvent.ChangeApplied),
            ["io.gitopskafka.change.failed.v1"] = typeof(PlatformEvent.ChangeFailed),
            ["io.gitopskafka.change.superseded.v1"] = typeof(PlatformEvent.ChangeSuperseded),
            ["io.gitopskafka.change.unchanged.v1"] = typeof(PlatformEvent.ChangeUnchanged),
            ["io.gitopskafka.drift.detected.v1"] = typeof(PlatformEvent.DriftDetected),
            ["io.gitopskafka.audit.recreated.v1"] = typeof(PlatformEvent.TopicRecreated),
            ["io.gitopskafka.write.started.v1"] = typeof(PlatformEvent.WriteStarted),
            ["io.gitopskafka.write.finished.v1"] = typeof(PlatformEvent.WriteFinished),
            ["io.gitopskafka.operation.decided.v1"] = typeof(PlatformEvent.OperationDecided),
            ["io.gitopskafka.disk.lost.v1"] = typeof(PlatformEvent.DiskLost),
            ["io.gitopskafka.gap.detected.v1"] = typeof(PlatformEvent.GapDetected),
            ["io.gitopskafka.gap.accepted.v1"] = typeof(PlatformEvent.GapAccepted),
            ["io.gitopskafka.checkpoint.stored.v1"] = typeof(PlatformEvent.CheckpointStored),
            ["io.gitopskafka.drill.finished.v1"] = typeof(PlatformEvent.DrillFinished),
            ["io.gitopskafka.restore.started.v1"] = typeof(PlatformEvent.RestoreStarted),
            ["io.gitopskafka.restore.finished.v1"] = typeof(PlatformEvent.RestoreFinished),
            [PlatformEvent.AdmissionReviewed.AllowedTypeName] = typeof(PlatformEvent.AdmissionReviewed),
            [PlatformEvent.AdmissionReviewed.DeniedTypeName] = typeof(PlatformEvent.AdmissionReviewed),
        }.ToFrozenDictionary();

    private static readonly FrozenDictionary<Type, string> Names = ByName
        .DistinctBy(entry => entry.Value)
        .ToFrozenDictionary(entry => entry.Value, entry => entry.Key);

    /// <summary>Returns the name of a type of event that has only one name.</summary>
    public static string NameOf<TEvent>()
        where TEvent : PlatformEvent => NameOf(typeof(TEvent));

    internal static string NameOf(Type type) => Names[type];
}
