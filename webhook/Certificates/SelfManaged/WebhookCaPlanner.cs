using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Webhook.Certificates.SelfManaged;

/// <summary>
/// Plans the next step of one replica, so that API servers trust the certificate of every replica at all times. Any
/// replica may take any step and stop afterward. Pure. See decision 0018.
/// </summary>
internal static class WebhookCaPlanner
{
    /// <returns>Null if there is currently nothing to do.</returns>
    public static WebhookCaStep? Next(WebhookCaState state, DateTimeOffset now)
    {
        var ca = state.Ca;
        if (RenewalReason(ca, state.Trusted, now) is { } reason)
            return new WebhookCaStep.RenewCa(reason);
        if (state.Configurations.FirstOrDefault(registration => !registration.TrustsOnly(ca.Trusted)) is { } outdated)
            return new WebhookCaStep.PublishCaBundle(outdated);
        return PlanReplicaStep(state, now) ?? (CanRemoveOldCas(ca, now) ? new WebhookCaStep.RemoveOldCas() : null);
    }

    private static string? RenewalReason(
        SharedWebhookCa ca,
        IEnumerable<Certificate> trustedByApiServers,
        DateTimeOffset now
    ) =>
        ca.Issuer(now) is not { } issuer ? "no CA could issue certificates"
        : CertificateTimes.RenewAt(issuer.Certificate) <= now
            ? $"the previous CA expires at {CertificateAnnotations.FormatTime(issuer.Certificate.NotAfter)}"
        : ca.RotationRequest is { } request && !CertificateAnnotations.IsHandled(ca.HandledRequests, request)
            ? "a rotation was requested"
        : ca.UnknownCas(trustedByApiServers, now).IsEmpty ? null
        : "the caBundle contained only unknown CAs";

    /// <summary>
    /// Plans the step for the replica's own certificate. A replica without a certificate records its CA before it
    /// serves, and a replica with a certificate records it after it switches. No replica therefore serves a certificate
    /// from an older CA than its record shows.
    /// </summary>
    private static WebhookCaStep? PlanReplicaStep(WebhookCaState state, DateTimeOffset now)
    {
        var newest = state.Ca.Trusted[0].KeyId;
        var recorded = state.Ca.Replicas.FirstOrDefault(replica => replica.Name == state.ReplicaName);
        if (
            state.Served is not { } served
            || served.NotAfter <= now
            || !state.Ca.Trusted.Any(trusted => trusted.KeyId == served.IssuerKeyId)
        )
        {
            // Use only a fresh record. With a record from before a container restart, the certificate would be so
            // short-lived that the expiry alert would fire before its renewal.
            return
                recorded?.CaKeyId == newest
                && recorded.ExpiresAt
                    > now + WebhookCertificateTimes.LeafLifetime - WebhookCertificateTimes.ClockTolerance
                ? new WebhookCaStep.ServeCertificate(recorded.ExpiresAt)
                : new WebhookCaStep.RecordReplica(
                    new WebhookReplicaRecord(state.ReplicaName, newest, now + WebhookCertificateTimes.LeafLifetime)
                );
        }

        if (recorded?.CaKeyId != served.IssuerKeyId || recorded!.ExpiresAt < served.NotAfter)
            return new WebhookCaStep.RecordReplica(
                new WebhookReplicaRecord(state.ReplicaName, served.IssuerKeyId!, served.NotAfter)
            );
        return state.HasTrustPropagated && NeedsReissue(served, newest, state, now)
            ? new WebhookCaStep.ServeCertificate(now + WebhookCertificateTimes.LeafLifetime)
            : null;
    }

    private static bool NeedsReissue(Certificate served, string newest, WebhookCaState state, DateTimeOffset now) =>
        served.IssuerKeyId != newest
        || CertificateTimes.RenewAt(served) <= now
        || state.Hosts.Except(served.Names, StringComparer.Ordinal).Any();

    /// <summary>
    /// Returns whether the old CAs can be removed. They are removed all together, because a replica may already use a
    /// newer CA than its record shows.
    /// </summary>
    private static bool CanRemoveOldCas(SharedWebhookCa ca, DateTimeOffset now) =>
        ca.Trusted.Length > 1
        && ca.Replicas.Where(replica => replica.MayBeServing(now))
            .All(replica => replica.CaKeyId == ca.Trusted[0].KeyId);
}
