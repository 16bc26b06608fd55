namespace GitOpsKafka.Webhook.Certificates.SelfManaged;

/// <summary>
/// The lifetimes of the webhook's self-managed certificates. Each certificate is renewed when a third of its lifetime
/// remains.
/// </summary>
internal static class WebhookCertificateTimes
{
    public static readonly TimeSpan CaLifetime = TimeSpan.FromDays(365);

    /// <summary>
    /// The lifetime of a serving certificate. The record of a terminated replica keeps an old CA trusted for this long.
    /// </summary>
    public static readonly TimeSpan LeafLifetime = TimeSpan.FromDays(3);

    /// <summary>The maximum clock skew between replicas and API servers.</summary>
    public static readonly TimeSpan ClockTolerance = TimeSpan.FromHours(1);
}
