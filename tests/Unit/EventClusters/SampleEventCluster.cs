using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Core.EventClusters;

namespace GitOpsKafka.Tests.Unit.EventClusters;

/// <summary>The event cluster of an installation with the default configuration.</summary>
internal static class SampleEventCluster
{
    public static EventCluster Default { get; } = Create(new EventClusterOptions());

    public static DesiredResource Cluster => Default.Defaults[0];

    public static DesiredResource Topic => Default.Defaults[1];

    public static EventCluster Create(EventClusterOptions options)
    {
        options.Namespace = "gitopskafka";
        return new EventCluster(options.ToSettings(new BusOptions()));
    }

    /// <summary>Returns the resource with a field of its spec replaced. A null value removes the field.</summary>
    public static DesiredResource With(DesiredResource resource, string field, string? json)
    {
        var manifest = resource.Manifest.ToNode();
        var spec = manifest["spec"]!.AsObject();
        if (json is null)
            spec.Remove(field);
        else
            spec[field] = JsonNode.Parse(json);
        return DesiredResource.FromManifest(KubeObject.Of(resource.Manifest.Key.Type, manifest));
    }
}
