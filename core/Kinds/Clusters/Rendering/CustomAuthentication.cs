using System.Text.RegularExpressions;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;

namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>Reads the settings of a listener with the authentication type <c>custom</c>. Pure.</summary>
public static partial class CustomAuthentication
{
    public const string Mechanisms = "sasl.enabled.mechanisms";

    /// <summary>Returns whether the setting belongs to the listener's certificate, which the worker renews.</summary>
    public static bool IsManaged(string name) =>
        name.StartsWith("ssl.keystore.", StringComparison.Ordinal)
        || name is "ssl.key.password" or "ssl.allow.dn.changes";

    /// <summary>Returns whether a setting, or a JAAS option in it, has a literal credential.</summary>
    public static bool HasCredential(string name, string value) => Credential().IsMatch($"{name}={value}");

    /// <summary>Returns the settings without the listener's prefix; none for another authentication type.</summary>
    internal static Dictionary<string, string> SettingsOf(Listener listener) =>
        listener.Authentication is { Type: ListenerAuthenticationType.Custom, Config: { } config }
            ? config
                .Where(setting => setting.Value is not null && !IsManaged(setting.Key))
                .ToDictionary(setting => setting.Key, setting => setting.Value.Text, StringComparer.Ordinal)
            : [];

    internal static bool UsesSasl(Listener listener) => SettingsOf(listener).ContainsKey(Mechanisms);

    [GeneratedRegex(@"credentials?\s*=\s*[""']?[^""'$\s]", RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture)]
    private static partial Regex Credential();
}
