using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Tests.Simulation.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Simulation.Generated.Model.Oracles;

/// <summary>
/// The ConfigMaps that a worker writes during the change of a resource that does not own them. Unlike a report, each
/// write needs such a change in the plan and in the audit log.
/// </summary>
internal static class WorkerRecords
{
    /// <summary>Returns whether an object records the offset resets of a group.</summary>
    public static bool IsResetLedger(string name) => IsConfigMap(name, "gitopskafka-resets-");

    /// <summary>Returns whether an object is the lock for the storage budgets of a cluster.</summary>
    public static bool IsBudgetLock(string name) => IsConfigMap(name, "gitopskafka-budget-");

    /// <summary>Returns the group of a ledger, or the topics that share a lock. Empty for any other object.</summary>
    public static IEnumerable<ResourceKey> WritersOf(StepRecord step, string name)
    {
        var (live, resources) = (step.After.Get(name), step.Active);
        if (IsBudgetLock(name))
            return resources.Keys.Where(key =>
                key.Kind == "KafkaTopic"
                && WriteMatching.OwnersInKubernetes(step.After, name).Contains(resources.ParentOf(key))
            );

        return IsResetLedger(name) && ResourceKey.TryParse(live.Text("data", "cluster"), out var cluster)
            ? resources.Declaring($"{resources.ServerOf(cluster)}/group/{live.Text("data", "group")}")
            : [];
    }

    private static bool IsConfigMap(string name, string prefix) =>
        ObjectName.Parse(name) is { Sort: "ConfigMap" } parsed
        && parsed.Name.StartsWith(prefix, StringComparison.Ordinal);
}
