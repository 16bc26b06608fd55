using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Core.Kinds.Clusters.Certificates;

/// <summary>Plans the next step for one CA of a cluster. Pure.</summary>
internal static class CaPlanning
{
    /// <param name="isLoaded">Whether every node has loaded its current certificate and truststore.</param>
    public static CertificateStep? Next(
        CaKind kind,
        DesiredCertificates desired,
        CertificateState state,
        bool isLoaded,
        DateTimeOffset now
    )
    {
        var live = state.Of(kind);
        if (live.Current is null)
            return live.OrphanedCertificates.IsEmpty
                ? PlanFirstCa(kind, desired, live)
                : new CertificateStep.NoteLostKey(kind, FindLostCa(live));
        if (
            (live.Next is null || IsLostCaRestored(live))
            && !IsNotYetValid(live)
            && PlanRotation(kind, desired, live, now) is { } prepare
        )
            return prepare;
        if (live.UsableCa is null && live.Next is null)
            return null;
        var trust = TrustPlanning.DesiredTrust(kind, desired, state, isLoaded, now);
        if (live.Trust is not { } published || !published.SequenceEqual(trust))
            return new CertificateStep.PublishTrust(kind, trust);
        return live.Next is not null && CanPromote(kind, desired, live, isLoaded, now)
            ? new CertificateStep.PromoteAuthority(kind)
            : null;
    }

    public static IEnumerable<CertificateProblem> Problems(CaKind kind, DesiredCertificates desired, LiveCa live) =>
        [.. CheckUserProvidedCa(kind, desired, live), .. CheckCurrentCa(kind, desired, live)];

    private static CertificateStep.MakeAuthority? PlanFirstCa(CaKind kind, DesiredCertificates desired, LiveCa live) =>
        live.UserProvided switch
        {
            CaReadResult.Usable provided => new(kind, provided.Ca),
            // Never generate a CA while a user-provided CA is expected, because the generated CA would have to be
            // rotated out again.
            _ => desired.UserProvidedCaSecrets.ContainsKey(kind) ? null : new(kind, UserProvided: null),
        };

    /// <summary>
    /// Returns whether the user provided the lost CA itself, with its key, while its replacement is still pending. In
    /// that case, nothing has to change for nodes or clients.
    /// </summary>
    private static bool IsLostCaRestored(LiveCa live) =>
        live is { UsableCa: null, OrphanedCertificates.IsEmpty: true, Next: { } next, ProvidedCa: { } provided }
        && provided.Certificate != next.Certificate;

    /// <summary>Returns the newest of the CAs that issued the certificates in use.</summary>
    private static Certificate FindLostCa(LiveCa live) =>
        live.LastTrust.LastOrDefault(caCertificate =>
            live.OrphanedCertificates.Any(orphan => orphan.IssuerKeyId == caCertificate.KeyId)
        ) ?? live.LastTrust[^1];

    private static CertificateStep.PrepareAuthority? PlanRotation(
        CaKind kind,
        DesiredCertificates desired,
        LiveCa live,
        DateTimeOffset now
    )
    {
        if (live.ProvidedCa is { } provided)
            return provided.Certificate == live.UsableCa?.Certificate
                ? null
                : new(kind, provided, null, "a different user-provided CA is configured");
        if (desired.UserProvidedCaSecrets.ContainsKey(kind))
            return null;
        var request = desired.Rotations.GetValueOrDefault(kind);
        if (live.UsableCa is not { } current)
            return new(kind, null, request, "the previous CA can no longer issue certificates");
        if (CertificateTimes.RenewAt(current.Certificate) <= now)
            return new(
                kind,
                null,
                request,
                $"the previous CA expires at {current.Certificate.NotAfter:yyyy-MM-ddTHH:mm:ssZ}"
            );
        return request is not null && request != live.HandledRequest && !desired.DefersRotations
            ? new(kind, null, request, "a rotation was requested")
            : null;
    }

