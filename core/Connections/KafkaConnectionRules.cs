using System.Text.RegularExpressions;

namespace GitOpsKafka.Core.Connections;

/// <summary>CONN-01 to CONN-06: validates the <c>spec.connection</c> of a resource.</summary>
internal static partial class KafkaConnectionRules
{
    private static readonly FieldPath Connection = FieldPath.Spec.Field("connection");
    private static readonly FieldPath Authentication = Connection.Field("authentication");
    private static readonly FieldPath OAuth = Authentication.Field("oauth");

    /// <summary>Creates the rules for a kind.</summary>
    /// <param name="connectionOf">Returns the resource's <c>spec.connection</c>.</param>
    public static ImmutableArray<Rule> For<T>(Func<T, KafkaConnectionSpec> connectionOf)
        where T : Resource =>
        [
            Rule.State<T>(
                "CONN-01",
                Severity.Deny,
                "The bootstrap servers are host:port addresses",
                "Kafka clients accept neither URLs nor credentials in this list.",
                (resource, _) => CheckBootstrap(connectionOf(resource))
            ),
            Rule.State<T>(
                "CONN-02",
                Severity.Deny,
                "The authentication has exactly the fields of its type",
                "A missing field prevents the connection, and a field of another type would be ignored.",
                (resource, _) => CheckFields(connectionOf(resource))
            ),
            Rule.State<T>(
                "CONN-03",
                Severity.Deny,
                "mTLS and MSK IAM use TLS",
                "A client certificate is part of the TLS handshake, and MSK accepts IAM only over TLS.",
                (resource, _) => CheckTlsIsEnabled(connectionOf(resource))
            ),
            Rule.State<T>(
                "CONN-04",
                Severity.Deny,
                "The token endpoint is an HTTPS URL, and the SASL extensions are valid",
                "The request contains the client secret. HTTPS also excludes the metadata services of cloud providers.",
                (resource, _) => CheckOAuth(connectionOf(resource))
            ),
            Rule.State<T>(
                "CONN-05",
                Severity.Deny,
                "Passwords and tokens are sent over TLS, unless allowCleartext is set",
                "Without TLS, PLAIN and OAUTHBEARER expose the credentials on the network, and SCRAM exposes the "
                    + "password to offline guessing.",
                (resource, _) => CheckCleartext(connectionOf(resource))
            ),
            Rule.State<T>(
                "CONN-06",
                Severity.Deny,
                "An expected server name is a host name, and is used with a given CA",
                "Some Kafka clients then check only the CA, and a public CA issues certificates to anyone.",
                (resource, _) => CheckServerName(connectionOf(resource))
            ),
        ];

    /// <summary>Returns the first problem that prevents a connection, or null.</summary>
    public static string? FindProblem(KafkaConnectionSpec spec) =>
        CheckBootstrap(spec)
            .Concat(CheckFields(spec))
            .Concat(CheckTlsIsEnabled(spec))
            .Concat(CheckServerName(spec))
            .Concat(CheckOAuth(spec))
            .Select(finding => $"{finding.Path}: {finding.Detail}")
            .FirstOrDefault();

    private static IEnumerable<Finding> CheckBootstrap(KafkaConnectionSpec spec)
    {
        // The value is not printed, because a URL in this field may contain credentials.
        if (!BootstrapAddresses.IsValid(spec.BootstrapServers))
        {
            yield return Finding
                .InvalidWithoutValue(
                    Connection.Field("bootstrapServers"),
                    "must be comma-separated host:port addresses without a scheme, such as kafka.example.com:9093"
                )
                .WithHiddenValue(spec.BootstrapServers);
        }
    }

    private static IEnumerable<Finding> CheckFields(KafkaConnectionSpec spec)
    {
        if (spec.Authentication is not { } authentication)
            yield break;

        var isOAuth = authentication.Type == KafkaAuthenticationType.OAuth;
        var isAws = authentication.Type == KafkaAuthenticationType.AwsMskIam;
        if (authentication.SecretRef is null && !isAws)
            yield return Finding.Required(Authentication.Field("secretRef"), "name the Secret with the credentials");
        if (isOAuth && authentication.Oauth is null)
            yield return Finding.Required(OAuth, "set the token endpoint for the type oauth");
        if (!isOAuth && authentication.Oauth is not null)
            yield return Finding.Forbidden(OAuth, "applies only to the type oauth; remove it, or change the type");

        var aws = Authentication.Field("aws");
        if (isAws && !Region().IsMatch(authentication.Aws?.Region ?? ""))
            yield return Finding.Required(aws, "set a region such as eu-west-1 for the type aws-msk-iam");
        if (!isAws && authentication.Aws is not null)
            yield return Finding.Forbidden(aws, "applies only to the type aws-msk-iam; remove it, or change the type");
    }

    private static IEnumerable<Finding> CheckTlsIsEnabled(KafkaConnectionSpec spec)
    {
        if (
            spec is
            { Tls: null, Authentication.Type: KafkaAuthenticationType.Mtls or KafkaAuthenticationType.AwsMskIam }
        )
        {
            yield return Finding.Required(
                Connection.Field("tls"),
                "this authentication type needs TLS; set tls: {} to trust the system's CAs, or set tls.caSecretRef"
            );
        }
    }

    private static IEnumerable<Finding> CheckServerName(KafkaConnectionSpec spec)
    {
        var tls = Connection.Field("tls");
        return spec.Tls is { ServerName: not null, CaSecretRef: null }
            ? [Finding.Required(tls.Field("caSecretRef"), "set the CA of the brokers, or remove tls.serverName")]
            : ServerNames.Check(tls, spec.Tls?.ServerName);
    }

    private static IEnumerable<Finding> CheckOAuth(KafkaConnectionSpec spec) =>
        spec.Authentication?.Oauth is { } oauth ? CheckTokenRequest(oauth) : [];

    /// <summary>Validates <c>spec.connection.authentication.oauth</c>.</summary>
    internal static IEnumerable<Finding> CheckTokenRequest(OAuthClientSpec oauth)
    {
        if (
            !Uri.TryCreate(oauth.TokenEndpoint, UriKind.Absolute, out var url)
            || url is not { Scheme: "https", UserInfo: "", Fragment: "" }
        )
        {
            yield return Finding
                .InvalidWithoutValue(
                    OAuth.Field("tokenEndpoint"),
                    "must be an HTTPS URL without credentials, such as https://login.example.com/oauth2/token"
                )
                .WithHiddenValue(oauth.TokenEndpoint);
        }

        foreach (var (name, value) in oauth.Extensions ?? ImmutableDictionary<string, string>.Empty)
        {
            if (SaslExtensions.FindProblem(name, value ?? "") is { } problem)
                yield return Finding.InvalidWithoutValue(OAuth.Field("extensions").Key(name), problem);
        }
    }

    private static IEnumerable<Finding> CheckCleartext(KafkaConnectionSpec spec)
    {
        // CONN-03 reports the types that cannot work without TLS.
        if (
            spec is { Tls: null, Authentication: { AllowCleartext: not true } authentication }
            && authentication.Type is not (KafkaAuthenticationType.Mtls or KafkaAuthenticationType.AwsMskIam)
            && !CleartextCredentials.AreLoopback(spec.BootstrapServers)
        )
        {
            yield return CleartextCredentials.Deny(
                Authentication,
                spec.BootstrapServers,
                "set spec.connection.tls and use a listener with TLS"
            );
        }
    }

    [GeneratedRegex(AwsRegion.Pattern, RegexOptions.ExplicitCapture)]
    private static partial Regex Region();
}
