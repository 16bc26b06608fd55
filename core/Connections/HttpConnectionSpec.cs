using System.ComponentModel;
using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Core.Connections;

/// <summary>
/// How to connect to a REST API that GitOpsKafka does not run. It contains no credentials, only the names of Secrets in
/// the namespace of its resource. Immutable.
/// </summary>
public sealed record HttpConnectionSpec
{
    [Required, MinLength(1), MaxLength(2048)]
    [Description(
        "HTTP or HTTPS URL of the REST API. It can have a path, such as `/apis/ccompat/v7`. Only an HTTPS URL "
            + "uses `HTTPS_PROXY` and `NO_PROXY`. GitOpsKafka detects another registry behind the same URL by its "
            + "schema IDs, but cannot detect another Connect cluster."
    )]
    public string Url { get; init; } = "";

    [Description("Certificates for an HTTPS URL. If omitted, the system's CAs are trusted.")]
    public HttpTlsSpec? Tls { get; init; }

    [Description("The `Authorization` header. Omit it if the server needs none.")]
    public ServiceAuthenticationSpec? Authentication { get; init; }

    /// <summary>Returns the names of the referenced Secrets, without duplicates.</summary>
    public IReadOnlyList<string> SecretNames()
    {
        string?[] names =
        [
            Tls?.CaSecretRef?.Name,
            Tls?.ClientCertificateSecretRef?.Name,
            Authentication?.SecretRef.Name,
            Authentication?.Oauth?.CaSecretRef?.Name,
        ];
        return [.. names.OfType<string>().Distinct(StringComparer.Ordinal)];
    }
}
