using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Resources;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class ExplicitChoiceCases
{
    private static readonly Authorization NoAuthorization = new() { Type = AuthorizationType.None };

    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "KC-190",
            Create(Prod.Brokers(Prod.Spec.Brokers with { DeclaredStorage = null })),
            "spec.brokers.storage: Required value: write `storage: {volumes: [{id: 0, size: 100Gi}]}` to keep the "
                + "data, or `storage: {ephemeral: true}` to lose it whenever a pod is recreated",
            Create(Prod.EphemeralBrokers(3))
        ),
        Case(
            "KC-191",
            Prod.Spec with
            {
                DeclaredInternalTls = null,
            },
            "spec.internalTls: Required value: write `internalTls: true` to encrypt and authenticate the traffic "
                + "between nodes, or `internalTls: false` to leave their ports open"
        ),
        Case(
            "KC-191",
            Prod.Spec with
            {
                DeclaredAuthorization = null,
            },
            "spec.authorization: Required value: write `authorization: {type: simple}` to enforce ACLs, or "
                + "`authorization: {type: none}` to allow every client everything"
        ),
        Case(
            "KC-191",
            Prod.Spec with
            {
                Listeners = [],
            },
            "spec.listeners: Required value: write `listeners: [{name: tls, port: 9093, tls: true, authentication: "
                + "{type: mtls}}]` to require certificates, or `listeners: [{name: plain, port: 9092, tls: false, "
                + "authentication: {type: none}}]` to admit every client"
        ),
        Case(
            "KC-191",
            Prod.Spec with
            {
                Listeners = [Listener.Plain with { DeclaredTls = null }],
            },
            "spec.listeners[0].tls: Required value: write `tls: true` to encrypt the connections, or `tls: false` "
                + "to send records in clear text"
        ),
        Case(
            "KC-191",
            Prod.Spec with
            {
                Listeners = [Listener.Plain with { DeclaredAuthentication = null }],
            },
            "spec.listeners[0].authentication: Required value: write `authentication: {type: mtls}` or "
                + "`authentication: {type: scram-sha-512}` to identify clients, or `authentication: {type: none}` to "
                + "admit anonymous clients"
        ),
        Case(
            "KC-192",
            Prod.Spec with
            {
                Brokers = Prod.Spec.Brokers with
                {
                    Storage = new() { Ephemeral = true, Volumes = [Disk(100)] },
                },
            },
            "spec.brokers.storage.ephemeral: Forbidden: cannot be combined with volumes or metadataVolume; "
                + "remove one of them"
        ),
        Case(
            "KC-192",
            Prod.Spec with
            {
                DeclaredAuthorization = NoAuthorization with { SuperUsers = ["admin"] },
            },
            "spec.authorization: Forbidden: the type none has no options; remove them, or choose another type"
        ),
        Case(
            "KC-192",
            Prod.Spec with
            {
                Listeners =
                [
                    Listener.Plain with
                    {
                        DeclaredAuthentication = new()
                        {
                            Type = ListenerAuthenticationType.None,
                            Config = Config(("ssl.client.auth", "required")),
                        },
                    },
                ],
            },
            "spec.listeners[0].authentication: Forbidden: the type none has no options; remove them, or choose "
                + "another type"
        ),
    ];

    private static RuleCase Case(string id, KafkaClusterSpec spec, string message) =>
        Denies(id, Create(Prod with { Spec = spec }), message, Create(Prod));
}
