using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Webhook.Certificates.SelfManaged;

/// <summary>The record in the shared Secret of the certificate that one replica may be serving. Immutable.</summary>
/// <param name="Name">The name of the replica, without spaces.</param>
/// <param name="CaKeyId">The key ID of the CA that issued the certificate.</param>
/// <param name="ExpiresAt">When the certificate expires, in whole seconds.</param>
internal sealed record WebhookReplicaRecord(string Name, string CaKeyId, DateTimeOffset ExpiresAt)
{
    /// <summary>
    /// Returns a record for replicas whose certificates have an unknown origin, such as files or a lost Secret.
    /// </summary>
    public static WebhookReplicaRecord ForUnknownReplicas(DateTimeOffset expiresAt) =>
        new("strangers", "unknown", expiresAt);

    /// <summary>Returns whether the replica may still serve this certificate, allowing for a clock that lags.</summary>
    public bool MayBeServing(DateTimeOffset now) => ExpiresAt + WebhookCertificateTimes.ClockTolerance > now;

    /// <returns>Null for an invalid line. The replica then writes its record again.</returns>
    public static WebhookReplicaRecord? Parse(string line) =>
        line.Split(' ') is [var name, var caKeyId, var expiresAt] && TimeText.TryParse(expiresAt) is { } time
            ? new WebhookReplicaRecord(name, caKeyId, time)
            : null;

    public override string ToString() => $"{Name} {CaKeyId} {CertificateAnnotations.FormatTime(ExpiresAt)}";
}
