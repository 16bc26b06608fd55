using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Rules.KafkaSettings;

namespace GitOpsKafka.Platform.Planning;

/// <summary>Redacts values that may be secrets from output. The output still shows that they changed. Pure.</summary>
public static class Redaction
{
    private const string Placeholder = "<redacted>";

    private static readonly JsonElement PlaceholderJson = JsonSerializer.SerializeToElement(Placeholder);

    private static readonly JsonSerializerOptions RelaxedEscaping = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static FieldDelta Of(FieldDelta delta) =>
        IsSecretPath(delta.Path)
            ? delta with
            {
                Before = delta.Before is null ? null : PlaceholderJson,
                After = delta.After is null ? null : PlaceholderJson,
            }
            : delta with
            {
                Before = Of(delta.Before),
                After = Of(delta.After),
            };

    /// <summary>
    /// Returns whether the path is a secret setting or a field of a Secret. The deletion of a Secret is not redacted.
    /// </summary>
    private static bool IsSecretPath(string path) =>
        path.StartsWith("Secret/", StringComparison.Ordinal)
            ? path.Contains(':', StringComparison.Ordinal)
            : IsSecretStep(path);

    /// <summary>
    /// Checks the last step of the path, such as <c>ssl.key.password</c> in <c>spec.config[ssl.key.password]</c>, or
    /// <c>name=DB_PASSWORD</c> in <c>env[name=DB_PASSWORD].value</c>.
    /// </summary>
    private static bool IsSecretStep(string path) =>
        path.EndsWith("].value", StringComparison.Ordinal) ? IsSecretStep(path[..path.LastIndexOf('.')])
        : path.EndsWith(']') && path.LastIndexOf('[') is >= 0 and var bracket
            ? SecretSettings.IsSecret(path[(bracket + 1)..^1])
        : SecretSettings.IsSecret(path[(path.LastIndexOf('.') + 1)..]);

    /// <summary>
    /// Redacts a value. A configuration file, such as server.properties in a ConfigMap, is redacted line by line.
    /// </summary>
    private static JsonElement? Of(JsonElement? value) =>
        value switch
        {
            { ValueKind: JsonValueKind.String } text when text.GetString()!.Contains('\n') =>
                JsonSerializer.SerializeToElement(string.Join('\n', text.GetString()!.Split('\n').Select(RedactLine))),
            { ValueKind: JsonValueKind.String } text when LiteralSecrets.IsEmbeddedIn(text.GetString()!) =>
                PlaceholderJson,
            { ValueKind: JsonValueKind.Object or JsonValueKind.Array } composite
                when JsonSerializer.SerializeToNode(composite) is { } copy && RedactVariables(copy) =>
                JsonSerializer.SerializeToElement(copy, RelaxedEscaping),
            _ => value,
        };

    /// <summary>
    /// Redacts the environment variables that may be secrets inside a composite value, such as a container that was
    /// added.
    /// </summary>
    /// <returns>Whether any variable was redacted.</returns>
    private static bool RedactVariables(JsonNode node)
    {
        if (
            node is JsonObject variable
            && variable["value"] is not null
            && variable["name"] is JsonValue name
            && SecretSettings.IsSecret(name.ToString())
        )
        {
            variable["value"] = Placeholder;
            return true;
        }

        IEnumerable<JsonNode?> parts = node switch
        {
            JsonObject fields => fields.Select(field => field.Value),
            JsonArray entries => entries,
            _ => [],
        };
        return parts.OfType<JsonNode>().Aggregate(false, (isRedacted, part) => RedactVariables(part) || isRedacted);
    }

    private static string RedactLine(string line) =>
        line.IndexOf('=') is > 0 and var separator && IsSecret(line[..separator], line[(separator + 1)..])
            ? $"{line[..separator]}={Placeholder}"
            : line;

    private static bool IsSecret(string name, string value) =>
        SecretSettings.IsSecret(name) || LiteralSecrets.IsEmbeddedIn(value);
}
