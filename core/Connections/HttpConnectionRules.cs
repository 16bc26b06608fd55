namespace GitOpsKafka.Core.Connections;

/// <summary>CONN-10 to CONN-12: validates the <c>spec.connection</c> of a resource for a REST API.</summary>
internal static class HttpConnectionRules
{
    private static readonly FieldPath Connection = FieldPath.Spec.Field("connection");
    private static readonly FieldPath OAuth = Connection.Field("authentication").Field("oauth");

    /// <summary>Creates the rules for a kind.</summary>
    /// <param name="connectionOf">Returns the resource's <c>spec.connection</c>.</param>
    public static ImmutableArray<Rule> For<T>(Func<T, HttpConnectionSpec> connectionOf)
        where T : Resource =>
        [
            Rule.State<T>(
                "CONN-10",
                Severity.Deny,
                "The URL is an HTTP or HTTPS URL without credentials, and certificates are used with HTTPS",
                "Anyone who can read the manifest would see credentials in the URL, and HTTP ignores certificates.",
                (resource, _) => CheckUrl(connectionOf(resource))
            ),
            Rule.State<T>(
                "CONN-11",
                Severity.Deny,
                "The type oauth, and no other, has a token request to an HTTPS URL",
                "The request contains the client secret, and a field of another type would be ignored.",
                (resource, _) => CheckOAuth(connectionOf(resource))
            ),
            Rule.State<T>(
                "CONN-12",
                Severity.Deny,
                "Passwords and tokens are sent over HTTPS, unless allowCleartext is set",
                "HTTP exposes the credentials on the network.",
                (resource, _) => CheckCleartext(connectionOf(resource))
            ),
        ];

    /// <summary>Returns the first problem that prevents a connection, or null.</summary>
    public static string? FindProblem(HttpConnectionSpec spec) =>
        CheckUrl(spec).Concat(CheckOAuth(spec)).Select(finding => $"{finding.Path}: {finding.Detail}").FirstOrDefault();

    /// <summary>Returns the URL, or null if a connection cannot have it.</summary>
    public static Uri? ParseUrl(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url)
        && url is { Scheme: "http" or "https", UserInfo: "", Query: "", Fragment: "" }
        && !text.Any(character => character == ',' || char.IsWhiteSpace(character))
            ? url
            : null;

    private static IEnumerable<Finding> CheckUrl(HttpConnectionSpec spec)
    {
        // The value is not printed, because it may contain credentials.
        if (ParseUrl(spec.Url) is not { } url)
        {
            yield return Finding
                .InvalidWithoutValue(
                    Connection.Field("url"),
                    "must be one HTTP or HTTPS URL without credentials or a query, such as "
                        + "https://host.example.com:8443"
                )
                .WithHiddenValue(spec.Url);
        }
        else if (url.Scheme == Uri.UriSchemeHttp && spec.Tls is not null)
        {
            yield return Finding.Forbidden(
                Connection.Field("tls"),
                "applies only to HTTPS; remove it, or change the URL"
            );
        }

        foreach (var finding in ServerNames.Check(Connection.Field("tls"), spec.Tls?.ServerName))
            yield return finding;
    }

    private static IEnumerable<Finding> CheckOAuth(HttpConnectionSpec spec) =>
        spec.Authentication switch
        {
            { Type: ServiceAuthenticationType.OAuth, Oauth: { } oauth } => KafkaConnectionRules
                .CheckTokenRequest(oauth)
                .Concat(CheckExtensions(oauth)),
            { Type: ServiceAuthenticationType.OAuth } =>
            [
                Finding.Required(OAuth, "set the token endpoint for the type oauth"),
            ],
            { Oauth: not null } =>
            [
                Finding.Forbidden(OAuth, "applies only to the type oauth; remove it, or change the type"),
            ],
            _ => [],
        };

    private static IEnumerable<Finding> CheckExtensions(OAuthClientSpec oauth) =>
        from name in oauth.Extensions?.Keys ?? []
        where !HttpCredentials.OAuth.ExtensionHeaders.ContainsKey(name)
        select Finding.Forbidden(
            OAuth.Field("extensions").Key(name),
            "cannot be sent over HTTP; only logicalCluster and identityPoolId are supported"
        );

    private static IEnumerable<Finding> CheckCleartext(HttpConnectionSpec spec)
    {
        if (
            spec.Authentication is { AllowCleartext: not true }
            && ParseUrl(spec.Url) is { } url
            && CleartextCredentials.IsExposed(url)
        )
            yield return CleartextCredentials.Deny(Connection.Field("authentication"), spec.Url, "use an HTTPS URL");
    }
}
