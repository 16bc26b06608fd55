using System.Buffers.Text;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace GitOpsKafka.Core.Manifests.Yaml;

/// <summary>Applies YAML's standard tags, such as <c>!!str</c> and <c>!!int</c>.</summary>
internal static class YamlTags
{
    /// <summary>
    /// The message does not name the tag, because an unquoted password that starts with <c>!</c> is read as a tag.
    /// </summary>
    public const string UnsupportedMessage = "unsupported tag; remove the tag, or quote a value that starts with !";

    private const string StandardPrefix = "tag:yaml.org,2002:";

    /// <summary>Returns whether an object or a list has no tag, or the standard tag of its type.</summary>
    public static bool IsSupported(NodeEvent start) =>
        start.Tag.IsEmpty || start.Tag.Value == StandardPrefix + (start is MappingStart ? "map" : "seq");

    /// <summary>Returns the value of a tagged scalar, or null if the tag is custom or does not fit the value.</summary>
    public static (ScalarKind Kind, string Text)? Resolve(TagName tag, string value)
    {
        if (tag.IsNonSpecific)
            return (ScalarKind.Text, value);
        var plain = YamlScalars.Resolve(value);
        return (tag.Value, plain?.Kind) switch
        {
            (StandardPrefix + "str" or StandardPrefix + "timestamp", _) => (ScalarKind.Text, value),
            (StandardPrefix + "binary", _) when Base64.IsValid(value) => (
                ScalarKind.Text,
                Encoding.UTF8.GetString(Convert.FromBase64String(value))
            ),
            (StandardPrefix + "null", ScalarKind.Null) => plain,
            (StandardPrefix + "bool", ScalarKind.Boolean) => plain,
            (StandardPrefix + "int", ScalarKind.Integer) => plain,
            (StandardPrefix + "float", ScalarKind.Integer or ScalarKind.Float) => plain,
            _ => null,
        };
    }
}
