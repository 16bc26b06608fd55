using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Kinds.Clusters.Monitoring;

/// <summary>
/// The canary as a manifest describes it. <see cref="CanarySettings"/> has the parsed values. Immutable.
/// </summary>
public sealed record CanarySpec
{
    [DefaultValue(false)]
    [Description("If true, the worker creates a canary topic and sends probes to every broker.")]
    public bool Enabled { get; init; }

    [DefaultValue("1s"), MinLength(2), MaxLength(16), Duration]
    [Description("Time between two probes of one broker, from 100ms to 1m.")]
    public string Interval { get; init; } = "1s";

    [DefaultValue("5s"), MinLength(2), MaxLength(16), Duration]
    [Description("Time in which a probe must be acknowledged and consumed, including retries, from 1s to 1m.")]
    public string Timeout { get; init; } = "5s";
}
