namespace GitOpsKafka.Cli.Demo.Api;

/// <summary>A parsed Kubernetes API path: a resource type with an optional namespace and name. Immutable.</summary>
internal sealed record DemoApiPath(ResourceType Type, string? Namespace, string? Name)
{
    public ObjectKey Key => new(Type, Namespace ?? "", Name ?? "");

    /// <returns>Null if the demo does not serve the path.</returns>
    public static DemoApiPath? Parse(string path)
    {
        var parts = path.Trim('/').Split('/');
        return parts switch
        {
            ["api", "v1", .. var rest] => Parse("", "v1", rest),
            ["apis", var group, var version, .. var rest] => Parse(group, version, rest),
            _ => null,
        };
    }

    private static DemoApiPath? Parse(string group, string version, string[] rest) =>
        rest switch
        {
            [var plural] => Of(group, version, plural, null, null),
            [var plural, var name] => Of(group, version, plural, null, name),
            ["namespaces", var namespaceName, var plural] => Of(group, version, plural, namespaceName, null),
            ["namespaces", var namespaceName, var plural, var name] => Of(group, version, plural, namespaceName, name),
            _ => null,
        };

    private static DemoApiPath? Of(string group, string version, string plural, string? namespaceName, string? name) =>
        DemoDiscovery.Types.FirstOrDefault(type =>
            type.Group == group && type.Version == version && type.Plural == plural
        )
            is { } match
            ? new DemoApiPath(match, namespaceName, name)
            : null;
}
