using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Clusters.Security;
using GitOpsKafka.Core.Kinds.Users;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class OAuthListenerCases
{
    private const string Path = "spec.listeners[0].authentication.oauth";

    private const string BadUrl =
        $"{Path}.jwksUrl: Invalid value: must be a URL without credentials, such as https://login.example.com/keys; "
        + "percent-encode characters other than letters, digits and -._~:/?&=%+";

    public static ListenerOAuth Settings { get; } =
        new()
        {
            Issuer = "https://login.example.com/",
            JwksUrl = "https://login.example.com/keys?app=kafka&v=2",
            Audiences = ["kafka"],
        };

    private static KafkaCluster Valid { get; } = With(Settings);

    private static KafkaCluster NotIsolated { get; } =
        UserCases.SecuredCluster with
        {
            Status = new KafkaClusterStatus { InternalPrincipals = IsolationPhase.Shared },
        };

    public static RuleCase[] All { get; } =
    [
        Denies(
            "KC-160",
            Create(With(null)),
            $"{Path}: Required value: type \"oauth\" needs an issuer, a jwksUrl and audiences",
            Create(Valid)
        ),
        Denies(
            "KC-160",
            Create(With(Settings, ListenerAuthenticationType.ScramSha512)),
            $"{Path}: Forbidden: requires type \"oauth\"",
            Create(With(null, ListenerAuthenticationType.ScramSha512))
        ),
        .. from url in (string[])
            ["file:/etc/keys", "https://a:b@example.com/", "https://example.com/a,b", "https://example.com/a -Dx=y"]
        select Denies("KC-161", Create(With(Settings with { JwksUrl = url })), BadUrl, Create(Valid)),
        Denies(
            "KC-162",
            Create(With(Settings with { Audiences = ["kafka,billing"] })),
            $"{Path}.audiences[0]: Invalid value: \"kafka,billing\": must be one audience, without commas",
            Create(With(Settings with { Audiences = ["kafka", "billing"] }))
        ),
        Denies(
            "KC-162",
            Create(With(Settings with { Audiences = ["kafka", "kafka"] })),
            $"{Path}.audiences[1]: Duplicate value: \"kafka\"",
            Create(Valid)
        ),
        Denies(
            "KC-162",
            Create(With(Settings with { Issuer = " " })),
            $"{Path}.issuer: Invalid value: \" \": must not start or end with whitespace or contain control characters",
            Create(Valid)
        ),
        Warns(
            "KC-163",
            Create(With(Settings, tls: false)),
            "spec.listeners[0].tls: is false, so clients send their tokens in cleartext; set it to true",
            Create(Valid)
        ),
        Denies(
            "KC-163",
            Create(With(Settings with { JwksUrl = "http://keycloak.sso.svc/keys" })),
            $"{Path}.jwksUrl: Forbidden: uses HTTP, so the brokers cannot verify who sends the signing keys; "
                + "use HTTPS, or accept that with allowCleartext: true",
            Create(With(Settings with { JwksUrl = "http://keycloak.sso.svc/keys", AllowCleartext = true }))
        ),
        Denies(
            "KC-164",
            Update(NotIsolated, Valid),
            $"{Path}: Forbidden: a token for the user gitopskafka-node or gitopskafka-operator would be a super user; "
                + "set spec.isolateInternalPrincipals to true, and add the listener when the cluster is Ready again",
            Update(UserCases.SecuredCluster, Valid)
        ),
        Denies(
            "KC-165",
            Create(Prod with { Spec = Prod.Spec with { IsolateInternalPrincipals = false } }),
            "spec.isolateInternalPrincipals: Forbidden: the isolation cannot be turned off; remove this field",
            Create(Prod with { Spec = Prod.Spec with { IsolateInternalPrincipals = true } })
        ),
        Denies(
            "KU-50",
            Create(User(spec => spec with { Authentication = new() { Type = ListenerAuthenticationType.OAuth } })),
            "spec.authentication: Forbidden: GitOpsKafka issues no tokens; remove this field, and set principal to "
                + "User:NAME with the token's user name",
            Create(User(spec => spec with { Authentication = null, Principal = "User:checkout@clients" }))
        ),
    ];

    public static Listener ListenerWith(
        ListenerOAuth? settings,
        ListenerAuthenticationType type = ListenerAuthenticationType.OAuth
    ) =>
        new()
        {
            Name = "sso",
            Port = 9095,
            Tls = true,
            Authentication = new ListenerAuthentication { Type = type, Oauth = settings },
        };

    private static KafkaUser User(Func<KafkaUserSpec, KafkaUserSpec> change) =>
        UserCases.Checkout with
        {
            Spec = change(UserCases.Checkout.Spec),
        };

    private static KafkaCluster With(
        ListenerOAuth? settings,
        ListenerAuthenticationType type = ListenerAuthenticationType.OAuth,
        bool tls = true
    ) =>
        UserCases.SecuredCluster with
        {
            Spec = UserCases.SecuredCluster.Spec with { Listeners = [ListenerWith(settings, type) with { Tls = tls }] },
        };
}
