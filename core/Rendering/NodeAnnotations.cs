namespace GitOpsKafka.Core.Rendering;

/// <summary>The annotations on a node's pod from which the reason for a restart is derived.</summary>
public static class NodeAnnotations
{
    /// <summary>The Kafka version that the node runs.</summary>
    public const string Version = MetadataKeys.Prefix + "version";

    /// <summary>The hash of the configuration that the node reads only at startup.</summary>
    public const string ConfigHash = MetadataKeys.Prefix + "config-hash";

    /// <summary>The phase of the isolation of the internal principals that the node runs with.</summary>
    public const string Isolation = MetadataKeys.Prefix + "internal-principals";

    /// <summary>The reason why a pod must restart although its configuration has not changed.</summary>
    public const string RestartReason = MetadataKeys.Prefix + "restart-for";
}
