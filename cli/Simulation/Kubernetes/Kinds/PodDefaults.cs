namespace GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;

/// <summary>
/// Sets the API server's defaults for pods and pod templates. Source:
/// https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/core/v1/defaults.go.
/// </summary>
internal static class PodDefaults
{
    private static readonly string[] VolumesWithFileMode = ["configMap", "secret", "projected", "downwardAPI"];

    private static readonly string[] Probes = ["livenessProbe", "readinessProbe", "startupProbe"];

    public static void SetPodDefaults(JsonObject json)
    {
        SetSpecDefaults(json.GetOrAddObject("spec"));
        foreach (var container in PodRules.ContainersOf(json))
        {
            foreach (var (name, limit) in container["resources"]?["limits"] as JsonObject ?? [])
                container.GetOrAddObject("resources").GetOrAddObject("requests")[name] ??= limit?.DeepClone();
        }

        json.GetOrAddObject("spec").SetDefault("enableServiceLinks", true);
        json.SetDefault("status", new JsonObject { ["phase"] = "Pending", ["qosClass"] = "Burstable" });
    }

    public static void SetSpecDefaults(JsonObject spec)
    {
        spec.SetDefault("restartPolicy", "Always");
        spec.SetDefault("dnsPolicy", "ClusterFirst");
        spec.SetDefault("terminationGracePeriodSeconds", 30);
        spec.SetDefault("schedulerName", "default-scheduler");
        spec.SetDefault("securityContext", new JsonObject());
        if (spec.Text("serviceAccountName") is { } account)
            spec["serviceAccount"] = account;
        foreach (var container in spec.ObjectsIn("containers").Concat(spec.ObjectsIn("initContainers")))
            SetContainerDefaults(container);
        foreach (var volume in spec.ObjectsIn("volumes"))
            SetVolumeDefaults(volume);
    }

    private static void SetContainerDefaults(JsonObject container)
    {
        container.SetDefault("terminationMessagePath", "/dev/termination-log");
        container.SetDefault("terminationMessagePolicy", "File");
        container.SetDefault(
            "imagePullPolicy",
            UsesLatestTag(container.Text("image") ?? "") ? "Always" : "IfNotPresent"
        );
        container.SetDefault("resources", new JsonObject());
        QuantityText.Canonicalize(container["resources"]);
        foreach (var port in container.ObjectsIn("ports"))
            port.SetDefault("protocol", "TCP");
        foreach (var variable in container.ObjectsIn("env"))
            SetVariableDefaults(variable);
        foreach (var probe in Probes.Select(name => container[name]).OfType<JsonObject>())
            SetProbeDefaults(probe);
    }

    /// <summary>The API server omits an empty value when it encodes a variable.</summary>
    private static void SetVariableDefaults(JsonObject variable)
    {
        (variable["valueFrom"]?["fieldRef"] as JsonObject)?.SetDefault("apiVersion", "v1");
        if (variable.Text("value") is "")
            variable.Remove("value");
    }

    private static void SetProbeDefaults(JsonObject probe)
    {
        probe.SetDefault("timeoutSeconds", 1);
        probe.SetDefault("periodSeconds", 10);
        probe.SetDefault("successThreshold", 1);
        probe.SetDefault("failureThreshold", 3);
        if (probe["httpGet"] is not JsonObject http)
            return;
        http.SetDefault("path", "/");
        http.SetDefault("scheme", "HTTP");
    }

    private static void SetVolumeDefaults(JsonObject volume)
    {
        foreach (var source in VolumesWithFileMode.Select(name => volume[name]).OfType<JsonObject>())
            source.SetDefault("defaultMode", 420);
        if (volume["emptyDir"] is JsonObject emptyDir)
            QuantityText.Canonicalize(emptyDir);
        if (volume.All(field => field.Key == "name"))
            volume["emptyDir"] = new JsonObject();
    }

    private static bool UsesLatestTag(string image)
    {
        var name = image[(image.LastIndexOf('/') + 1)..];
        return !name.Contains('@') && (!name.Contains(':') || name.EndsWith(":latest", StringComparison.Ordinal));
    }
}
