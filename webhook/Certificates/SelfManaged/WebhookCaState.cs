using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Webhook.Certificates.SelfManaged;

/// <summary>
/// The state that one replica observes. The webhook configurations were read before the Secret. Immutable.
/// </summary>
/// <param name="ReplicaName">The name of this replica.</param>
/// <param name="Served">The certificate that this replica serves, or null if it has none yet.</param>
/// <param name="HasTrustPropagated">
/// Whether the API servers have had time to receive the caBundle with the issuing CA.
/// </param>
internal sealed record WebhookCaState(
    SharedWebhookCa Ca,
    ImmutableArray<LiveWebhookConfiguration> Configurations,
    string ReplicaName,
    Certificate? Served,
    bool HasTrustPropagated
)
{
    /// <summary>The CAs that API servers trust for the webhook.</summary>
    public IEnumerable<Certificate> Trusted => Webhooks.SelectMany(webhook => webhook.Trusted);

    /// <summary>The names that the serving certificate must contain.</summary>
    public ImmutableArray<string> Hosts => CertificateIssuer.NormalizeNames(Webhooks.Select(webhook => webhook.Host));

    private IEnumerable<WebhookEntry> Webhooks => Configurations.SelectMany(configuration => configuration.Webhooks);
}
