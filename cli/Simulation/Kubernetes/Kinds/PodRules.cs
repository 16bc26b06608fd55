namespace GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;

/// <summary>Validates a change of the resources of a pod. Source: ValidatePodResize in Kubernetes 1.34.</summary>
internal static class PodRules
{
    public static IEnumerable<string> Validate(JsonObject? old, JsonObject pod)
    {
        if (old is null)
            yield break;
        if (IsGuaranteed(old) != IsGuaranteed(pod))
            yield return "spec: Invalid value: Pod QOS Class may not change as a result of resizing";
    }

    public static IEnumerable<JsonObject> ContainersOf(JsonObject pod) =>
        pod.GetOrAddObject("spec")
            .ObjectsIn("containers")
            .Concat(pod.GetOrAddObject("spec").ObjectsIn("initContainers"));

    private static bool IsGuaranteed(JsonObject pod) =>
        ContainersOf(pod)
            .Select(container => container["resources"])
            .All(resources =>
                resources?["limits"] is JsonObject { Count: 2 } limits
                && JsonNode.DeepEquals(limits, resources["requests"])
            );
}
