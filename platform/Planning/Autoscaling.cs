using System.Text.Json;
using GitOpsKafka.Platform.Kinds;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning.Diffing;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Planning;

/// <summary>
/// Lets an autoscaler or <c>kubectl scale</c> set the number of brokers or pods on the live resource, if the manifest
/// omits that number. Pure.
/// </summary>
public static class Autoscaling
{
    /// <param name="live">The live resource; null if it does not exist.</param>
    /// <returns>The desired resource, with the number of brokers or pods that another field manager has set.</returns>
    public static DesiredResource AdoptLiveReplicas(DesiredResource desired, KubeObject? live)
    {
        if (desired.IsUnmanaged || live is null || ResourceKinds.Of(desired.Value) is not IWorkloadKind workload)
            return desired;
        if (!workload.IsExternallyScalable(desired.Value))
            return desired;

        var path = ReplicasPathOf(desired.Value);
        if (desired.Manifest.At(path.Split('.')) is not null)
            return desired;
        if (ExternalReplicas(live, path) is not { } replicas)
            return desired;
        return desired with { Value = workload.WithReplicas(desired.Value, replicas), IsScaledExternally = true };
    }

    /// <summary>Returns the path of the replica count of a resource that runs pods.</summary>
    internal static string ReplicasPathOf(Resource resource) =>
        ResourceKinds.Of(resource).Scale!.SpecReplicas.TrimStart('.');

    /// <summary>
    /// Returns the replica count if another field manager owns it, and otherwise null. A count that only GitOpsKafka
    /// owns comes from an older manifest, and the API server removes it at the next apply.
    /// </summary>
    private static int? ExternalReplicas(KubeObject live, string path) =>
        live.At(path.Split('.')) is { ValueKind: JsonValueKind.Number } number
        && number.TryGetInt32(out var replicas)
        && !FieldOwners.Of(live, [new FieldDelta(path, null, null)]).IsEmpty
            ? replicas
            : null;
}
