using System.Security.Cryptography;
using GitOpsKafka.Clients.Network;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Ui.Login;

/// <summary>Validates <see cref="OidcOptions"/>. The process has no mode without a login.</summary>
internal sealed class OidcOptionsValidator : IValidateOptions<OidcOptions>
{
    public ValidateOptionsResult Validate(string? name, OidcOptions options)
    {
        var failures = FindFailures(options).ToList();
        return failures.Count == 0 ? ValidateOptionsResult.Success : ValidateOptionsResult.Fail(failures);
    }

    private static IEnumerable<string> FindFailures(OidcOptions options)
    {
        if (string.IsNullOrEmpty(options.IssuerUrl))
        {
            yield return "Oidc:IssuerUrl is required, because the console does not run without a login. Set "
                + "--oidc-issuer-url, or run 'gitopskafka ui' on your own machine.";
        }
        else if (!IsIssuerUrl(options.IssuerUrl))
        {
            yield return "Oidc:IssuerUrl must be an https:// URL without a user, a query or a fragment.";
        }

        if (string.IsNullOrEmpty(options.ClientId))
            yield return "Oidc:ClientId is required. Set --oidc-client-id.";
        if (string.IsNullOrEmpty(options.UsernameClaim))
            yield return "Oidc:UsernameClaim must name a claim, such as email or sub.";
        if (options.ClientSecretFile is { Length: > 0 } file && !File.Exists(file))
            yield return $"Oidc:ClientSecretFile: {file} does not exist. Add it, or unset the key for a public client.";
        if (options.ClientAuthMethod is not (null or "" or ClientSecretHandler.Post or ClientSecretHandler.Basic))
            yield return $"Oidc:ClientAuthMethod must be {ClientSecretHandler.Post} or {ClientSecretHandler.Basic}.";
        if (options.CaCertificate is { Length: > 0 } pem && !HasCertificate(pem))
            yield return "Oidc:CaCertificate must contain a PEM-encoded certificate.";
        if (FindPatternError(options.GroupsPattern) is { } error)
            yield return $"Oidc:GroupsPattern is not a supported regular expression: {error}";
    }

    private static bool IsIssuerUrl(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url)
        && url is { Scheme: "https", UserInfo: "", Query: "", Fragment: "" };

    private static bool HasCertificate(string pem)
    {
        try
        {
            _ = PemCertificates.Parse(pem);
            return true;
        }
        catch (CryptographicException)
        {
            return false;
        }
    }

    private static string? FindPatternError(string? pattern)
    {
        try
        {
            ClaimMapping.ParsePattern(pattern);
            return null;
        }
        catch (Exception invalid) when (invalid is ArgumentException or NotSupportedException)
        {
            return invalid.Message;
        }
    }
}
