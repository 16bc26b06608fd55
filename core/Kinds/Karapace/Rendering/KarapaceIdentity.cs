using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Karapace.RestProxies;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Kinds.Karapace.Rendering;

/// <summary>
/// The names, labels and address that all objects of one schema registry or REST proxy share. Immutable.
/// </summary>
/// <param name="Role"><c>registry</c> or <c>proxy</c>.</param>
internal sealed record KarapaceIdentity(Resource Resource, HttpService Spec, int Port, string Role, string Uid)
    : WorkloadIdentity(Resource, Role, "karapace", Uid)
{
    /// <summary>The name of the headless Service that gives each pod a DNS name.</summary>
    public string HeadlessServiceName => $"{Name}-pods";

    public string Scheme => Spec.Tls is null ? "http" : "https";

    public string Host => $"{Name}.{Namespace}.svc";

    public string Url => $"{Scheme}://{Host}:{Port}";

    /// <summary>
    /// Whether the pods authenticate to Kafka with each client's username and password instead of a user of their own.
    /// </summary>
    public bool ForwardsClientCredentials => Spec.Authentication is { Type: HttpAuthenticationType.Kafka };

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
}
