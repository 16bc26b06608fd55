namespace GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;

/// <summary>
/// Simulates the parts of the API server's StatefulSet validation that GitOpsKafka can trigger. Source:
/// https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/apps/validation/validation.go.
/// </summary>
internal static class StatefulSetRules
{
    private const string ImmutableFieldsError =
        "spec: Forbidden: updates to statefulset spec for fields other than 'replicas', 'ordinals', "
        + "'template', 'updateStrategy', 'revisionHistoryLimit', "
        + "'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden";

    private static readonly string[] MutableFields =
    [
        "replicas",
        "ordinals",
        "template",
        "updateStrategy",
        "revisionHistoryLimit",
        "persistentVolumeClaimRetentionPolicy",
        "minReadySeconds",
    ];

    public static IEnumerable<string> Validate(JsonObject? old, JsonObject json)
    {
        var spec = json.GetOrAddObject("spec");
        if (spec.Number("replicas") < 0)
            yield return $"spec.replicas: Invalid value: {spec.Number("replicas")}: must be greater than or equal to 0";
        if (spec["selector"] is not JsonObject selector)
            yield return "spec.selector: Required value";
        else if (!SelectsTemplate(selector, spec.GetOrAddObject("template")))
            yield return "spec.template.metadata.labels: Invalid value: `selector` does not match template `labels`";
        if (!spec.GetOrAddObject("template").GetOrAddObject("spec").ObjectsIn("containers").Any())
            yield return "spec.template.spec.containers: Required value";
        if (
            spec.GetOrAddObject("updateStrategy") is var strategy
            && strategy.Text("type") != "RollingUpdate"
            && strategy["rollingUpdate"] is { } rollingUpdate
        )
            yield return $"spec.updateStrategy.rollingUpdate: Invalid value: {rollingUpdate.ToJsonString()}: "
                + "only allowed for updateStrategy 'RollingUpdate'";
        if (old is not null && !JsonNode.DeepEquals(ImmutableFields(old), ImmutableFields(json)))
            yield return ImmutableFieldsError;
    }

    private static bool SelectsTemplate(JsonObject selector, JsonObject template)
    {
        var labels = template.GetOrAddObject("metadata")["labels"] as JsonObject ?? [];
        return (selector["matchLabels"] as JsonObject ?? []).All(label =>
            JsonNode.DeepEquals(labels[label.Key], label.Value)
        );
    }

    private static JsonObject ImmutableFields(JsonObject json)
    {
        var spec = json.GetOrAddObject("spec").DeepClone().AsObject();
        foreach (var name in MutableFields)
            spec.Remove(name);
        return spec;
    }
}
