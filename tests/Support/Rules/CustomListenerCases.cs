using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Users;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class CustomListenerCases
{
    private const string Path = "spec.listeners[0].authentication.config";
    private const string Jaas = "plain.sasl.jaas.config";

    private static readonly (string, string) Plain = ("sasl.enabled.mechanisms", "PLAIN");
    private static readonly (string, string) Module = (
        Jaas,
        "com.example.LoginModule required\n  user_ann=\"${env:ANN}\";"
    );
    private static readonly (string, string) Required = ("ssl.client.auth", "required");
    private static readonly (string, string) Trust = ("ssl.truststore.location", "/mnt/partners.jks");
    private static readonly (string, string) Tokens = ("sasl.enabled.mechanisms", "OAUTHBEARER");
    private static readonly (string, string) TokenModule = (
        "oauthbearer.sasl.jaas.config",
        "com.example.LoginModule required;"
    );

    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "KC-178",
            Create(With(("ssl.client.auth", "requested"), Trust)),
            $"{Path}: Required value: set sasl.enabled.mechanisms, or set ssl.client.auth to required on a "
                + "listener with TLS",
            Create(With(Required, Trust))
        ),
        Denies(
            "KC-178",
            Create(With(Required)),
            $"{Path}[ssl.truststore.location]: Required value: without a truststore, Kafka accepts the "
                + "certificates of every public CA",
            Create(With(Required, Trust))
        ),
        Denies(
            "KC-178",
            Create(With(Required, Trust, ("ssl.keystore.location", "/mnt/own.jks"))),
            $"{Path}[ssl.keystore.location]: Forbidden: GitOpsKafka manages the certificate; use "
                + "external.certificateAndKey",
            Create(With(Required, Trust, ("ssl.enabled.protocols", "TLSv1.3")))
        ),
        Denies(
            "KC-178",
            Create(With(Plain)),
            $"{Path}[{Jaas}]: Required value: the login module, without which the brokers do not start",
            Create(With(Plain, Module))
        ),
        Denies(
            "KC-178",
            Create(With(Plain, (Jaas, "com.example.LoginModule required user_ann=\"hunter2\";"))),
            $"{Path}[{Jaas}]: Invalid value: is a secret; use a reference such as ${{env:NAME}}, and list "
                + "the provider in config.providers",
            Create(With(Plain, Module))
        ),
        Denies(
            "KC-178",
            Create(With(Tokens, TokenModule)),
            $"{Path}[oauthbearer.sasl.server.callback.handler.class]: Required value: Kafka's default "
                + "handler accepts unsigned tokens",
            Create(
                With(Tokens, TokenModule, ("oauthbearer.sasl.server.callback.handler.class", "com.example.Validator"))
            )
        ),
        Denies(
            "KC-178",
            Create(With(Plain, (Jaas, "com.example.LdapModule required bindCredential=\"hunter2\";"))),
            $"{Path}[{Jaas}]: Invalid value: is a secret; use a reference such as ${{env:NAME}}, and list "
                + "the provider in config.providers",
            Create(With(Plain, (Jaas, "com.example.LdapModule required bindCredential=\"${env:ANN}\";")))
        ),
        Denies(
            "KC-178",
            Create(With(Plain, (Jaas, "com.example.LoginModule required"))),
            $"{Path}[{Jaas}]: Invalid value: must end with a semicolon",
            Create(With(Plain, Module))
        ),
        Denies(
            "KC-181",
            Create(With(Plain, (Jaas, "com.example.LoginModule required user_ann=\"${secrets:ann:password}\";"))),
            $"{Path}[{Jaas}]: Forbidden: needs the provider secrets; list it in config.providers, and set "
                + "config.providers.secrets.class",
            Create(With(Plain, Module))
        ),
        Denies(
            "KC-181",
            Create(With(Plain, (Jaas, "com.example.LoginModule required user_ann=\"${env:ANNE}\";"))),
            $"{Path}[{Jaas}]: Forbidden: needs the variable \"ANNE\"; add it to spec.brokers.template.extraEnv",
            Create(With(Plain, Module))
        ),
        Warns(
            "KC-182",
            Create(Authorized(With(Plain, Module))),
            "spec.listeners[0].authentication: a client named gitopskafka-node or gitopskafka-operator, with or "
                + "without a leading space, can be a super user; make sure that this listener accepts no such name",
            Create(Authorized(With(Required, Trust)))
        ),
        Denies(
            "KU-50",
            Create(
                User(
                    UserCases.Checkout.Spec with
                    {
                        Authentication = new() { Type = ListenerAuthenticationType.Custom },
                    }
                )
            ),
            "spec.authentication: Forbidden: GitOpsKafka issues no custom credentials; remove this field, and set "
                + "principal to User:NAME",
            Create(User(UserCases.Checkout.Spec with { Authentication = null, Principal = "User:ann" }))
        ),
    ];

    private static KafkaCluster Authorized(KafkaCluster cluster) =>
        cluster with
        {
            Spec = cluster.Spec with { InternalTls = true, Authorization = new() },
        };

    private static KafkaUser User(KafkaUserSpec spec) => UserCases.Checkout with { Spec = spec };

    private static KafkaCluster With(params (string, string)[] settings)
    {
        var listener = new Listener
        {
            Name = "partners",
            Port = 9095,
            Tls = true,
            Authentication = new() { Type = ListenerAuthenticationType.Custom, Config = Config(settings) },
        };
        var template = new PodTemplate { ExtraEnv = [new() { Name = "ANN", Value = "$(POD_NAME)" }] };
        var brokers = Prod.Spec.Brokers with { Template = template };
        return (Prod with { Spec = Prod.Spec with { Listeners = [listener], Brokers = brokers } }).Set(
            ("config.providers", "env"),
            ("config.providers.env.class", "org.apache.kafka.common.config.provider.EnvVarConfigProvider")
        );
    }
}
