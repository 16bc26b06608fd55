using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Resources;

/// <summary>Configures the rebalances that the worker requests when the load is skewed. Immutable.</summary>
public sealed record AutoRebalancePolicy
{
    [DefaultValue(AutomationMode.Apply)]
    [Description("With Recommend, the worker only reports what it would do, in status.automation.")]
    public AutomationMode Mode { get; init; } = AutomationMode.Apply;

    [DefaultValue(20), Range(10, 100)]
    [Description(
        "How far the bytes, the leaders or the traffic of a broker, or the bytes of one of its volumes, may "
            + "deviate from their share. Brokers have equal shares as far as racks and disks allow, and a volume's "
            + "share follows its size. One leader, 1 MiB/s and 1 GiB, or less on a small broker, are always tolerated."
    )]
    public int ThresholdPercent { get; init; } = 20;

    [DefaultValue("30m"), MinLength(2), MaxLength(16), Duration]
    [Description(
        "How long the load must be skewed before a rebalance. Traffic is averaged over half of this time, or 25 "
            + "minutes at most."
    )]
    public string After { get; init; } = "30m";

    [DefaultValue("2h"), MinLength(2), MaxLength(16), Duration]
    [Description("The minimum time between the starts of two automatic rebalances.")]
    public string MinInterval { get; init; } = "2h";
}
