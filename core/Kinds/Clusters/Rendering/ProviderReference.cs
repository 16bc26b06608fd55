using System.Text.RegularExpressions;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;

namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>
/// A reference to a config provider in the settings of a custom listener. Kafka keeps a reference that it cannot
/// resolve as text, which would be a password that is stored in Git. Immutable.
/// </summary>
/// <param name="Setting">The setting that contains the reference.</param>
/// <param name="Provider">The class of the provider; null if the cluster does not configure the alias.</param>
/// <param name="Path">Empty if the reference has none.</param>
internal sealed partial record ProviderReference(
    string Setting,
    string Alias,
    string? Provider,
    string Path,
    string Key
)
{
    private const string Package = "org.apache.kafka.common.config.provider.";
    private const string VariableProvider = Package + "EnvVarConfigProvider";
    private const string DirectoryProvider = Package + "DirectoryConfigProvider";
    private const string FileProvider = Package + "FileConfigProvider";

    public bool IsVariable => Provider == VariableProvider;

    /// <summary>Returns the distinct references of a listener. Kafka does not trim the aliases in their list.</summary>
    public static IEnumerable<ProviderReference> Of(KafkaCluster cluster, Listener listener) =>
        (
            from setting in CustomAuthentication
                .SettingsOf(listener)
                .OrderBy(entry => entry.Key, StringComparer.Ordinal)
            from match in Pattern().Matches(setting.Value)
            let alias = match.Groups["alias"].Value
            let config = cluster.Settings()
            let isListed = config.Text("config.providers")?.Split(',').Contains(alias, StringComparer.Ordinal) == true
            select new ProviderReference(
                setting.Key,
                alias,
                isListed ? config.Text($"config.providers.{alias}.class")?.Trim() : null,
                match.Groups["path"].Value,
                match.Groups["key"].Value
            )
        ).Distinct();

    /// <summary>Returns the lines of the start script that stop a broker if a reference has no value.</summary>
    public static string Script(NodeRoleView role) =>
        string.Concat(
            from listener in role.ClientListeners
            from reference in Of(role.Identity.Cluster, listener.Spec)
            where reference.Test is not null
            let message = $"start.sh: the provider {reference.Alias} has no value for {reference.Key}, "
                + $"which listener {listener.Spec.Name} references"
            select $"{reference.Test} || {{ printf '%s\\n' {Quote(message)} >&2; exit 1; }}\n"
        );

    /// <summary>A command that succeeds if the value exists; null for a provider that is not one of Kafka's.</summary>
    private string? Test =>
        Provider switch
        {
            VariableProvider => $"printenv {Quote(Key)} > /dev/null",
            DirectoryProvider => $"[ -f {Quote($"{Path}/{Key}")} ]",
            FileProvider => $"sed 's/^[[:space:]]*//; s/[=:[:space:]].*//' {Quote(Path)} | grep -qxF -e {Quote(Key)}",
            _ => null,
        };

    private static string Quote(string text) => $"'{text.Replace("'", @"'\''", StringComparison.Ordinal)}'";

    /// <summary>Source: Kafka's <c>ConfigTransformer.DEFAULT_PATTERN</c>.</summary>
    [GeneratedRegex(@"\$\{(?<alias>[^}:]*):((?<path>[^}:]*):)?(?<key>[^}]*)\}", RegexOptions.ExplicitCapture)]
    private static partial Regex Pattern();
}
