using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Users.Logins;

namespace GitOpsKafka.Core.Kinds.Users.Rendering;

/// <summary>The code with which one kind of client connects. Immutable.</summary>
public sealed record ClientSnippet(string Client, string Code);

/// <summary>How a client reaches one listener. Immutable.</summary>
/// <param name="Authentication">Null if the listener authenticates nobody.</param>
/// <param name="HasCa">Whether the user's Secret has the CA certificate for the listener.</param>
public sealed record ClientEndpoint(
    string Name,
    string Bootstrap,
    bool IsTls,
    ListenerAuthenticationType? Authentication,
    bool HasCa
);

/// <summary>A topic, and what the client may do with it. Immutable.</summary>
public sealed record ClientTopic(string Name, bool MayRead, bool MayWrite);

/// <summary>
/// Renders the settings of common clients. They read the credential from the mounted Secret of a user, so they contain
/// no secret. Pure. Source: CONFIGURATION.md of librdkafka, on which all but the Java client are built.
/// </summary>
public static class ClientSnippets
{
    public const string MountPath = "/etc/kafka-user";

    /// <summary>
    /// Returns the listeners that have an address, and whose clients need no token or custom mechanism.
    /// </summary>
    public static IEnumerable<ClientEndpoint> EndpointsOf(Resource cluster) =>
        cluster switch
        {
            KafkaCluster managed => from listener in managed.Spec.EffectiveListeners
            where
                listener.Authentication?.Type
                    is not (ListenerAuthenticationType.OAuth or ListenerAuthenticationType.Custom)
            let address = managed
                .Status?.Listeners.FirstOrDefault(status => status.Name == listener.Name)
                ?.BootstrapServers
            where address is not null
            select new ClientEndpoint(
                listener.Name,
                address,
                listener.Tls,
                listener.Authentication?.Type,
                listener is { Tls: true, Authentication: not null }
            ),
            ExternalKafkaCluster { Spec.Connection: var connection }
                when connection.Authentication is null || ExternalClientAccess.HasPasswords(connection) =>
            [
                new ClientEndpoint(
                    "client",
                    connection.BootstrapServers,
                    connection.Tls is not null,
                    connection.Authentication is null ? null : ListenerAuthenticationType.ScramSha512,
                    connection is { Tls.CaSecretRef: not null, Authentication: not null }
                ),
            ],
            _ => [],
        };

    /// <param name="topic">The topic that kcat reads or writes; null to list the metadata.</param>
    public static ImmutableArray<ClientSnippet> For(ClientEndpoint endpoint, ClientTopic? topic)
    {
        var settings = SettingsOf(endpoint).ToList();
        var imports = settings.Exists(setting => setting.IsFile) ? "import pathlib\n\n" : "";
        return
        [
            new("Java", Java(endpoint)),
            new(
                ".NET",
                "var config = new ClientConfig(new Dictionary<string, "
                    + $"string>\n{{\n{Lines("    [{0}] = {1},", "File.ReadAllText({0})")}}});"
            ),
            new("Python", $"{imports}config = {{\n{Lines("    {0}: {1},", "pathlib.Path({0}).read_text()")}}}"),
            new("Go", $"{GoReads(settings)}config := &kafka.ConfigMap{{\n{string.Concat(settings.Select(GoEntry))}}}"),
            .. KcatCommands(settings, topic),
        ];

        string Lines(string line, string read) =>
            string.Concat(
                settings.Select(setting =>
                {
                    var value = setting.IsFile
                        ? string.Format(CultureInfo.InvariantCulture, read, Quote(setting.Value))
                        : Quote(setting.Value);
                    return string.Format(CultureInfo.InvariantCulture, line, Quote(setting.Key), value) + "\n";
                })
            );
    }

