using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>Renders the ConfigMap of one role, which has the node configuration and the start script.</summary>
internal static class ConfigMapRenderer
{
    public const string PropertiesFile = "server.properties";

    public static string ConfigFile(NodeRoleView role) => role.IsZooKeeper ? ZooKeeperConfig.File : PropertiesFile;

    public static KubeObject Render(NodeRoleView role) =>
        Rendered.ConfigMap(RoleMetadata.OfConfigMap(role), Data(role));

    public static Dictionary<string, string> Data(NodeRoleView role)
    {
        var logging = NodeLogging.ForVersion(role.Identity.Cluster.Spec.Version, role.Spec.Logging);
        var data = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            [ConfigFile(role)] = role.IsZooKeeper ? ZooKeeperConfig.Render(role) : ServerProperties.Render(role),
            [ConfigFiles.StartFile] = role.IsZooKeeper ? ZooKeeperScript.Render(role) : StartScript.Render(role),
            [JavaSecurity.File] = JavaSecurity.Text,
            [logging.File] = logging.Text,
        };
        if (role.Identity.HasMetrics)
        {
            var rules = role.IsZooKeeper ? JmxRules.ZooKeeper : JmxRules.Kafka;
            data[JmxExporter.File] = JmxExporter.RenderConfig(role.Identity.Cluster.Spec.Metrics, rules);
        }

        if (role.Downloads.Any())
            data[DownloadContainer.File] = DownloadContainer.RenderFile(role.Downloads);
        return data;
    }
}
