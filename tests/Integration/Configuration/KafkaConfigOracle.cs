using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Tests.Integration.Configuration;

/// <summary>
/// Validates configurations with Kafka's own classes, all in one JVM. Java runs the source file directly. That needs
/// the module jdk.compiler, which Debian's openjdk-17-jre-headless includes.
/// </summary>
internal static class KafkaConfigOracle
{
    /// <summary>A plugin class that the JVM can load.</summary>
    public const string Plugin = "com.example.KafkaConfigOracle";

    /// <summary>The one DNS name, other than localhost, that the JVM resolves.</summary>
    public const string Host = "billing.example";

    private const string ResultPrefix = "result\t";

    /// <summary>Returns Kafka's error for each case, or an empty string if Kafka accepts it.</summary>
    public static async Task<string[]> ValidateAsync(KafkaDistribution kafka, IEnumerable<ConfigCase> cases)
    {
        using var folder = new TempFolder("config-oracle");
        // With a hosts file, Java sends no DNS queries for the hosts in max.connections.per.ip.overrides.
        await File.WriteAllTextAsync(folder.File("hosts"), $"127.0.0.1 localhost {Host}\n");
        string[] arguments =
        [
            "-Xmx512m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            $"-Djdk.net.hosts.file={folder.File("hosts")}",
            "-cp",
            Path.Combine(kafka.Home, "libs", "*"),
            Path.Combine(Checkout.Root, "tests", "Integration", "Configuration", "KafkaConfigOracle.java"),
        ];
        var input = string.Concat(cases.Select(ToInputLine));
        var run = await ToolRun.RunAsync(kafka.Java, arguments, CancellationToken.None, input: input);
        return
        [
            .. run.EnsureSuccess()
                .Output.Split('\n')
                .Where(line => line.StartsWith(ResultPrefix, StringComparison.Ordinal))
                .Select(line => line[ResultPrefix.Length..]),
        ];
    }

    private static string ToInputLine(ConfigCase configCase)
    {
        var topic = configCase.Topic?.Spec.Config.Select(setting =>
            KeyValuePair.Create(setting.Key, setting.Value.Text)
        );
        var nodes = new ClusterIdentity(configCase.Cluster, "uid")
            .Roles.Where(role => !role.IsZooKeeper)
            .Select(RenderProperties);
        return $"{(topic is null ? "-" : Encode(ServerProperties.Serialize(topic)))}\t{string.Join('\t', nodes)}\n";
    }

    /// <summary>Renders the file of the role's last node and fills in the placeholders as start.sh does.</summary>
    private static string RenderProperties(NodeRoleView role)
    {
        var ordinal = role.Spec.Replicas - 1;
        var external = role
            .ClientListeners.Where(listener => listener.IsExternal)
            .Select(listener => $"{listener.Name}://192.0.2.1:{listener.Spec.Port}");
        return Encode(
            ConfigMapRenderer
                .Data(role)[ConfigMapRenderer.PropertiesFile]
                .Replace("@NODE_ID@", $"{role.IdOffset + ordinal}", StringComparison.Ordinal)
                .Replace("@POD@", $"{role.Name}-{ordinal}", StringComparison.Ordinal)
                .Replace(ListenerSettings.AdvertisedPlaceholder, string.Join(',', external), StringComparison.Ordinal)
        );
    }

    private static string Encode(string file) => Convert.ToBase64String(Encoding.Latin1.GetBytes(file));
}
