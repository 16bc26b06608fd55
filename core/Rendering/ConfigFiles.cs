namespace GitOpsKafka.Core.Rendering;

/// <summary>The locations that the generated ConfigMaps of Kafka nodes and Connect workers have in common.</summary>
internal static class ConfigFiles
{
    /// <summary>The mount path of the ConfigMap.</summary>
    public const string Folder = "/etc/kafka-config";

    /// <summary>The key of the start script.</summary>
    public const string StartFile = "start.sh";
}
