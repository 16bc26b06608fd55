namespace GitOpsKafka.Cli.Output;

/// <summary>Converts live objects to the JSON form that kubectl prints. Pure.</summary>
internal static class ResourceDocument
{
    /// <summary>Returns the object without <c>managedFields</c>, which kubectl also hides by default.</summary>
    public static JsonObject Of(KubeObject live)
    {
        var json = live.ToNode();
        json["metadata"]!.AsObject().Remove("managedFields");
        // The items of a list response may omit these fields.
        json["apiVersion"] ??= live.Key.Type.ApiVersion;
        json["kind"] ??= live.Key.Type.Kind;
        return json;
    }

    /// <param name="isSingle">
    /// Whether one object was requested by name. If so, the result is that object instead of a list.
    /// </param>
    public static JsonObject Of(ImmutableArray<KubeObject> objects, bool isSingle) =>
        isSingle && objects.Length == 1
            ? Of(objects[0])
            : new JsonObject
            {
                ["apiVersion"] = "v1",
                ["kind"] = "List",
                ["items"] = new JsonArray([.. objects.Select(Of)]),
            };
}
