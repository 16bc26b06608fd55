namespace GitOpsKafka.Core.Manifests;

/// <summary>Unpacks lists of objects, such as the <c>List</c> that <c>kubectl get</c> prints.</summary>
internal static class ManifestLists
{
    private const string Suffix = "List";

    /// <summary>Returns the items of a list, or the document itself if it is not a list.</summary>
    public static IEnumerable<ManifestNode> Flatten(ManifestNode root)
    {
        if (root is not ManifestNode.Map list || !IsList(list))
            return [root];
        return list.Find("items")?.Value switch
        {
            ManifestNode.Sequence items => items.Items.SelectMany(item => Flatten(WithType(item, list))),
            ManifestNode.Scalar { Kind: ScalarKind.Null } => [],
            _ => [root],
        };
    }

    public static bool IsList(ManifestNode.Map root) =>
        root.TextOf("kind")?.EndsWith(Suffix, StringComparison.Ordinal) == true;

    /// <summary>
    /// As in kubectl, an item that has neither <c>kind</c> nor <c>apiVersion</c> inherits them from a typed list such
    /// as KafkaTopicList.
    /// </summary>
    private static ManifestNode WithType(ManifestNode item, ManifestNode.Map list)
    {
        if (item is not ManifestNode.Map map || map.Find("kind") is not null || map.Find("apiVersion") is not null)
            return item;
        var kind = list.TextOf("kind")![..^Suffix.Length];
        if (kind.Length == 0)
            return item;
        var typed = map.With("kind", new ManifestNode.Scalar(map.Position, ScalarKind.Text, kind));
        return list.Find("apiVersion") is { } apiVersion ? typed.With(apiVersion.Key, apiVersion.Value) : typed;
    }
}
