using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Clusters;

/// <summary>Configures the plugin that keeps old segments in remote storage (KIP-405). Immutable.</summary>
public sealed record TieredStorageSpec
{
    [Required, MinLength(1), MaxLength(512), Description("Java class of the RemoteStorageManager.")]
    public string ClassName { get; init; } = "";

    [MinLength(1), MaxLength(48), Description("Name of the entry of spec.pluginImages that contains the class.")]
    public string? Plugin { get; init; }

    [MinLength(1), MaxLength(4096)]
    [Description("Class path of the plugin in a custom image. Use this field instead of plugin.")]
    public string? ClassPath { get; init; }

    [MaxLength(128)]
    [Description("Configuration of the plugin, without the prefix rsm.config. Use config providers for secrets.")]
    public IReadOnlyDictionary<string, ConfigValue>? Config { get; init; }
}
