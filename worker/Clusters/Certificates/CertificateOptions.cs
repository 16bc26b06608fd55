using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Worker.Clusters.Certificates;

/// <summary>Configures the lifetimes of certificates and how often they are checked.</summary>
public sealed class CertificateOptions
{
    public const string Section = "Certificates";

    /// <summary>The lifetime of a generated CA.</summary>
    /// <value>10 minutes to 30 years. Default 5 years.</value>
    [DurationRange("10m", "10950d")]
    public TimeSpan CaLifetime { get; set; } = new CertificateTimes().CaLifetime;

    /// <summary>The lifetime of a node or client certificate.</summary>
    /// <value>2 minutes to 10 years. Default 365 days.</value>
    [DurationRange("2m", "3650d")]
    public TimeSpan LeafLifetime { get; set; } = new CertificateTimes().LeafLifetime;

    /// <summary>How long clients have to start trusting a new cluster CA that the old CA cannot cross-sign.</summary>
    /// <value>Up to 1 year. Default 7 days.</value>
    [DurationRange("0s", "365d")]
    public TimeSpan ClusterCaGracePeriod { get; set; } = new CertificateTimes().TrustGrace;

    /// <summary>How long nodes continue to trust an old clients CA.</summary>
    /// <value>Up to 10 years. Default 365 days.</value>
    [DurationRange("0s", "3650d")]
    public TimeSpan ClientsCaGracePeriod { get; set; } = new CertificateTimes().ClientsGrace;

    /// <summary>The interval between two checks of all certificates.</summary>
    /// <value>1 second to 1 day. Default 1 minute.</value>
    [DurationRange("1s", "1d")]
    public TimeSpan Interval { get; set; } = TimeSpan.FromMinutes(1);

    /// <summary>The interval between two checks while nodes have not loaded their new certificates.</summary>
    /// <value>1 second to 1 hour. Default 15 seconds.</value>
    [DurationRange("1s", "1h")]
    public TimeSpan PendingInterval { get; set; } = TimeSpan.FromSeconds(15);

    /// <summary>How long to wait for a node to present its certificate.</summary>
    /// <value>1 second to 1 minute. Default 5 seconds.</value>
    [DurationRange("1s", "1m")]
    public TimeSpan ProbeTimeout { get; set; } = TimeSpan.FromSeconds(5);

    internal CertificateTimes Times =>
        new()
        {
            CaLifetime = CaLifetime,
            LeafLifetime = LeafLifetime,
            TrustGrace = ClusterCaGracePeriod,
            ClientsGrace = ClientsCaGracePeriod,
        };
}

[OptionsValidator]
internal sealed partial class CertificateOptionsValidator : IValidateOptions<CertificateOptions>;
