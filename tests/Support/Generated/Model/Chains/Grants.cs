using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Support.Generated.Model.Chains;

/// <summary>Extends <c>spec.tenants</c> of a server as its owner would when a team needs a name.</summary>
internal static class Grants
{
    /// <summary>Returns the tree with a manifest in a team's namespace, and with the grant that it needs.</summary>
    public static WorkTree WithGranted(this WorkTree tree, Manifest child) =>
        tree.With(child).With(tree.Find(child.Parent)!.EditSpec(spec => Grant(spec, child)));

    private static void Grant(JsonObject parentSpec, Manifest child)
    {
        if (parentSpec["tenants"] is not JsonArray { Count: > 0 })
            parentSpec["tenants"] = new JsonArray(new JsonObject());
        var tenant = parentSpec["tenants"]![0]!;
        var list = child.Key.Kind switch
        {
            "KafkaTopic" => "topicPrefixes",
            "KafkaUser" => "userPrefixes",
            _ => "prefixes",
        };
        Add(tenant, "namespaces", child.Key.Namespace);
        Add(tenant, list, child.NameInServer);
        foreach (var acl in child.Json.Items("spec", "acls"))
        {
            if (acl.TextAt("resource", "name") is { } name)
                Add(tenant, $"{acl.TextAt("resource", "type")}Prefixes", name);
        }
    }

    private static void Add(JsonNode tenant, string list, string name)
    {
        var prefixes = (tenant[list] ??= new JsonArray()).AsArray();
        if (!prefixes.Any(prefix => name.StartsWith((string)prefix!, StringComparison.Ordinal)))
            prefixes.Add(name);
    }
}
