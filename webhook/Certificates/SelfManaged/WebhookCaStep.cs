namespace GitOpsKafka.Webhook.Certificates.SelfManaged;

/// <summary>
/// The next step of a replica: one write, or one change of its serving certificate. A closed hierarchy. Immutable.
/// </summary>
internal abstract record WebhookCaStep
{
    private WebhookCaStep() { }

    /// <summary>Describes the completed step for the log.</summary>
    public sealed override string ToString() =>
        this switch
        {
            RenewCa renew => $"generated a new CA because {renew.Reason}",
            PublishCaBundle publish =>
                $"published the trusted CAs in the caBundle of {publish.Configuration.Key.Type.Kind} "
                    + $"{publish.Configuration.Key.Name}",
            RecordReplica register => $"recorded the certificate of this replica: {register.Replica}",
            ServeCertificate serve => $"started to serve a certificate that expires at {serve.ExpiresAt:u}",
            RemoveOldCas => "removed the CAs that are no longer in use",
            _ => throw new System.Diagnostics.UnreachableException(),
        };

    /// <summary>Adds a new CA to the Secret, before the existing CAs.</summary>
    public sealed record RenewCa(string Reason) : WebhookCaStep;

    /// <summary>Writes the CAs from the Secret to the caBundle of a webhook configuration.</summary>
    public sealed record PublishCaBundle(LiveWebhookConfiguration Configuration) : WebhookCaStep;

    /// <summary>Records in the Secret which certificate this replica serves or is about to serve.</summary>
    public sealed record RecordReplica(WebhookReplicaRecord Replica) : WebhookCaStep;

    /// <summary>Issues a certificate with the given expiry and starts to serve it.</summary>
    public sealed record ServeCertificate(DateTimeOffset ExpiresAt) : WebhookCaStep;

    /// <summary>Removes the CAs that are no longer in use from the Secret.</summary>
    public sealed record RemoveOldCas : WebhookCaStep;
}
