using GitOpsKafka.Core.Kinds.Clusters.Certificates;

namespace GitOpsKafka.Core.Kinds.Clusters.Status.Checks;

/// <summary>Checks that certificates can be renewed and are renewed in time. Pure.</summary>
internal static class CertificatesCheck
{
    public const string Type = "CertificatesHealthy";

    /// <summary>Evaluates the check.</summary>
    /// <param name="certificates">The state of the certificates, or null if they have not been read yet.</param>
    public static CheckResult Evaluate(CertificateHealth? certificates, DateTimeOffset now)
    {
        if (certificates is null or { Expiries.IsEmpty: true, Problems.IsEmpty: true })
            return CheckResult.Unknown(Type, "CertificatesUnread", "the certificates have not been read yet");
        (string Reason, string Message)[] failures =
        [
            .. FindExpiring(certificates.Expiries, now),
            .. certificates.Problems.Select(problem => ("CertificateProblem", problem.ToString())),
        ];
        return failures is [var first, ..]
            ? CheckResult.Unhealthy(Type, first.Reason, string.Join("; ", failures.Select(failure => failure.Message)))
            : CheckResult.Healthy(
                Type,
                "CertificatesValid",
                $"the next certificate to expire is {certificates.Expiries[0].Name} at "
                    + $"{FormatExpiry(certificates.Expiries[0])}"
            );
    }

    /// <summary>Returns only the most urgent expiration. The metrics report the others.</summary>
    private static IEnumerable<(string Reason, string Message)> FindExpiring(
        ImmutableArray<CertificateExpiry> expiries,
        DateTimeOffset now
    )
    {
        if (expiries is [var soonest, ..] && soonest.NotAfter <= now)
            yield return ("CertificateExpired", $"certificate {soonest.Name} expired at {FormatExpiry(soonest)}");
        else if (expiries.FirstOrDefault(expiry => expiry.IsExpiringSoon) is { } expiring)
            yield return (
                "CertificateExpires",
                $"certificate {expiring.Name} expires at {FormatExpiry(expiring)} and was not renewed"
            );
    }

    private static string FormatExpiry(CertificateExpiry expiry) => expiry.NotAfter.ToString("yyyy-MM-ddTHH:mm:ssZ");
}
