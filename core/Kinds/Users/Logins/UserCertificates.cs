using GitOpsKafka.Core.Certificates;
using GitOpsKafka.Core.Kinds.Clusters.Certificates;

namespace GitOpsKafka.Core.Kinds.Users.Logins;

/// <summary>
/// Decides whether a user keeps its certificate or gets a new one. Its only impurity is the system's random number
/// generator.
/// </summary>
public static class UserCertificates
{
    /// <summary>
    /// Returns the current certificate, or a new one if renewal is due or the current clients CA did not issue it.
    /// </summary>
    /// <param name="current">The current certificate, or null if the user has none or must not keep it.</param>
    /// <param name="caSecret">The Secret with the clients CA.</param>
    /// <returns>Null if the user has no certificate and none can be issued now.</returns>
    public static IssuedCertificate? KeepOrIssue(
        IssuedCertificate? current,
        KafkaUser user,
        KubeObject? caSecret,
        CertificateTimes times,
        DateTimeOffset now
    )
    {
        var result = CertificateAuthority.Read(
            SecretText.Read(caSecret, CertificateSecrets.CertificateFile),
            SecretText.ReadPrivateKey(caSecret, CertificateSecrets.KeyFile),
            now
        );
        if (result is not CaReadResult.Usable { Ca: var issuer })
            return current;
        var lifetime = user.Spec.Authentication?.ValidityDays is { } days
            ? TimeSpan.FromDays(days)
            : times.LeafLifetime;
        if (
            current is not null
            && current.Certificate.IssuerKeyId == issuer.Certificate.KeyId
            && (RenewAt(current, user) > now || !issuer.CanExtend(current.Certificate, now + lifetime))
        )
            return current;
        var crossSigned = SecretText.ReadCertificates(caSecret, CertificateSecrets.CrossSignedFile).FirstOrDefault();
        return CertificateIssuer.ForClient(issuer, crossSigned, user.UserName, lifetime, now);
    }

    public static DateTimeOffset RenewAt(IssuedCertificate issued, KafkaUser user) =>
        user.Spec.Authentication?.RenewalDays is { } days
            ? issued.Certificate.NotAfter - TimeSpan.FromDays(days)
            : CertificateTimes.RenewAt(issued.Certificate);
}
