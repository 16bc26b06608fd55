using GitOpsKafka.Tests.EndToEnd.Chaos.Schedule;

namespace GitOpsKafka.Tests.EndToEnd.Chaos.Observation;

/// <summary>A pod of Kafka or GitOpsKafka. Immutable.</summary>
/// <param name="Machine">The Kubernetes node, or null if the pod is not scheduled.</param>
/// <param name="IsReady">Whether the pod is ready and not terminating.</param>
internal sealed record PodState(string Name, string? Machine, bool IsReady, string Image)
{
    private const string BrokerPrefix = $"{DesiredPlatform.Cluster}-brokers-";

    private const string ControllerPrefix = $"{DesiredPlatform.Cluster}-controllers-";

    private const int FirstControllerId = 1000;

    /// <summary>The ID of the pod's node in the cluster of the load, or null for any other pod.</summary>
    public int? NodeId => NodeIdOf(Name);

    public bool Runs(string version) => Image.EndsWith($":{version}", StringComparison.Ordinal);

    /// <inheritdoc cref="NodeId"/>
    public static int? NodeIdOf(string pod) =>
        pod == DesiredPlatform.PoolBroker
            ? DesiredPlatform.PoolBrokerId
            : OrdinalOf(pod, BrokerPrefix) ?? (FirstControllerId + OrdinalOf(pod, ControllerPrefix));

    private static int? OrdinalOf(string pod, string prefix) =>
        pod.StartsWith(prefix, StringComparison.Ordinal)
            ? int.Parse(pod[prefix.Length..], CultureInfo.InvariantCulture)
            : null;
}
