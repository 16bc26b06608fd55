namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>
/// The pod annotations for values that are known only after the pod is scheduled. The container reads them as files,
/// waits for those that it needs, and saves them next to its data. A node that restarts while no worker can annotate
/// its pod therefore starts with the last known values.
/// </summary>
public static class NodeRuntimeAnnotations
{
    /// <summary>
    /// The folder in which the container reads the annotations. The files are empty until the annotations are set.
    /// </summary>
    internal const string Folder = "/etc/kafka-facts";

    internal const string RackFile = "rack";

    internal const string AdvertisedFile = "advertised";

    /// <summary>The rack of the Kubernetes node that runs the pod.</summary>
    public const string Rack = MetadataKeys.Prefix + "rack";

    /// <summary>
    /// The comma-separated advertised addresses of the external listeners, such as <c>EXTERNAL://203.0.113.7:31094</c>.
    /// </summary>
    public const string Advertised = MetadataKeys.Prefix + "advertised";
}
