namespace GitOpsKafka.Core.Planning.Live;

/// <summary>
/// Accepts what mutating admission changed in the pod settings, labels and annotations of one of our own resources.
/// No record is needed: if the live resource has the hash of the desired manifest and only our field manager owns a
/// differing value, admission wrote that value. Pure.
/// </summary>
public static class MutatedResource
{
    /// <summary>Returns whether admission changed the resource so that its generated objects may differ.</summary>
    public static bool IsMutated(KubeObject applied, KubeObject response) =>
        ObjectDiff.Between(applied, response, MetadataKeys.FieldManager, MetadataKeys.Provenance).Any(IsAcceptable);

    /// <summary>Moves the mutated values from the differences into the desired resource.</summary>
    internal static ResourceDifference Accept(ResourceDifference difference)
    {
        var desired = difference.Desired;
        if (difference is not { Deltas.IsEmpty: false, IsManifestApplied: true, Live: { } live } || desired.IsUnmanaged)
            return difference;
        var mutations = difference
            .Deltas.Where(delta => IsAcceptable(delta) && FieldOwners.IsAppliedByUs(live, delta.Path))
            .Where(delta => FieldOwners.Of(live, [delta]).IsEmpty)
            .ToImmutableArray();
        if (mutations.IsEmpty)
            return difference;

        var type = live.Key.Type;
        var liveJson = live.ToNode();
        var manifest = desired.Manifest.ToNode();
        foreach (var mutation in mutations)
            FieldPattern.Parse(mutation.Path).Copy(type, liveJson, manifest);
        var json = KubeObject.Of(type, manifest).Json;
        if (ResourceJson.TryRead(ResourceKinds.Get(type.Kind), json, out _) is not { } value)
            return difference;

        var mutated = desired with { Value = value };
        return difference with
        {
            Desired = Autoscaling.AdoptLiveReplicas(mutated, live),
            Deltas = difference.Deltas.RemoveAll(delta => mutations.Any(mutation => mutation.Path == delta.Path)),
        };
    }

    /// <summary>
    /// Excludes fields such as the version or the partition count: Git alone decides what happens to Kafka's data.
    /// </summary>
    private static bool IsAcceptable(FieldDelta delta)
    {
        if (delta.Before is null || delta.After is null || FieldPattern.TryParse(delta.Path) is not { } path)
            return false;
        return path.Steps switch
        {
            ["metadata", "labels" or "annotations", _] => !ProtectedFields.Contain(path),
            ["spec", "image" or "template" or "resources", ..] => true,
            ["spec", "brokers" or "controllers" or "zookeeper", "template" or "resources", ..] => true,
            ["spec", "brokerPools", _, "template" or "resources", ..] => true,
            _ => false,
        };
    }
}
