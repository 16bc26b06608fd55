namespace GitOpsKafka.Core.Certificates;

/// <summary>The lifetimes and renewal times of certificates. Immutable.</summary>
public sealed record CertificateTimes
{
    /// <summary>The longest time before its expiry at which a certificate causes a warning.</summary>
    private static readonly TimeSpan WarnBefore = TimeSpan.FromDays(30);

    /// <value>The lifetime of a generated CA. The default is five years.</value>
    public TimeSpan CaLifetime { get; init; } = TimeSpan.FromDays(5 * 365);

    /// <value>The lifetime of a node or client certificate. The default is 365 days.</value>
    public TimeSpan LeafLifetime { get; init; } = TimeSpan.FromDays(365);

    /// <value>
    /// How long external clients have to trust a new cluster CA that the old CA cannot cross-sign. The default is 7
    /// days.
    /// </value>
    public TimeSpan TrustGrace { get; init; } = TimeSpan.FromDays(7);

    /// <value>
    /// How long nodes keep trusting an old clients CA after the new one is added, so that clients have time to load
    /// their new certificates. The default is 365 days, the lifetime of a client certificate.
    /// </value>
    public TimeSpan ClientsGrace { get; init; } = TimeSpan.FromDays(365);

    /// <summary>Returns when a certificate is renewed, which is when a third of its lifetime remains.</summary>
    public static DateTimeOffset RenewAt(Certificate certificate) => certificate.NotAfter - (certificate.Lifetime / 3);

    /// <summary>
    /// Returns when a certificate must be replaced regardless of any grace period, because nodes need time to load the
    /// replacement.
    /// </summary>
    public static DateTimeOffset ReplaceBy(Certificate certificate) =>
        certificate.NotAfter
        - (certificate.Lifetime > TimeSpan.FromDays(6) ? TimeSpan.FromDays(1) : certificate.Lifetime / 6);

    /// <summary>
    /// Returns when to warn about a certificate's expiry. By then its renewal is long overdue, even if its lifetime is
    /// only a few minutes.
    /// </summary>
    public static DateTimeOffset WarnAt(Certificate certificate) =>
        certificate.NotAfter - (WarnBefore < certificate.Lifetime / 6 ? WarnBefore : certificate.Lifetime / 6);
}
