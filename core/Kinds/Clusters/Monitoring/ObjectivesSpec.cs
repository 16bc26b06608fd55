using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Clusters.Monitoring;

/// <summary>
/// The service level objectives as a manifest describes them. <see cref="Sla.Objectives"/> has the parsed values.
/// Immutable.
/// </summary>
public sealed record ObjectivesSpec
{
    [Description(
        "Percentage of probes that must succeed, from 50 to 99.9999, such as 99.9. "
            + "If omitted, availability has no objective."
    )]
    public ConfigValue? Availability { get; init; }

    [MinLength(2), MaxLength(16), Duration]
    [Description(
        "Time in which 99% of the successful probes must be produced and consumed, such as 250ms. "
            + "Must be less than canary.timeout. If omitted, latency has no objective."
    )]
    public string? LatencyP99 { get; init; }

    [DefaultValue("30d"), MinLength(2), MaxLength(16), Duration]
    [Description("Rolling period to which the objectives and their error budgets apply, from 1h to 90d.")]
    public string Window { get; init; } = "30d";

    [DefaultValue(true)]
    [Description(
        "If true, a rolling restart or a rebalance pauses while an error budget burns at pauseBurnRate or faster."
    )]
    public bool PauseChanges { get; init; } = true;

    [DefaultValue(10), Range(1, 1000)]
    [Description(
        "Burn rate at which changes pause, from 1 to 1000. At a rate of 1, the error budget lasts for one window."
    )]
    public int PauseBurnRate { get; init; } = 10;

    [DefaultValue("1m"), MinLength(2), MaxLength(16), Duration]
    [Description(
        "Period over which the burn rate for pauses is measured, from 10s to 30m. "
            + "A paused change resumes at most this long after the last failed or slow probe."
    )]
    public string PauseWindow { get; init; } = "1m";
}
