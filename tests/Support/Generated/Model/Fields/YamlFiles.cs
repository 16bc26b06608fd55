using GitOpsKafka.TestCluster;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace GitOpsKafka.Tests.Support.Generated.Model.Fields;

/// <summary>Reads the YAML files of the checkout from which the generator takes its input.</summary>
internal static class YamlFiles
{
    /// <summary>Returns the first document of a file in the checkout.</summary>
    public static JsonNode Read(string path) => Parse(File.ReadAllText(Path.Combine(Checkout.Root, path)));

    public static JsonNode ReadData(string name) => Read($"tests/Support/Generated/Model/Fields/Data/{name}");

    /// <summary>Returns the first document of each YAML file in a folder of the checkout, by file name.</summary>
    public static IEnumerable<JsonNode> ReadFolder(string folder) =>
        Directory.GetFiles(Path.Combine(Checkout.Root, folder), "*.yaml").Order(StringComparer.Ordinal).Select(Read);

    public static JsonNode Parse(string yaml)
    {
        var stream = new YamlStream();
        stream.Load(new StringReader(yaml));
        return ToJson(stream.Documents[0].RootNode)!;
    }

    /// <summary>Returns the strings of a list, or none if the list is absent.</summary>
    public static IEnumerable<string> Strings(this JsonNode? list) =>
        list?.AsArray().Select(item => (string)item!) ?? [];

    private static JsonNode? ToJson(YamlNode node) =>
        node switch
        {
            YamlMappingNode map => new JsonObject(
                map.Children.Select(entry => KeyValuePair.Create(entry.Key.ToString(), ToJson(entry.Value)))
            ),
            YamlSequenceNode list => new JsonArray([.. list.Children.Select(ToJson)]),
            YamlScalarNode { Style: ScalarStyle.Plain } plain => ParsePlain(plain.Value!),
            _ => JsonValue.Create(((YamlScalarNode)node).Value),
        };

    private static JsonNode? ParsePlain(string text)
    {
        const NumberStyles number = NumberStyles.AllowLeadingSign | NumberStyles.AllowDecimalPoint;
        var isJson =
            text is "null" or "true" or "false" || decimal.TryParse(text, number, CultureInfo.InvariantCulture, out _);
        return isJson ? JsonNode.Parse(text) : JsonValue.Create(text);
    }
}
