using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Backups;

/// <summary>The location from which a restore reads, with the Secrets that give access to it. Immutable.</summary>
public sealed record RestoreSource(
    [property: Required, Description("The location of the backup.")] BackupStorage Storage,
    [property: Description("The reference to the key of the backup.")] BackupEncryption? Encryption
)
{
    /// <summary>Returns the source that a restore has once the revision is applied.</summary>
    /// <returns>Null if the restore references a KafkaBackup that is neither in the revision nor live.</returns>
    public static RestoreSource? Find(KafkaRestore restore, Revision revision, ObservedState observed)
    {
        if (restore.Spec.BackupRef is not { } reference)
            return Of(restore);
        if (ResourceKey.TryOf(KafkaBackup.KindName, restore.Metadata.Namespace, reference.Name) is not { } key)
            return null;
        if (revision.Resources.TryGetValue(key, out var desired))
            return Of(desired.Value);
        return observed.Find(ResourceKinds.ObjectOf(key)) is { } live ? Of(BackupResources.Read(live)) : null;
    }

    /// <summary>Returns whether a live backup or restore in the namespace has exactly this source.</summary>
    public bool IsUsedIn(string @namespace, ObservedState observed) =>
        observed
            .OfType(ResourceKinds.Backups)
            .Values.Concat(observed.OfType(ResourceKinds.Restores).Values)
            .Any(live => live.Key.Namespace == @namespace && Of(BackupResources.Read(live)) == this);

    private static RestoreSource? Of(Resource? resource) =>
        resource switch
        {
            KafkaBackup backup => new RestoreSource(backup.Spec.Storage, backup.Spec.Encryption),
            KafkaRestore { Spec: { Storage: { } storage } spec } => new RestoreSource(storage, spec.Encryption),
            _ => null,
        };
}
