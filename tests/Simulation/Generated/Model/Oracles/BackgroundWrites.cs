using GitOpsKafka.Tests.Simulation.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Simulation.Generated.Model.Oracles;

/// <summary>The writes that the worker's loops make outside any change, each with the reason.</summary>
internal static class BackgroundWrites
{
    /// <summary>Returns why a write belongs to no change, or null if it must belong to one.</summary>
    public static string? Explain(StepRecord step, PlatformWrite write)
    {
        var name = ObjectName.Parse(write.Target);
        return (name.Sort, write.Verb) switch
        {
            ("Pod", "update") => "Annotations give a scheduled pod its rack, its addresses and its restart requests.",
            ("Secret", not "delete")
                when WriteMatching.OwnersOf(step, write.Target).All(owner => owner.Kind == "KafkaCluster") =>
                "The CAs and the certificates of a cluster are issued and renewed when they are needed.",
            ("Secret", "update") =>
                "The Secret of a user or a mirror follows the listeners and the CAs of its cluster.",
            _ when write.Detail == "release" && WasDeletedByAdministrator(step, name) =>
                "Removing a finalizer only completes the deletion that an administrator requested.",
            ("PodDisruptionBudget", "update") => "The eviction guard follows the health of the partitions.",
            ("topic", _) when IsCanaryTopic(write.Target) => "The canary manages its own topic.",
            ("connector", _) when WriteMatching.OperationOf(write) == "restart-connector" =>
                "Failed tasks are restarted automatically.",
            _ => null,
        };
    }

    private static bool WasDeletedByAdministrator(StepRecord step, ObjectName name) =>
        step.Incidents.Any(incident =>
            (incident is Incident.ResourceDeleted resource && resource.Resource == name.Resource)
            || (incident is Incident.NamespaceDeleted deleted && deleted.Namespace == name.Scope)
        );

    public static bool IsCanaryTopic(string objectName) =>
        ObjectName.Parse(objectName) is { Sort: "topic", Name: "__gitopskafka_canary" };
}
