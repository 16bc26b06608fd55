using GitOpsKafka.Cli.Import;
using GitOpsKafka.Cli.Import.Strimzi;
using GitOpsKafka.Cli.Import.Strimzi.Input;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.Unit.Cli.Import.Strimzi;

/// <summary>
/// The Strimzi manifests in the folder <c>Input</c>. Each literal secret in them is <see cref="Secret"/>.
/// </summary>
internal static class StrimziSamples
{
    public const string Secret = "hunter2";

    public static string Folder { get; } = Path.Combine(Checkout.Root, "tests", "Unit", "Cli", "Import", "Strimzi");

    /// <summary>Returns each sample with each value of <c>--target</c>.</summary>
    public static TheoryData<string, string> WithTargets()
    {
        var data = new TheoryData<string, string>();
        foreach (var file in Directory.GetFiles(Path.Combine(Folder, "Input")).Order(StringComparer.Ordinal))
        {
            data.Add(Path.GetFileNameWithoutExtension(file), "new");
            data.Add(Path.GetFileNameWithoutExtension(file), "external");
        }

        return data;
    }

    public static string Read(string name) => File.ReadAllText(Path.Combine(Folder, "Input", $"{name}.yaml"));

    /// <summary>Returns the objects of a sample as JSON that a test can modify.</summary>
    public static List<JsonNode> ReadObjects(string name) => [.. Parse(Read(name)).Select(ToJson)];

    /// <summary>Converts the objects. The subject of each omission starts with the index of its object.</summary>
    public static ImportResult Convert(
        IEnumerable<JsonNode> objects,
        string target,
        string suffix = "-new",
        string? pluginImage = null
    ) =>
        StrimziConverter.Convert(
            [.. objects.Select((json, index) => new StrimziResource($"{index}", Parse(json.ToJsonString())[0], null))],
            new ConversionOptions(Enum.Parse<ConversionTarget>(target, ignoreCase: true), suffix)
            {
                PluginImage = pluginImage,
            }
        );

    private static List<ManifestNode> Parse(string text) =>
        [.. ObjectFile.Parse("sample", Encoding.UTF8.GetBytes(text), ManifestLimits.Default).Objects];

    private static JsonNode ToJson(ManifestNode root)
    {
        using var buffer = new MemoryStream();
        using (var writer = new Utf8JsonWriter(buffer))
            root.WriteTo(writer);
        return JsonNode.Parse(buffer.ToArray())!;
    }
}
