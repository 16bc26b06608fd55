namespace GitOpsKafka.Core.Connections;

/// <summary>
/// The URL of a REST API with the certificates and credentials for it. Two instances are equal unless one of these
/// differs, so a comparison detects a rotation. Immutable. Its string form contains no credentials.
/// </summary>
/// <param name="Url">An absolute HTTP or HTTPS URL, which may have a path.</param>
/// <param name="Tls">Null to trust the system's CAs and present no certificate.</param>
/// <param name="Credentials">Null to send no <c>Authorization</c> header.</param>
public sealed record ResolvedHttpConnection(Uri Url, TlsSettings? Tls = null, HttpCredentials? Credentials = null)
{
    public override string ToString() =>
        Url.GetComponents(UriComponents.SchemeAndServer | UriComponents.Path, UriFormat.UriEscaped);
}
