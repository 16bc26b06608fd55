using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Observation.Connectors;

public sealed record ConnectorPlugin
{
    [Required, Description("Java class of the plugin.")]
    public string Class { get; init; } = "";

    [Description("Plugin type, such as source, sink, converter or transformation.")]
    public string Type { get; init; } = "";

    [Description("Version of the plugin, if the plugin reports one.")]
    public string? Version { get; init; }
}
