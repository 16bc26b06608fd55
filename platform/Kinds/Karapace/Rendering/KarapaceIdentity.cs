using GitOpsKafka.Platform.Kinds.Karapace.Registries;
using GitOpsKafka.Platform.Kinds.Karapace.RestProxies;
using GitOpsKafka.Platform.Rendering;
using GitOpsKafka.Platform.Resources;
using k8s.Models;

namespace GitOpsKafka.Platform.Kinds.Karapace.Rendering;

/// <summary>
/// The names, labels and address that all objects of one schema registry or REST proxy share. Immutable.
/// </summary>
/// <param name="Role"><c>registry</c> or <c>proxy</c>.</param>
/// <param name="Uid">
/// The UID of the live resource, which owns the objects. Empty if the resource does not exist yet.
/// </param>
internal sealed record KarapaceIdentity(Resource Resource, HttpService Spec, int Port, string Role, string Uid)
{
    public string Name => $"{Resource.Metadata.Name}-{Role}";

    /// <summary>The name of the headless Service that gives each pod a DNS name.</summary>
    public string HeadlessServiceName => $"{Name}-pods";

    public string Namespace => Resource.Metadata.Namespace;

    public string Scheme => Spec.Tls is null ? "http" : "https";

    public string Host => $"{Name}.{Namespace}.svc";

    public string Url => $"{Scheme}://{Host}:{Port}";

    /// <summary>
    /// Whether the pods authenticate to Kafka with each client's username and password instead of a user of their own.
    /// </summary>
    public bool ForwardsClientCredentials => Spec.Authentication is { Type: HttpAuthenticationType.Kafka };

    /// <summary>
    /// The value of the label <see cref="MetadataKeys.Cluster"/>. It contains a dot, which no KafkaCluster name can, so
    /// no cluster mistakes these objects for its own.
    /// </summary>
    public string Label => $"{Role}.{Resource.Metadata.Name}";

    public Dictionary<string, string> Selector => new(StringComparer.Ordinal) { [MetadataKeys.Cluster] = Label };

    /// <returns>Null if the resource is not a SchemaRegistry or a RestProxy.</returns>
    public static KarapaceIdentity? Of(Resource resource, string uid = "") =>
        resource switch
        {
            SchemaRegistry registry => new KarapaceIdentity(
                registry,
                registry.Spec,
                registry.Spec.Port,
                "registry",
                uid
            ),
            RestProxy proxy => new KarapaceIdentity(proxy, proxy.Spec, proxy.Spec.Port, "proxy", uid),
            _ => null,
        };

    public Dictionary<string, string> Labels() => Rendered.Labels(Resource, "karapace", Selector);

    public V1ObjectMeta Metadata(string name, IReadOnlyDictionary<string, string>? annotations = null)
    {
        var metadata = Rendered.Metadata(Resource, Uid, name, Labels());
        if (annotations is { Count: > 0 })
            metadata.Annotations = new Dictionary<string, string>(annotations, StringComparer.Ordinal);
        return metadata;
    }
}
