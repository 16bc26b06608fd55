namespace GitOpsKafka.Tests.Integration.Charts;

/// <summary>The Kubernetes objects in a YAML stream.</summary>
internal sealed class RenderedObjects(string yaml)
{
    public List<JsonObject> All { get; } = Parse(yaml);

    /// <summary>The pod specs of all workloads, including the Jobs of the hooks.</summary>
    public List<JsonNode> Pods => [.. All.Select(item => item["spec"]?["template"]?["spec"]).OfType<JsonNode>()];

    /// <summary>The configuration keys that all processes share.</summary>
    public JsonNode Settings => Get("ConfigMap", "gitopskafka-settings")["data"]!;

    /// <summary>Parses the documents as kubectl does. Duplicate keys fail the test.</summary>
    public static List<JsonObject> Parse(string text)
    {
        var (roots, errors, _) = ComposedYaml.Parse(text, 1, ManifestLimits.Default, new AliasBudget(1_000));
        Assert.Empty(errors.ToSorted());
        var documents = new List<JsonObject>();
        foreach (var root in roots)
        {
            using var buffer = new MemoryStream();
            using (var writer = new Utf8JsonWriter(buffer))
                root.WriteTo(writer);
            if (JsonNode.Parse(buffer.ToArray()) is JsonObject document)
                documents.Add(document);
        }

        return documents;
    }

    /// <summary>Asserts that a node equals a value in YAML flow style.</summary>
    public static void AssertIs(string expected, JsonNode? actual) =>
        Assert.True(
            JsonNode.DeepEquals(Parse($"value: {expected.ReplaceLineEndings(" ")}")[0]["value"], actual),
            $"Expected {expected}, but found {actual?.ToJsonString() ?? "null"}"
        );

    public static string NameOf(JsonNode item) => item["metadata"]!["name"]!.ToString();

    public List<JsonObject> OfKind(string kind) => All.FindAll(item => item["kind"]!.ToString() == kind);

    public JsonObject Get(string kind, string name) => Assert.Single(OfKind(kind), item => NameOf(item) == name);

    /// <summary>Returns the pod spec of a component, such as <c>worker</c>.</summary>
    public JsonNode Pod(string component) =>
        Assert.Single(Pods, pod => pod["serviceAccountName"]!.ToString() == $"gitopskafka-{component}");

    public JsonNode Container(string component) => Pod(component)["containers"]![0]!;

    /// <summary>Returns the value of an environment variable, or null if the container does not set it.</summary>
    public string? Variable(string component, string name) =>
        Named(Container(component)["env"], name)?["value"]?.ToString();

    /// <summary>Returns the entry of a list that has the name, or null if there is none.</summary>
    public static JsonNode? Named(JsonNode? list, string name) =>
        list!.AsArray().SingleOrDefault(entry => entry!["name"]!.ToString() == name);
}
