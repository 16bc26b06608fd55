using System.Net.Http.Headers;

namespace GitOpsKafka.Clients.Kubernetes.Access;

/// <summary>The credential that authenticates requests to the API server. Immutable.</summary>
/// <param name="Authorization">The Authorization header; null to send none.</param>
/// <param name="CertificatePem">The client certificate, followed by its intermediate CAs; null for none.</param>
internal sealed record ClientCredential(
    AuthenticationHeaderValue? Authorization,
    string? CertificatePem,
    string? KeyPem
)
{
    /// <summary>When the credential must be loaded again.</summary>
    public DateTimeOffset Expiry { get; init; } = DateTimeOffset.MaxValue;

    public static AuthenticationHeaderValue? Bearer(string? token) =>
        string.IsNullOrWhiteSpace(token) ? null : new AuthenticationHeaderValue("Bearer", token.Trim());

    public bool IsSameIdentity(ClientCredential other) =>
        Equals(Authorization, other.Authorization) && CertificatePem == other.CertificatePem;

    /// <summary>Returns only the type name, so that no secret is printed.</summary>
    public override string ToString() => nameof(ClientCredential);
}
