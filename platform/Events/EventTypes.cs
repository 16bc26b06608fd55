using System.Collections.Frozen;

namespace GitOpsKafka.Platform.Events;

/// <summary>Maps each CloudEvents type to its record type. A test verifies that the map is complete.</summary>
internal static class EventTypes
{
    public static FrozenDictionary<string, Type> ByName { get; } =
        new Dictionary<string, Type>
        {
            [PlatformEvent.RevisionObserved.TypeName] = typeof(PlatformEvent.RevisionObserved),
            [PlatformEvent.RevisionRejected.TypeName] = typeof(PlatformEvent.RevisionRejected),
            [PlatformEvent.ChangeRequested.TypeName] = typeof(PlatformEvent.ChangeRequested),
            [PlatformEvent.ChangeBlocked.TypeName] = typeof(PlatformEvent.ChangeBlocked),
            [PlatformEvent.ChangeUnblocked.TypeName] = typeof(PlatformEvent.ChangeUnblocked),
            [PlatformEvent.ChangeConfirmed.TypeName] = typeof(PlatformEvent.ChangeConfirmed),
            [PlatformEvent.ReconciliationSuspended.TypeName] = typeof(PlatformEvent.ReconciliationSuspended),
            [PlatformEvent.ReconciliationResumed.TypeName] = typeof(PlatformEvent.ReconciliationResumed),
            [PlatformEvent.ChangeStarted.TypeName] = typeof(PlatformEvent.ChangeStarted),
            [PlatformEvent.ChangeProgressed.TypeName] = typeof(PlatformEvent.ChangeProgressed),
            [PlatformEvent.ChangeApplied.TypeName] = typeof(PlatformEvent.ChangeApplied),
            [PlatformEvent.ChangeFailed.TypeName] = typeof(PlatformEvent.ChangeFailed),
            [PlatformEvent.ChangeSuperseded.TypeName] = typeof(PlatformEvent.ChangeSuperseded),
            [PlatformEvent.ChangeUnchanged.TypeName] = typeof(PlatformEvent.ChangeUnchanged),
            [PlatformEvent.DriftDetected.TypeName] = typeof(PlatformEvent.DriftDetected),
            [PlatformEvent.TopicRecreated.TypeName] = typeof(PlatformEvent.TopicRecreated),
            [PlatformEvent.WriteStarted.TypeName] = typeof(PlatformEvent.WriteStarted),
            [PlatformEvent.WriteFinished.TypeName] = typeof(PlatformEvent.WriteFinished),
            [PlatformEvent.OperationDecided.TypeName] = typeof(PlatformEvent.OperationDecided),
            [PlatformEvent.DiskLost.TypeName] = typeof(PlatformEvent.DiskLost),
            [PlatformEvent.GapDetected.TypeName] = typeof(PlatformEvent.GapDetected),
            [PlatformEvent.GapAccepted.TypeName] = typeof(PlatformEvent.GapAccepted),
            [PlatformEvent.CheckpointStored.TypeName] = typeof(PlatformEvent.CheckpointStored),
            [PlatformEvent.DrillFinished.TypeName] = typeof(PlatformEvent.DrillFinished),
            [PlatformEvent.RestoreStarted.TypeName] = typeof(PlatformEvent.RestoreStarted),
            [PlatformEvent.RestoreFinished.TypeName] = typeof(PlatformEvent.RestoreFinished),
            [PlatformEvent.AdmissionReviewed.AllowedTypeName] = typeof(PlatformEvent.AdmissionReviewed),
            [PlatformEvent.AdmissionReviewed.DeniedTypeName] = typeof(PlatformEvent.AdmissionReviewed),
        }.ToFrozenDictionary();

    private static readonly FrozenDictionary<Type, string> Names = ByName
        .DistinctBy(entry => entry.Value)
        .ToFrozenDictionary(entry => entry.Value, entry => entry.Key);

    /// <summary>Returns the name of a type of event that has only one name.</summary>
    public static string NameOf(Type type) => Names[type];
}
