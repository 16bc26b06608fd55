using System.Text.RegularExpressions;
using GitOpsKafka.Cli.Import.Strimzi.Input;

namespace GitOpsKafka.Cli.Import.Strimzi.Converters.Connect;

/// <summary>
/// Converts the Secret references in the configurations of one Connect cluster, and collects the Secrets that its
/// workers must mount. Strimzi's config provider reads <c>${ALIAS:NAMESPACE/NAME:KEY}</c> from the API server, and
/// GitOpsKafka's reads <c>${secrets:NAME:KEY}</c> from a volume.
/// </summary>
/// <param name="workerConfig">The configuration of the workers. Absent if the input lacks the Connect cluster.</param>
internal sealed partial class ConnectSecrets(Conversion conversion, string @namespace, InputField workerConfig)
{
    private readonly SortedSet<string> _names = new(StringComparer.Ordinal);

    public JsonArray? ToJson() => Json.List(_names.Select(name => Json.Object(("name", name))));

    public void Mount(string secret) => _names.Add(secret);

    /// <summary>Returns whether the alias names the provider that GitOpsKafka replaces.</summary>
    public bool IsSecretProvider(string alias) =>
        workerConfig[$"config.providers.{alias}.class"].Text is { } providerClass
            ? providerClass == "io.strimzi.kafka.KubernetesSecretConfigProvider"
            : alias is "secrets" or "strimzisecrets";

    /// <summary>
    /// Converts an entry. A literal secret is replaced by a reference to a Secret that the user creates.
    /// </summary>
    /// <param name="owner">The name of the connector or the Connect cluster, after which that Secret is named.</param>
    public JsonNode? ConvertSetting(InputField entry, string owner)
    {
        if (ConfigConverter.IsSecret(entry))
        {
            var secret = $"{owner}-secrets";
            var key = InvalidKeyCharacter().Replace(entry.Name, "_");
            entry.Drop($"{InputField.SecretReason}; store it under the key {key} in a Secret named {secret}");
            Mount(secret);
            return $"${{secrets:{secret}:{key}}}";
        }

        if (entry.Text is not { } text || !Reference().IsMatch(text))
            return ConfigConverter.ConvertValue(entry);
        return entry.As(Reference().Replace(text, ConvertReference));
    }

    private string ConvertReference(Match reference)
    {
        var alias = reference.Groups["alias"].Value;
        if (!IsSecretProvider(alias))
        {
            var providerClass = workerConfig[$"config.providers.{alias}.class"].Text;
            if (
                alias.StartsWith("strimzi", StringComparison.Ordinal)
                || providerClass?.EndsWith("ConfigMapConfigProvider", StringComparison.Ordinal) == true
            )
                conversion.Note($"The new workers have no config provider \"{alias}\". Replace the references to it.");
            return reference.Value;
        }

        var path = reference.Groups["path"].Value.Split('/');
        if (path is [var otherNamespace, _] && otherNamespace != @namespace)
            conversion.Note($"Copy the Secret {otherNamespace}/{path[1]} to the namespace {@namespace}.");
        Mount(path[^1]);
        return $"${{secrets:{path[^1]}:{reference.Groups["key"].Value}}}";
    }

    [GeneratedRegex(@"\$\{(?<alias>[^{}:]+):((?<path>[^{}:]+):)?(?<key>[^{}]+)\}", RegexOptions.ExplicitCapture)]
    private static partial Regex Reference();

    [GeneratedRegex("[^-._a-zA-Z0-9]")]
    private static partial Regex InvalidKeyCharacter();
}