    private static IEnumerable<Setting> SettingsOf(ClientEndpoint endpoint)
    {
        yield return new("bootstrap.servers", endpoint.Bootstrap);
        yield return new("security.protocol", ProtocolOf(endpoint));
        if (endpoint.HasCa)
            yield return new("ssl.ca.location", $"{MountPath}/{UserSecrets.TrustFile}");

        if (endpoint.Authentication == ListenerAuthenticationType.Mtls)
        {
            yield return new("ssl.certificate.location", $"{MountPath}/{UserSecrets.CertificateFile}");
            yield return new("ssl.key.location", $"{MountPath}/{UserSecrets.KeyFile}");
        }

        if (endpoint.Authentication == ListenerAuthenticationType.ScramSha512)
        {
            yield return new("sasl.mechanism", "SCRAM-SHA-512");
            yield return new("sasl.username", $"{MountPath}/{UserSecrets.UsernameFile}", IsFile: true);
            yield return new("sasl.password", $"{MountPath}/{UserSecrets.PasswordFile}", IsFile: true);
        }
    }

    private static string ProtocolOf(ClientEndpoint endpoint) =>
        (endpoint.Authentication == ListenerAuthenticationType.ScramSha512 ? "SASL_" : "")
        + (endpoint.IsTls ? "SSL" : "PLAINTEXT");

    private static string Java(ClientEndpoint endpoint) =>
        endpoint.Authentication is null
            ? $"""
                Properties config = new Properties();
                config.put("bootstrap.servers", {Quote(endpoint.Bootstrap)});
                config.put("security.protocol", "{ProtocolOf(endpoint)}");
                """
            : $$"""
                Properties config = new Properties();
                try (InputStream file = new FileInputStream({{Quote($"{MountPath}/{endpoint.Name}.properties")}})) {
                    config.load(file);
                }
                """;

    private static string GoReads(List<Setting> settings) =>
        string.Concat(
            settings
                .Where(setting => setting.IsFile)
                .Select(setting =>
                    $"{VariableOf(setting)}, err := os.ReadFile({Quote(setting.Value)})\nif err != nil "
                    + $"{{\n\treturn err\n}}\n"
                )
        );

    private static string GoEntry(Setting setting) =>
        $"\t{Quote(setting.Key)}: {(setting.IsFile ? $"string({VariableOf(setting)})" : Quote(setting.Value))},\n";

    private static string VariableOf(Setting setting) => setting.Value[(MountPath.Length + 1)..];

    /// <summary>Unlike the libraries, kcat needs a mode, and it fails in a mode that the ACLs do not allow.</summary>
    private static IEnumerable<ClientSnippet> KcatCommands(List<Setting> settings, ClientTopic? topic)
    {
        if (topic is { MayRead: true })
            yield return new("kcat (consume)", Kcat(settings, $"-C -e -t {QuoteForShell(topic.Name)}"));
        if (topic is { MayWrite: true })
            yield return new("kcat (produce)", Kcat(settings, $"-P -t {QuoteForShell(topic.Name)}"));
        if (topic is null or { MayRead: false, MayWrite: false })
            yield return new("kcat", Kcat(settings, "-L"));
    }

    private static string Kcat(List<Setting> settings, string action)
    {
        var options = settings
            .Skip(1)
            .Select(setting =>
                $"  -X {setting.Key}={(setting.IsFile ? $"\"$(cat {setting.Value})\"" : setting.Value)}"
            );
        return string.Join(" \\\n", options.Prepend($"kcat -b {QuoteForShell(settings[0].Value)} {action}"));
    }

    /// <summary>A JSON string is also a string literal in Java, C#, Python and Go.</summary>
    private static string Quote(string text) => JsonSerializer.Serialize(text, ResourceJson.RelaxedEscaping);

    private static string QuoteForShell(string text) => $"'{text.Replace("'", "'\\''", StringComparison.Ordinal)}'";

    /// <param name="IsFile">Whether the value is the path of a file whose content the client needs.</param>
    private sealed record Setting(string Key, string Value, bool IsFile = false);
}
