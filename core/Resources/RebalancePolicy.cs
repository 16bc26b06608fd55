using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Resources;

/// <summary>Configures when and how fast partitions are reassigned. Immutable.</summary>
public sealed record RebalancePolicy
{
    [DefaultValue(ScaleOutRebalance.Auto)]
    [Description(
        "With Auto, partitions are moved to new brokers automatically. "
            + "With Manual, run gitopskafka rebalance apply to move them."
    )]
    public ScaleOutRebalance OnScaleOut { get; init; } = ScaleOutRebalance.Auto;

    [DefaultValue("50Mi"), MaxLength(32)]
    [Description(
        "Replication throttle for partition reassignments, in bytes per second that each broker sends and "
            + "receives, as a Kubernetes quantity such as 50Mi. 0 disables the throttle."
    )]
    public Quantity ThrottleBytesPerSecond { get; init; } = Quantity.Parse("50Mi");

    [Description(
        "Limits what a replaced broker replicates until it is in sync, in bytes per second. It must exceed the rate at "
            + "which producers write to the partitions of that broker. If omitted, there is no limit."
    )]
    public Quantity? ReplacementBytesPerSecond { get; init; }

    [Description(
        "Rebalances the cluster when its disk usage, leaders or traffic are skewed. Disabled if omitted. Reads "
            + "are estimated from committed offsets and attributed to the leader, so share groups and consumers that "
            + "commit no offsets do not count."
    )]
    public AutoRebalancePolicy? Automatic { get; init; }
}

public enum ScaleOutRebalance
{
    Auto,
    Manual,
}
