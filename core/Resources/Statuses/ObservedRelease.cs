using System.ComponentModel;

namespace GitOpsKafka.Core.Resources.Statuses;

/// <summary>The Kafka release information that the brokers of one image report. Immutable.</summary>
public sealed record ObservedRelease
{
    [Description("The value of spec.version that the pods were created with.")]
    public string Version { get; init; } = "";

    [Description("Container image of the pods.")]
    public string Image { get; init; } = "";

    [Description("Highest metadata version that the brokers support: a name such as 4.2-IV1, or a level such as 31.")]
    public string MaxMetadataVersion { get; init; } = "";
}
