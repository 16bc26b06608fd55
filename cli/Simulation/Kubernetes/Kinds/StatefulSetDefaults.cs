namespace GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;

/// <summary>
/// Sets the API server's defaults for a StatefulSet. Source:
/// https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/apps/v1/defaults.go.
/// </summary>
internal static class StatefulSetDefaults
{
    public static void SetDefaults(JsonObject json)
    {
        var spec = json.GetOrAddObject("spec");
        spec.SetDefault("replicas", 1);
        spec.SetDefault("podManagementPolicy", "OrderedReady");
        spec.SetDefault("revisionHistoryLimit", 10);
        spec.SetDefault(
            "persistentVolumeClaimRetentionPolicy",
            new JsonObject { ["whenDeleted"] = "Retain", ["whenScaled"] = "Retain" }
        );
        var strategy = spec.GetOrAddObject("updateStrategy");
        strategy.SetDefault("type", "RollingUpdate");
        if (strategy.Text("type") == "RollingUpdate")
            strategy.GetOrAddObject("rollingUpdate").SetDefault("partition", 0);
        var template = spec.GetOrAddObject("template");
        SetTemplateMetadataDefaults(template.GetOrAddObject("metadata"));
        PodDefaults.SetSpecDefaults(template.GetOrAddObject("spec"));
        foreach (var pvc in spec.ObjectsIn("volumeClaimTemplates"))
            SetPvcDefaults(pvc);
        json.SetDefault("status", new JsonObject { ["replicas"] = 0, ["availableReplicas"] = 0 });
    }

    private static void SetPvcDefaults(JsonObject pvc)
    {
        pvc.SetDefault("apiVersion", "v1");
        pvc.SetDefault("kind", "PersistentVolumeClaim");
        SetTemplateMetadataDefaults(pvc.GetOrAddObject("metadata"));
        PvcRules.SetDefaults(pvc);
    }

    /// <summary>
    /// Adds <c>creationTimestamp: null</c>. The API server writes the zero time of embedded metadata as null, and code
    /// that compares live objects must handle it.
    /// </summary>
    private static void SetTemplateMetadataDefaults(JsonObject metadata)
    {
        if (!metadata.ContainsKey("creationTimestamp"))
            metadata["creationTimestamp"] = null;
    }
}
