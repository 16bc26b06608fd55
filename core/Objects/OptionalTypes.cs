namespace GitOpsKafka.Core.Objects;

/// <summary>
/// The generated types that an API server may not serve. They are read only while a generated Service has a label that
/// names them, so installations without them send no request and need no permission. Pure.
/// </summary>
public static class OptionalTypes
{
    /// <summary>
    /// The label with the kind of the routes. It is set before the first one exists, and outlasts the last.
    /// </summary>
    public const string Label = "gitopskafka.io/route-kind";

    public static ImmutableArray<ResourceType> All { get; } = [ResourceType.Routes, ResourceType.TlsRoutes];

    public static IEnumerable<ResourceType> NeededBy(IEnumerable<KubeObject> services) =>
        All.IntersectBy(services.Select(service => service.Label(Label)), type => type.Kind, StringComparer.Ordinal);
}
