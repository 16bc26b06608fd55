using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Clusters.Healing;

/// <summary>Configures the repair of nodes that do not return. Immutable.</summary>
public sealed record SelfHealingPolicy
{
    [DefaultValue(AutomationMode.Apply)]
    [Description("With Recommend, the worker only reports what it would do, in status.automation.")]
    public AutomationMode Mode { get; init; } = AutomationMode.Apply;

    [DefaultValue("10m"), MinLength(2), MaxLength(16), Duration]
    [Description(
        "How long the machine or a disk of a node must be gone before the node gets new, empty volumes. A disk "
            + "is gone if its PVC is Lost, its log directory is offline despite free space, or the node crashes on I/O "
            + "errors or a read-only file system. A network volume first gets a new pod, and is replaced only if it "
            + "fails again within an hour. If it cannot be mounted, replace the node yourself."
    )]
    public string ReplaceAfter { get; init; } = "10m";

    [DefaultValue("30m"), MinLength(2), MaxLength(16), Duration]
    [Description(
        "How long a broker must be down before its replicas move to the other brokers. After it has been up "
            + "again for as long, it gets its share back. A partition without another replica does not move."
    )]
    public string DrainAfter { get; init; } = "30m";
}
