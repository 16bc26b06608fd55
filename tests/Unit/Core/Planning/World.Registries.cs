using GitOpsKafka.Core.Kinds.Karapace;
using GitOpsKafka.Core.Kinds.Karapace.Rendering;

namespace GitOpsKafka.Tests.Unit.Core.Planning;

internal sealed partial class World
{
    private RegistryView? _registry;

    /// <summary>Returns the SchemaRegistry <c>shop</c>, which uses the cluster <c>orders</c>.</summary>
    /// <param name="spec">Additional spec fields, as a JSON fragment.</param>
    public static DesiredResource Registry(string spec = """ "replicas":2 """) =>
        Manifest("SchemaRegistry", "shop", $$""" "clusterRef":{"name":"orders"}, {{spec}} """);

    /// <summary>Returns the Schema for the subject <c>orders-value</c> in the registry <c>shop</c>.</summary>
    /// <param name="spec">Additional spec fields, as a JSON fragment.</param>
    public static DesiredResource Subject(string spec = """ "type":"AVRO" """, string type = "string") =>
        Manifest(
            "Schema",
            "orders-value",
            $$""" "schemaRegistryRef":{"name":"shop"},"schema":"{\"type\":\"{{type}}\"}", {{spec}} """
        );

    /// <summary>Returns the RestProxy <c>partners</c>, which uses the cluster <c>orders</c>.</summary>
    /// <param name="spec">Additional spec fields, as a JSON fragment.</param>
    public static DesiredResource Proxy(string spec = """ "replicas":2 """) =>
        Manifest("RestProxy", "partners", $$""" "clusterRef":{"name":"orders"}, {{spec}} """);

    /// <summary>
    /// Adds the objects that are rendered from a registry or proxy. The resource and its cluster must be live.
    /// </summary>
    public World HasServersOf(DesiredResource service, Action<ObjectKey, JsonObject>? edit = null)
    {
        var identity = KarapaceIdentity.Of(service.Value, Uid(service.Manifest.Key))!;
        var related = KarapaceObjects.FindRelated(identity, Observed)!;
        foreach (var child in KarapaceRenderer.Render(identity, related, related.ListenerFor(identity)!))
            Store(child, json => edit?.Invoke(child.Key, json));
        return this;
    }

    /// <summary>Sets the state that the schema registry reports.</summary>
    /// <param name="subjects">The subjects, each with its latest version.</param>
    public World HasRegistry(
        SchemaCompatibility level = SchemaCompatibility.Backward,
        params (string Name, int Version)[] subjects
    )
    {
        _registry = new RegistryView(
            subjects.ToImmutableSortedDictionary(
                subject => subject.Name,
                subject => subject.Version,
                StringComparer.Ordinal
            ),
            level
        );
        return this;
    }
}
