using GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;

namespace GitOpsKafka.Cli.Simulation.Kubernetes;

/// <summary>
/// Applies the operations add, remove, replace and test of a JSON patch. Source:
/// https://www.rfc-editor.org/rfc/rfc6902.
/// </summary>
internal static class JsonPatch
{
    /// <param name="target">The object to patch, which is modified in place.</param>
    public static void Apply(JsonObject target, JsonArray patch)
    {
        foreach (var item in patch)
        {
            var operation = item as JsonObject ?? [];
            var verb = operation.Text("op");
            var path = operation.Text("path") ?? "";
            if (verb is not ("add" or "remove" or "replace" or "test") || !path.StartsWith('/'))
                throw ApiErrors.BadRequest("a JSON patch needs a path, and the operation add, remove, replace or test");
            var names = Array.ConvertAll(path[1..].Split('/'), Unescape);
            JsonNode? parent = target;
            foreach (var name in names[..^1])
                parent = Child(parent, name);
            if (!TryApply(verb, parent, names[^1], operation["value"]?.DeepClone()))
                throw ApiErrors.BadRequest($"the operation {verb} failed at {path}");
        }
    }

    private static bool TryApply(string verb, JsonNode? parent, string name, JsonNode? value)
    {
        if (verb == "test")
            return JsonNode.DeepEquals(Child(parent, name), value);
        if (parent is JsonObject map)
        {
            var existed = map.Remove(name);
            if (verb != "remove")
                map[name] = value;
            return existed || verb == "add";
        }

        if (parent is not JsonArray list)
            return false;
        var index = list.Count;
        var last = verb == "add" ? list.Count : list.Count - 1;
        if ((name != "-" && !int.TryParse(name, out index)) || index < 0 || index > last)
            return false;
        if (verb != "add")
            list.RemoveAt(index);
        if (verb != "remove")
            list.Insert(index, value);
        return true;
    }

    private static JsonNode? Child(JsonNode? parent, string name) =>
        parent switch
        {
            JsonObject map => map[name],
            JsonArray list when int.TryParse(name, out var index) => list.ElementAtOrDefault(index),
            _ => null,
        };

    private static string Unescape(string name) =>
        name.Replace("~1", "/", StringComparison.Ordinal).Replace("~0", "~", StringComparison.Ordinal);
}
