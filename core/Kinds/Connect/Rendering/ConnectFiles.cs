using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Kinds.Connect.Rendering;

/// <summary>Renders the files in the ConfigMap of Connect workers: their configuration and start script.</summary>
internal static class ConnectFiles
{
    public static Dictionary<string, string> Render(ConnectIdentity identity)
    {
        var logging = NodeLogging.ForVersion(identity.Version, identity.Connect.Spec.Logging);
        var files = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            [ConnectSettings.File] = WorkerProperties(ConnectSettings.Build(identity)),
            [ConfigFiles.StartFile] = ConnectScript.Start(
                identity.HasMetrics,
                identity.Connect.Spec.Jvm,
                identity.ClassPathPlugins
            ),
            [JavaSecurity.File] = JavaSecurity.Text,
            [logging.File] = logging.Text,
        };
        if (identity.Dependencies.User is null)
            files[ConnectClientConfig.File] = ClientFile(identity);
        if (identity.HasMetrics)
            files[JmxExporter.File] = JmxExporter.RenderConfig(identity.Connect.Spec.Metrics, JmxRules.Connect);
        if (Downloads(identity).Any())
            files[DownloadContainer.File] = DownloadContainer.RenderFile(Downloads(identity));
        return files;
    }

    /// <summary>Returns the files that a worker downloads. Jars are numbered, because a URL may have no name.</summary>
    public static IEnumerable<Download> Downloads(ConnectIdentity identity)
    {
        var plugins =
            from plugin in identity.Connect.Spec.Plugins
            from file in plugin.Artifacts.Index()
            let folder = $"{ConnectSettings.PluginsFolder}/{plugin.Name}"
            let isJar = file.Item.Type == ArtifactType.Jar
            select new Download(
                $"plugin {plugin.Name}",
                file.Item.Url,
                isJar ? $"{folder}/{file.Index + 1}.jar" : folder
            )
            {
                Archive = isJar ? null : Print.EnumValue(file.Item.Type),
                Sha512 = file.Item.Sha512,
            };
        return plugins.Concat(JmxExporter.Downloads(identity.Connect.Spec.Metrics, cacheFolder: null));
    }

    /// <summary>
    /// Returns a hash that changes when the workers must restart. Workers also read their user's Secret only at
    /// startup, so the hash covers the certificate expiry and the rotation from the user's status, but not the
    /// credential itself.
    /// </summary>
    public static string ConfigHash(ConnectIdentity identity)
    {
        var files = Render(identity);
        files[ConnectSettings.File] = ServerProperties.Serialize(
            ConnectSettings.Build(identity).Where(setting => ConnectSettings.RequiresRestart(setting.Key))
        );
        files.Remove(JmxExporter.File);
        var logging = NodeLogging.ForConfigHash(identity.Version, identity.Connect.Spec.Logging);
        files[logging.File] = logging.Text;
        if (identity.Dependencies.User?.Status is { } user)
            files["credential"] = $"{user.CertificateExpiry:O} {user.Rotation}";
        // A graceful rotation also happens without a request, for example when a user-provided password changes.
        if (
            identity.Dependencies.User?.Status is { Credentials.ActiveUserName: { } active } status
            && active != status.UserName
        )
            files["userName"] = active;
        if (FindEndpoint(identity.Dependencies) is { } endpoint)
            files["listener"] = endpoint;
        return CanonicalJson.Hash(JsonSerializer.SerializeToElement(files))[..16];
    }

    /// <summary>
    /// Returns the protocol and the address in the user's Secret. The port in the cluster's spec would restart the
    /// workers before that Secret has it, so the cluster counts only while the user reports no address.
    /// </summary>
    private static string? FindEndpoint(ConnectDependencies dependencies)
    {
        if (dependencies.User is not { } user || ConnectClientConfig.FindListener(dependencies) is not { } listener)
            return null;
        var name = listener.Spec.Name;
        if (user.Status?.Endpoints?.FirstOrDefault(endpoint => endpoint.Listener == name) is { } reported)
            return $"{reported.SecurityProtocol} {reported.BootstrapServers}";
        var published = dependencies.Cluster?.Status?.Listeners.FirstOrDefault(status => status.Name == name);
        return published?.BootstrapServers is { } address ? $"{listener.Protocol} {address}" : null;
    }

    private static string WorkerProperties(IEnumerable<KeyValuePair<string, string>> settings) =>
        PropertiesTemplate.Render(settings, ["@POD@"], "rest.advertised.host.name");

    private static string ClientFile(ConnectIdentity identity) =>
        PropertiesTemplate.Render(
            ConnectClientConfig.Settings(identity),
            [ConnectClientConfig.PasswordPlaceholder],
            "sasl.jaas.config"
        );
}
