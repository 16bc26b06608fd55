using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Planning;

/// <summary>Redacts values that may be secrets from output. The output still shows that they changed. Pure.</summary>
public static class Redaction
{
    private const string Placeholder = "<redacted>";

    private static readonly JsonElement PlaceholderJson = JsonSerializer.SerializeToElement(Placeholder);

    /// <summary>The annotations that repeat the whole spec as one string.</summary>
    private static readonly string[] SpecAnnotations =
    [
        MetadataKeys.AppliedSpec,
        "kubectl.kubernetes.io/last-applied-configuration",
    ];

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
    /// Redacts a whole resource, or a part of it such as its configuration. Booleans, the names of Secrets and
    /// references such as <c>${secrets:db:password}</c> stay, because they reveal nothing.
    /// </summary>
    public static JsonElement OfManifest(JsonElement manifest) =>
        JsonSerializer.SerializeToElement(RedactField("", manifest, isFreeForm: false), ResourceJson.RelaxedEscaping);

    /// <param name="name">The name that decides whether the value may be a secret.</param>
    /// <param name="isFreeForm">Whether the field is a part of Helm values, which have no schema.</param>
    private static JsonNode? RedactField(string name, JsonElement value, bool isFreeForm) =>
        value.ValueKind switch
        {
            JsonValueKind.Object => RedactObject(name, value, isFreeForm),
            JsonValueKind.Array => new JsonArray([
                .. value.EnumerateArray().Select(item => RedactField(name, item, isFreeForm)),
            ]),
            JsonValueKind.String or JsonValueKind.Number when MayBeSecret(name, value.ToString()) => Placeholder,
            _ => JsonValue.Create(Of(value)),
        };

    private static JsonObject RedactObject(string name, JsonElement value, bool isFreeForm)
    {
        // In a schema, an object with a name such as "password" is a reference to a Secret.
        var isSecret = isFreeForm && SecretSettings.IsSecret(name);
        var redacted = new JsonObject();
        foreach (var field in value.EnumerateObject())
        {
            var fieldName = field.Name;
            if (isSecret)
                fieldName = name;
            else if (fieldName == "value" && value.TryGetProperty("name", out var variable))
                fieldName = variable.ToString();
            redacted[field.Name] = RedactField(fieldName, field.Value, isFreeForm || field.Name == "values");
        }

        return redacted;
    }

    private static bool MayBeSecret(string name, string text)
    {
        if (SpecAnnotations.Contains(name, StringComparer.Ordinal) || LiteralSecrets.IsEmbeddedIn(text))
            return true;
        var namesSecret = name.EndsWith("secretName", StringComparison.OrdinalIgnoreCase);
        return !namesSecret && SecretSettings.IsSecret(name) && LiteralSecrets.HasLiteralPart(text);
    }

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
            { ValueKind: JsonValueKind.String or JsonValueKind.Array } options when HasSecretJvmOption(options) =>
                PlaceholderJson,
            { ValueKind: JsonValueKind.Object or JsonValueKind.Array } composite
                when JsonSerializer.SerializeToNode(composite) is { } copy && RedactVariables(copy) =>
                JsonSerializer.SerializeToElement(copy, ResourceJson.RelaxedEscaping),
            _ => value,
        };

    /// <summary>
    /// Redacts the environment variables and settings that may be secrets inside a composite value, such as a container
    /// or a listener that was added.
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

        // The settings of a listener with custom authentication.
        if (node is JsonObject owner && $"{owner["type"]}" == "custom" && owner["config"] is JsonObject settings)
        {
            owner["config"] = RedactField("config", JsonSerializer.SerializeToElement(settings), isFreeForm: false);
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

    private static bool HasSecretJvmOption(JsonElement value) =>
        value.ValueKind == JsonValueKind.Array
            ? value.EnumerateArray().Any(HasSecretJvmOption)
            : value.ValueKind == JsonValueKind.String
                && value.GetString()!.Split(' ').Any(LiteralSecrets.IsInJvmOption);

    private static string RedactLine(string line) =>
        line.IndexOf('=') is > 0 and var separator && IsSecret(line[..separator], line[(separator + 1)..])
            ? $"{line[..separator]}={Placeholder}"
            : line;

    private static bool IsSecret(string name, string value) =>
        SecretSettings.IsSecret(name) || LiteralSecrets.IsEmbeddedIn(value);
}
