namespace GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;

/// <summary>
/// Sets the API server's defaults for a Service, and allocates its cluster IP and node ports. Source:
/// https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/core/v1/defaults.go. A Service that becomes internal
/// loses the fields of its earlier type, as in dropTypeDependentFields of pkg/registry/core/service/strategy.go.
/// </summary>
internal static class ServiceDefaults
{
    public static void SetDefaults(JsonObject json, ServerValues values)
    {
        var spec = json.GetOrAddObject("spec");
        spec.SetDefault("type", "ClusterIP");
        spec.SetDefault("sessionAffinity", "None");
        spec.SetDefault("internalTrafficPolicy", "Cluster");
        spec.SetDefault("clusterIP", values.ClusterIpOf(json));
        spec.SetDefault("clusterIPs", new JsonArray(spec["clusterIP"]!.DeepClone()));
        spec.SetDefault("ipFamilies", new JsonArray("IPv4"));
        spec.SetDefault("ipFamilyPolicy", "SingleStack");
        var isExternal = spec.Text("type") is "NodePort" or "LoadBalancer";
        if (isExternal)
            spec.SetDefault("externalTrafficPolicy", "Cluster");
        else
            spec.Remove("externalTrafficPolicy");
        foreach (var port in spec.ObjectsIn("ports"))
            SetPortDefaults(port, isExternal, values);
        json.SetDefault("status", new JsonObject { ["loadBalancer"] = new JsonObject() });
    }

    /// <summary>
    /// Gives a port that omits its node port the one that it had, unless another port takes that. Kubernetes does so
    /// in patchAllocatedValues of pkg/registry/core/service/storage/storage.go.
    /// </summary>
    public static void KeepNodePorts(JsonObject old, JsonObject json)
    {
        var ports = json.GetOrAddObject("spec").ObjectsIn("ports").ToList();
        foreach (var before in old.GetOrAddObject("spec").ObjectsIn("ports"))
        {
            if (before.Number("nodePort") is > 0 and var kept && !ports.Exists(port => port.Number("nodePort") == kept))
                ports.Find(port => port.Text("name") == before.Text("name"))?.SetDefault("nodePort", kept);
        }
    }

    private static void SetPortDefaults(JsonObject port, bool isExternal, ServerValues values)
    {
        port.SetDefault("protocol", "TCP");
        port.SetDefault("targetPort", port["port"]?.DeepClone());
        if (isExternal)
            port.SetDefault("nodePort", values.NextNodePort());
        else
            port.Remove("nodePort");
    }
}
