using GitOpsKafka.Core.Kinds;

namespace GitOpsKafka.Core.Planning;

/// <summary>
/// Lets an autoscaler or <c>kubectl scale</c> set the number of brokers or pods on the live resource, if the manifest
/// omits that number. A cluster also keeps the number of an earlier manifest. Pure.
/// </summary>
public static class Autoscaling
{
    /// <param name="live">The live resource; null if it does not exist.</param>
    /// <returns>The desired resource, with the number of brokers or pods that an autoscaler or kubectl has set.</returns>
    public static DesiredResource AdoptLiveReplicas(DesiredResource desired, KubeObject? live)
    {
        if (desired.IsUnmanaged || live is null || ResourceKinds.Of(desired.Value) is not IWorkloadKind workload)
            return desired;
        if (FindKeptReplicas(desired, live) is { } kept)
            return WithReplicas(desired, kept) with { IsScaledExternally = false, ExternalReplicas = null };
        if (!workload.IsExternallyScalable(desired.Value))
            return desired;

        var path = ReplicasPathOf(desired.Value);
        if (desired.Manifest.At(path.Split('.')) is not null)
            return desired;
        if (LiveReplicas(live, path) is not { } replicas)
            return desired;

        var declared = desired.IsScaledExternally
            ? DesiredResource.FromManifest(desired.Manifest).Value
            : desired.Value;
        var scaled = workload.WithReplicas(declared, replicas);
        var isDefault = scaled == declared;
        if (!HasOtherOwner(live, path) && !IsScaledWithoutOwner(live, path, replicas, isDefault))
            return desired.IsScaledExternally
                ? desired with
                {
                    Value = declared,
                    IsScaledExternally = false,
                    ExternalReplicas = null,
                }
                : desired;
        return desired with
        {
            Value = scaled,
            IsScaledExternally = true,
            ExternalReplicas = isDefault ? null : replicas,
        };
    }

    /// <summary>Returns a desired resource that runs pods, with another number of them and the same manifest.</summary>
    public static DesiredResource WithReplicas(DesiredResource desired, int replicas) =>
        desired with
        {
            Value = ((IWorkloadKind)ResourceKinds.Of(desired.Value)).WithReplicas(desired.Value, replicas),
        };

    /// <summary>Returns whether an autoscaler or kubectl has changed the number since it was adopted.</summary>
    public static bool IsSuperseded(DesiredResource desired, ObservedState observed) =>
        observed.Find(desired.Manifest.Key) is { } live
        && AdoptLiveReplicas(desired, live).ExternalReplicas != desired.ExternalReplicas;

    /// <summary>Returns the path of the replica count of a resource that runs pods.</summary>
    internal static string ReplicasPathOf(Resource resource) =>
        ResourceKinds.Of(resource).Scale!.SpecReplicas.TrimStart('.');

    /// <summary>
    /// Returns the object to apply. It repeats a number that an earlier manifest has set, because the API server would
    /// otherwise replace that number with the default. An autoscaler that changes the number becomes its owner.
    /// </summary>
    internal static KubeObject KeepReplicas(DesiredResource desired, KubeObject? live)
    {
        if (live is null || FindKeptReplicas(desired, live) is not { } replicas)
            return desired.Applied;

        var json = desired.Applied.ToNode();
        var steps = ReplicasPathOf(desired.Value).Split('.');
        var parent = steps[..^1].Aggregate<string, JsonNode>(json, (node, step) => node[step] ??= new JsonObject());
        parent[steps[^1]] = replicas;
        return KubeObject.Of(desired.Applied.Key.Type, json);
    }

    /// <returns>Null unless the manifest omits a number that only GitOpsKafka has set, other than the default.</returns>
    private static int? FindKeptReplicas(DesiredResource desired, KubeObject live)
    {
        if (
            desired.IsUnmanaged
            || ResourceKinds.Of(desired.Value) is not IWorkloadKind { KeepsOmittedReplicas: true } workload
        )
            return null;

        var path = ReplicasPathOf(desired.Value);
        if (desired.Manifest.At(path.Split('.')) is not null || LiveReplicas(live, path) is not { } replicas)
            return null;
        if (!FieldOwners.IsKeyAppliedByUs(live, path) || HasOtherOwner(live, path))
            return null;

        var declared = DesiredResource.FromManifest(desired.Manifest).Value;
        return workload.WithReplicas(declared, replicas) == declared ? null : replicas;
    }

    private static int? LiveReplicas(KubeObject live, string path) =>
        live.At(path.Split('.')) is { ValueKind: JsonValueKind.Number } number && number.TryGetInt32(out var replicas)
            ? replicas
            : null;

    private static bool HasOtherOwner(KubeObject live, string path) => !FieldOwners.ManagersOf(live, path).IsEmpty;

    /// <summary>
    /// Returns whether the scale subresource has set a number that has no owner. The API server records the field
    /// manager of such a write only if the field already had one, and a default has none. A number that GitOpsKafka
    /// owns comes from an older manifest.
    /// </summary>
    private static bool IsScaledWithoutOwner(KubeObject live, string path, int replicas, bool isDefault)
    {
        // Only the number of pods shows a return to the default.
        if (isDefault && (live.Generation == 1 || (LiveReplicas(live, "status.replicas") ?? replicas) == replicas))
            return false;
        return ManagedFields.AppliedByUs(live).Any() && !FieldOwners.IsKeyAppliedByUs(live, path);
    }
}