    /// <summary>
    /// Returns whether the next CA may start to issue certificates. The worker can observe nodes, but not external
    /// clients. Clients that trust only the old cluster CA accept the new CA if the old CA cross-signs it. Otherwise
    /// they get a grace period, which ends early if the node certificates are about to expire. If all node certificates
    /// have expired, there is no reason to wait.
    /// </summary>
    private static bool CanPromote(
        CaKind kind,
        DesiredCertificates desired,
        LiveCa live,
        bool isLoaded,
        DateTimeOffset now
    ) =>
        (live.UsableCa is null && live.OrphanedCertificates.IsEmpty)
        || (
            isLoaded
            && (
                kind == CaKind.Clients
                || live.UsableCa?.CanAnchor(live.Next!, now) == true
                || PromotionTime(desired, live) <= now
            )
        );

    private static DateTimeOffset PromotionTime(DesiredCertificates desired, LiveCa live) =>
        live
            .OrphanedCertificates.Select(CertificateTimes.ReplaceBy)
            .Append(live.TrustedSince + desired.Times.TrustGrace)
            .Min();

    /// <summary>
    /// Returns whether the current CA is not valid yet. A wrong clock is no reason to replace the CA.
    /// </summary>
    private static bool IsNotYetValid(LiveCa live) =>
        live.Current is CaReadResult.Unusable unusable
        && unusable.Problems.Any(problem => problem.Code == CaValidator.NotYetValidCode);

    private static IEnumerable<CertificateProblem> CheckUserProvidedCa(
        CaKind kind,
        DesiredCertificates desired,
        LiveCa live
    )
    {
        if (!desired.UserProvidedCaSecrets.TryGetValue(kind, out var name))
            yield break;
        if (live.UserProvided is null)
            yield return new(
                "CERT-010",
                $"Secret {name} does not exist: create it with {CertificateSecrets.CertificateFile} and "
                    + $"{CertificateSecrets.KeyFile}, or remove the annotation that names it to use a generated "
                    + $"{CertificateSecrets.KindName(kind)} CA"
            );
        if (desired.RotationEntries.TryGetValue(kind, out var entry) && entry != live.HandledRequest)
            yield return new(
                "CERT-011",
                $"the {CertificateSecrets.KindName(kind)} CA is user-provided, so GitOpsKafka cannot rotate "
                    + $"it: replace it in Secret {name}"
            );
        foreach (var problem in (live.UserProvided as CaReadResult.Unusable)?.Problems ?? [])
            yield return problem with
            {
                Message = $"Secret {name}: {problem.Message}",
            };
    }

    private static IEnumerable<CertificateProblem> CheckCurrentCa(CaKind kind, DesiredCertificates desired, LiveCa live)
    {
        var problems = (live.Current as CaReadResult.Unusable)?.Problems ?? [];
        var name = CertificateSecrets.KeySecretName(desired.Cluster, kind);
        if (live is { Next: not null, OrphanedCertificates.IsEmpty: false })
            return
            [
                LostKeyProblem(
                    kind,
                    desired,
                    live,
                    $"Secret {name} has no usable key for the {CertificateSecrets.KindName(kind)} CA "
                        + $"({string.Join(", ", problems.Select(problem => problem.Code))})"
                ),
            ];
        // A problem that the user-provided CA also has is reported only for the user's Secret, because that is where
        // the user can fix it.
        return problems
            .Except((live.UserProvided as CaReadResult.Unusable)?.Problems ?? [])
            .Select(problem => problem with { Message = $"Secret {name}: {problem.Message}" });
    }

    private static CertificateProblem LostKeyProblem(
        CaKind kind,
        DesiredCertificates desired,
        LiveCa live,
        string summary
    ) =>
        new(
            "CERT-012",
            kind == CaKind.Clients
                ? $"{summary}: restore it from a backup, or wait until every node trusts the new CA"
                : $"{summary}: restore it from a backup, or configure clients to trust the CAs in Secret "
                    + $"{CertificateSecrets.TrustSecretName(desired.Cluster, kind)}; "
                    + "nodes switch to certificates from the new CA at "
                    + $"{PromotionTime(desired, live):yyyy-MM-ddTHH:mm:ssZ}, and no node certificate is "
                    + "issued before then"
        );
}
