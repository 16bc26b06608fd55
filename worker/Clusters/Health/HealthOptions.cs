using System.ComponentModel.DataAnnotations;
using GitOpsKafka.Core.Kinds.Clusters.Status.Checks;

namespace GitOpsKafka.Worker.Clusters.Health;

/// <summary>Configures the interval and the thresholds of the cluster health checks.</summary>
public sealed class HealthOptions
{
    public const string Section = "HealthChecks";

    /// <summary>The interval between two checks of all clusters.</summary>
    /// <value>1 second to 1 hour. Default 10 seconds.</value>
    [DurationRange("1s", "1h")]
    public TimeSpan Interval { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>The used fraction at which a file system with log directories counts as nearly full.</summary>
    /// <value>0.01 to 1. Default 0.8.</value>
    [Range(0.01, 1.0)]
    public double MaxDiskUsage { get; set; } = new HealthThresholds().MaxDiskUsage;

    /// <summary>The maximum lag of a voter behind the quorum leader.</summary>
    /// <value>1 second to 1 hour. Default 10 seconds.</value>
    [DurationRange("1s", "1h")]
    public TimeSpan MaxVoterLag { get; set; } = new HealthThresholds().MaxVoterLag;

    internal HealthThresholds Limits => new() { MaxDiskUsage = MaxDiskUsage, MaxVoterLag = MaxVoterLag };
}

[OptionsValidator]
internal sealed partial class HealthOptionsValidator : IValidateOptions<HealthOptions>;
