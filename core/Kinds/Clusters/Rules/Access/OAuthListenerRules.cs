using GitOpsKafka.Core.Connections;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Security;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Access;

/// <summary>KC-160 to KC-165: listeners that authenticate clients with OAuth access tokens.</summary>
internal static class OAuthListenerRules
{
    /// <summary>
    /// The URL is one item of a comma-separated list in <c>KAFKA_OPTS</c>, which Kafka's scripts split and expand.
    /// </summary>
    private const string UrlPunctuation = "-._~:/?&=%+";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaCluster>(
            "KC-160",
            Severity.Deny,
            "A listener has oauth settings exactly if its authentication type is oauth",
            "Brokers cannot validate tokens without the settings, and other types would ignore them.",
            CheckSettingsMatchType
        ),
        Rule.State<KafkaCluster>(
            "KC-161",
            Severity.Deny,
            "The JWKS URL is an HTTP or HTTPS URL that Kafka can allow",
            "A broker does not start if it cannot fetch the URL. Kafka reads the allowed URLs from a JVM option, "
                + "which cannot contain commas, spaces or shell patterns.",
            (cluster, _) => Listeners(cluster).SelectMany(entry => CheckUrl(entry.Path, entry.OAuth))
        ),
        Rule.State<KafkaCluster>(
            "KC-162",
            Severity.Deny,
            "Kafka reads the issuer, the audiences and the user name claim as they are written",
            "Kafka trims these values and splits the audiences at commas, so it would accept other tokens. "
                + "It does not start with a duplicate audience.",
            (cluster, _) => Listeners(cluster).SelectMany(entry => CheckClaims(entry.Path, entry.OAuth))
        ),
        Rule.State<KafkaCluster>(
            "KC-163",
            Severity.Deny,
            "Signing keys are fetched over HTTPS, unless allowCleartext is set",
            "Anyone who replaces the signing keys can issue tokens. A listener with tls: false causes a warning, "
                + "because anyone who reads a token can use it.",
            CheckEncryption
        ),
        Rule.Transition<KafkaCluster>(
            "KC-164",
            Severity.Deny,
            "A cluster isolates its internal principals before it gets an OAuth listener",
            "Kafka takes the user name from the token. The nodes and GitOpsKafka are super users, so a token with "
                + "one of their names would have every permission.",
            CheckIsolation
        ),
        Rule.State<KafkaCluster>(
            "KC-165",
            Severity.Deny,
            "isolateInternalPrincipals is not false",
            "Every new cluster isolates its internal principals, and no cluster can stop doing so.",
            CheckIsolationIsNotDisabled
        ),
    ];

    private static IEnumerable<(FieldPath Path, ListenerOAuth OAuth)> Listeners(KafkaCluster cluster) =>
        from entry in ListenerRules.ListenersOf(cluster, listener => listener.Authentication?.Oauth is not null)
        select (SettingsPath(entry), entry.Listener.Authentication!.Oauth!);

    private static FieldPath SettingsPath(ListenerEntry entry) => entry.Path.Field("authentication").Field("oauth");

    private static bool UsesOAuth(Listener listener) =>
        listener.Authentication?.Type is ListenerAuthenticationType.OAuth;

    private static IEnumerable<Finding> CheckSettingsMatchType(KafkaCluster cluster, RuleInput input) =>
        from entry in ListenerRules.ListenersOf(cluster, listener =>
            UsesOAuth(listener) ? listener.Authentication!.Oauth is null : listener.Authentication?.Oauth is not null
        )
        select UsesOAuth(entry.Listener)
            ? Finding.Required(SettingsPath(entry), "type \"oauth\" needs an issuer, a jwksUrl and audiences")
            : Finding.Forbidden(SettingsPath(entry), "requires type \"oauth\"");

    private static IEnumerable<Finding> CheckUrl(FieldPath path, ListenerOAuth oauth)
    {
        if (oauth.JwksUrl is not { Length: > 0 } text)
            yield break;
        if (
            !Uri.TryCreate(text, UriKind.Absolute, out var url)
            || url.Scheme is not ("https" or "http")
            || !text.All(c => char.IsAsciiLetterOrDigit(c) || UrlPunctuation.Contains(c, StringComparison.Ordinal))
        )
        {
            yield return Finding
                .InvalidWithoutValue(
                    path.Field("jwksUrl"),
                    "must be a URL without credentials, such as https://login.example.com/keys; "
                        + $"percent-encode characters other than letters, digits and {UrlPunctuation}"
                )
                .WithHiddenValue(text);
        }
    }

    private static IEnumerable<Finding> CheckClaims(FieldPath path, ListenerOAuth oauth)
    {
        const string NoPadding = "must not start or end with whitespace or contain control characters";
        if (!IsReadAsWritten(oauth.Issuer))
            yield return Finding.Invalid(path.Field("issuer"), Print.Value(oauth.Issuer), NoPadding);
        if (!IsReadAsWritten(oauth.UserNameClaim))
            yield return Finding.Invalid(path.Field("userNameClaim"), Print.Value(oauth.UserNameClaim!), NoPadding);

        var seen = new HashSet<string>(StringComparer.Ordinal);
        foreach (var (index, item) in (oauth.Audiences ?? []).Index())
        {
            var field = path.Field("audiences").Index(index);
            var audience = item ?? "";
            if (audience.Length == 0 || audience.Contains(',', StringComparison.Ordinal))
                yield return Finding.Invalid(field, Print.Value(audience), "must be one audience, without commas");
            else if (!IsReadAsWritten(audience))
                yield return Finding.Invalid(field, Print.Value(audience), NoPadding);
            else if (!seen.Add(audience))
                yield return Finding.Duplicate(field, Print.Value(audience));
        }
    }

    private static bool IsReadAsWritten(string? text) =>
        text is null || (text.AsSpan().Trim().Length == text.Length && !text.Any(char.IsControl));

    private static IEnumerable<Finding> CheckEncryption(KafkaCluster cluster, RuleInput input)
    {
        foreach (var entry in ListenerRules.ListenersOf(cluster, UsesOAuth))
        {
            // ExternalAccessRules reports the external listeners without TLS.
            if (entry.Listener is { Tls: false, Type: ListenerType.Internal })
                yield return Finding
                    .FieldRemark(
                        entry.Path.Field("tls"),
                        "is false, so clients send their tokens in cleartext; set it to true"
                    )
                    .AsWarning();
            if (
                entry.Listener.Authentication!.Oauth is { AllowCleartext: not true } oauth
                && Uri.TryCreate(oauth.JwksUrl, UriKind.Absolute, out var url)
                && CleartextCredentials.IsExposed(url)
            )
                yield return Finding
                    .Forbidden(
                        SettingsPath(entry).Field("jwksUrl"),
                        "uses HTTP, so the brokers cannot verify who sends the signing keys; use HTTPS, "
                            + "or accept that with allowCleartext: true"
                    )
                    .WithHiddenValue(oauth.JwksUrl);
        }
    }

    private static IEnumerable<Finding> CheckIsolation(KafkaCluster old, KafkaCluster cluster, RuleInput input) =>
        from entry in ListenerRules.ListenersOf(cluster, UsesOAuth)
        where old.Status?.InternalPrincipals is not null && cluster.Spec.Authorization is not null
        where !PrincipalIsolation.OAuthListenersOf(old).Contains(entry.Listener.Name, StringComparer.Ordinal)
        select Finding.Forbidden(
            SettingsPath(entry),
            $"a token for the user {Principals.Node} or {Principals.Operator} would be a super user; "
                + PrincipalIsolation.Remedy
        );

    private static IEnumerable<Finding> CheckIsolationIsNotDisabled(KafkaCluster cluster, RuleInput input)
    {
        if (cluster.Spec.IsolateInternalPrincipals == false)
            yield return Finding.Forbidden(
                FieldPath.Spec.Field("isolateInternalPrincipals"),
                "the isolation cannot be turned off; remove this field"
            );
    }
}
