using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Clusters.Growth;

/// <summary>Configures the automatic expansion of one volume. Immutable.</summary>
public sealed record GrowthPolicy
{
    [Required, MaxLength(32), Description("The size beyond which a PVC does not grow, such as 1Ti.")]
    public Quantity MaxSize { get; init; } = Quantity.Zero;

    [DefaultValue(75), Range(50, 95)]
    [Description("The usage at which a PVC grows. It grows earlier if it would be full within 30 minutes.")]
    public int ThresholdPercent { get; init; } = 75;

    [DefaultValue(AutomationMode.Apply)]
    [Description("With Recommend, the worker only reports what it would do, in status.automation.")]
    public AutomationMode Mode { get; init; } = AutomationMode.Apply;
}
