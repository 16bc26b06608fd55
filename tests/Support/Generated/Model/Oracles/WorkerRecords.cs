using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Support.Generated.Model.Oracles;

/// <summary>
/// The ConfigMaps that a worker writes during the change of a resource that does not own them. Unlike a report, each
/// write needs such a change in the plan and in the audit log.
/// </summary>
internal static class WorkerRecords
{
    /// <summary>Returns whether an object is the lock for the storage budgets of a cluster.</summary>
    public static bool IsBudgetLock(string name) => IsConfigMap(name, "gitopskafka-budget-");

    /// <summary>Returns the topics that share a lock. Empty for any other object.</summary>
    public static IEnumerable<ResourceKey> WritersOf(StepRecord step, string name) =>
        IsBudgetLock(name)
            ? step.Active.Keys.Where(key =>
                key.Kind == "KafkaTopic"
                && WriteMatching.OwnersInKubernetes(step.After, name).Contains(step.Active.ParentOf(key))
            )
            : [];

    private static bool IsConfigMap(string name, string prefix) =>
        ObjectName.Parse(name) is { Sort: "ConfigMap" } parsed
        && parsed.Name.StartsWith(prefix, StringComparison.Ordinal);
}
