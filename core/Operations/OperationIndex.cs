using System.Runtime.CompilerServices;

namespace GitOpsKafka.Core.Operations;

/// <summary>
/// Finds observed records without a scan, because one commit can delay thousands of deletions, each of which looks up
/// its records. Pure.
/// </summary>
public static class OperationIndex
{
    private static readonly ConditionalWeakTable<
        ImmutableDictionary<ObjectKey, KubeObject>,
        ILookup<string?, KubeObject>
    > ByResource = [];

    private static readonly ConditionalWeakTable<
        ImmutableDictionary<ObjectKey, KubeObject>,
        ILookup<ObjectKey, KubeObject>
    > Successors = [];

    /// <summary>Returns the resource in whose namespace the records of a resource are.</summary>
    public static ResourceKey ServerOf(KubeObject live) =>
        ResourceKinds.ParentOf(live) ?? ResourceKinds.ResourceOf(live.Key);

    /// <summary>Returns the valid records of a resource, oldest first, without those of a predecessor with its name.</summary>
    public static IEnumerable<KafkaOperation> RecordsOf(KubeObject live, ObservedState observed) =>
        Read(ObjectsOf(live, observed), live);

    /// <summary>Does not parse the finished records, of which each rotation of a user leaves one.</summary>
    public static IEnumerable<KafkaOperation> UnfinishedOf(KubeObject live, ObservedState observed) =>
        Read(
            ObjectsOf(live, observed)
                .Where(record =>
                    record.At("status")?.Text("phase")
                        is nameof(OperationPhase.Waiting)
                            or nameof(OperationPhase.Running)
                ),
            live
        );

    /// <summary>Returns the objects that name a resource, including invalid records and those of its predecessors.</summary>
    public static IEnumerable<KubeObject> ObjectsOf(KubeObject live, ObservedState observed)
    {
        if (!observed.Objects.TryGetValue(ResourceType.KafkaOperations, out var records))
            return [];
        var index = ByResource.GetValue(records, all => all.Values.ToLookup(one => one.At("spec")?.Text("resource")));
        return index[$"{ResourceKinds.ResourceOf(live.Key)}"];
    }

    /// <summary>Returns the object of the latest record of a request, or null if none was observed.</summary>
    public static KubeObject? FindLatest(ObjectKey first, ObservedState observed)
    {
        if (!observed.Objects.TryGetValue(ResourceType.KafkaOperations, out var records))
            return null;
        var successors = Successors.GetValue(records, all =>
            all.Values.Where(record => record.Key.Name.Contains('.'))
                .ToLookup(record => OperationKey.FirstOf(record.Key))
        );
        return successors[first].MaxBy(record => OperationKey.SequenceOf(record.Key))
            ?? records.GetValueOrDefault(first);
    }

    private static IEnumerable<KafkaOperation> Read(IEnumerable<KubeObject> objects, KubeObject live) =>
        objects
            .Where(record => (record.Label(KafkaOperation.ResourceUidLabel) ?? live.Uid) == live.Uid)
            .OrderBy(record => record.At("metadata")?.Text("creationTimestamp"), StringComparer.Ordinal)
            .ThenBy(record => OperationKey.SequenceOf(record.Key))
            .ThenBy(record => record.Key)
            .Select(KafkaOperation.Read)
            .OfType<KafkaOperation>();
}
