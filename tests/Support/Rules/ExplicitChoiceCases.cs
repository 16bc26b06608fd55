using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Karapace;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class ExplicitChoiceCases
{
    private static readonly Authorization NoAuthorization = new() { Type = AuthorizationType.None };

    private static readonly KafkaCluster Secured = UserCases.SecuredCluster;

    private static readonly ObjectRef Checkout = new() { Name = "checkout" };

    private static readonly NetworkPolicyPeer Office = new() { IpBlock = new IpBlock { Cidr = "10.0.0.0/8" } };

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
        Denies(
            "RP-140",
            Create(RegistrySamples.Partners.With(spec => spec with { UserRef = Checkout })),
            "spec.authentication: Required value: write `authentication: {type: kafka}` with tls and without userRef "
                + "so that clients log in as KafkaUsers, or `authentication: {type: none}` to serve every client that "
                + "can connect",
            Create(RegistrySamples.Partners.With(spec => spec with { UserRef = Checkout, Authentication = null }))
        ),
        Denies(
            "RP-140",
            Create(RegistrySamples.Shop, Secured),
            "spec.authentication: Required value: write `authentication: {type: basic, users: {secretKeyRef: {name: "
                + "registry-users, key: users}}}` with tls to require passwords, or `authentication: {type: none}` to "
                + "serve every client that can connect",
            Create(RegistrySamples.Shop, Prod)
        ),
        Denies(
            "RP-140",
            Create(
                RegistrySamples.Shop.With(spec =>
                    spec with
                    {
                        Authentication = RegistrySamples.BasicAuthentication with
                        {
                            Type = HttpAuthenticationType.None,
                        },
                    }
                )
            ),
            "spec.authentication.users: Forbidden: the type none checks no password; remove one of them",
            Create(RegistrySamples.Shop.With(spec => spec with { Authentication = null }))
        ),
        Denies(
            "CN-30",
            Create(Workers(null)),
            "spec.restApi: Required value: write `restApi: {protection: networkPolicy}` to admit only the workers "
                + "and GitOpsKafka, or `restApi: {protection: none}` to let every pod run connectors with the "
                + "workers' credentials",
            Create(Workers(new RestApiAccess()))
        ),
        Denies(
            "CN-31",
            Create(Workers(new RestApiAccess { Protection = RestApiProtection.None, NetworkPolicyPeers = [Office] })),
            "spec.restApi.networkPolicyPeers: Forbidden: would not restrict any client; remove it, or set "
                + "protection to networkPolicy",
            Create(Workers(new RestApiAccess { NetworkPolicyPeers = [Office] }))
        ),
        Denies(
            "CN-31",
            Create(Workers(new RestApiAccess { NetworkPolicyPeers = [new NetworkPolicyPeer()] })),
            "spec.restApi.networkPolicyPeers[0]: Required value: podSelector, namespaceSelector or ipBlock",
            Create(Workers(new RestApiAccess { Protection = RestApiProtection.None }))
        ),
    ];

    private static KafkaConnect Workers(RestApiAccess? access) =>
        ConnectSamples.Etl with
        {
            Spec = ConnectSamples.Etl.Spec with { UserRef = Checkout, RestApi = access },
        };

    private static RuleCase Case(string id, KafkaClusterSpec spec, string message) =>
        Denies(id, Create(Prod with { Spec = spec }), message, Create(Prod));
}
