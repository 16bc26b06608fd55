namespace GitOpsKafka.Tests.Simulation.Previews;

/// <summary>
/// Describes the effects of a change on a running platform. Predicted and observed effects are compared as text, so
/// both use these descriptions.
/// </summary>
internal static class EffectText
{
    public static string PodAdded(string pod) => $"{pod} joins";

    public static string PodRemoved(string pod) => $"{pod} is removed";

    /// <summary>Describes a pod that was replaced by a new pod with the same name.</summary>
    public static string PodRestarted(string pod) => $"{pod} restarts";

    public static string ReplicasAdded(string topic, int partition, IEnumerable<int> brokers) =>
        $"{topic}-{partition} is copied to {string.Join(", ", brokers.Order())}";

    /// <summary>
    /// Describes a partition that has fewer replicas afterward. A replica that only moves is described as a copy.
    /// </summary>
    public static string ReplicasRemoved(string topic, int partition, IEnumerable<int> brokers) =>
        $"{topic}-{partition} is dropped on {string.Join(", ", brokers.Order())}";

    /// <summary>Describes a dynamic configuration change.</summary>
    /// <param name="value">The new value, or null if the setting is removed.</param>
    public static string DynamicConfigSet(string setting, string? value) =>
        $"running brokers are reconfigured with {setting}={value ?? "<default>"}";

    /// <summary>Describes a step that the worker reports in the audit log.</summary>
    /// <param name="step">The step as it appears in the audit log, without its reason.</param>
    public static string StepReported(string step) => $"the audit log reports: {step}";
}
