using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Core.Kinds.Clusters.Monitoring;

/// <summary>
/// The polling of consumer lag as a manifest describes it. <see cref="Lag.LagSettings"/> has the parsed values.
/// Immutable.
/// </summary>
public sealed record ConsumerLagSpec
{
    [DefaultValue(true), Description("If true, the worker polls the consumer groups and exports their lag as metrics.")]
    public bool Enabled { get; init; } = true;

    [DefaultValue("30s"), MinLength(2), MaxLength(16), Duration]
    [Description("Time between two polls, from 1s to 1h.")]
    public string Interval { get; init; } = "30s";

    [Description("Consumer groups to poll. Defaults to all groups.")]
    public NameSelection? Groups { get; init; }

    [Description("Topics whose lag is reported. Defaults to all topics.")]
    public NameSelection? Topics { get; init; }

    [DefaultValue(10_000), Range(100, 1_000_000)]
    [Description("Maximum number of lag series that the worker exports for this cluster, from 100 to 1000000.")]
    public int MaxSeries { get; init; } = 10_000;
}
