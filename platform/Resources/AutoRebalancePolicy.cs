using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Platform.Resources;

/// <summary>Configures the rebalances that the worker requests when the load is skewed. Immutable.</summary>
public sealed record AutoRebalancePolicy
{
    [DefaultValue(AutomationMode.Apply)]
    [Description("With Recommend, the worker only reports what it would do, in status.automation.")]
    public AutomationMode Mode { get; init; } = AutomationMode.Apply;

    [DefaultValue(20), Range(10, 100)]
    [Description(
        "How far the bytes, the leaders or the traffic of a broker, or the bytes of one of its volumes, may deviate from their share."
    )]
    public int ThresholdPercent { get; init; } = 20;

    [
        DefaultValue("30m"),
        MinLength(2),
        MaxLength(16),
        RegularExpression(DurationText.Pattern, ErrorMessage = DurationText.Hint)
    ]
    [Description("How long the load must be skewed before a rebalance.")]
    public string After { get; init; } = "30m";

    [
        DefaultValue("2h"),
        MinLength(2),
        MaxLength(16),
        RegularExpression(DurationText.Pattern, ErrorMessage = DurationText.Hint)
    ]
    [Description("The minimum time between the starts of two automatic rebalances.")]
    public string MinInterval { get; init; } = "2h";
}
