using GitOpsKafka.Core.Connections;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Monitoring;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class ExternalClusterCases
{
    public const string MissingMode =
        "spec.mode: Required value: write `mode: Observe` to report differences without writing to the server, "
        + "or `mode: Manage` to apply the manifests";

    private const string Remote = "kafka.invalid:9092";

    private const string Cleartext =
        "spec.connection.authentication: Forbidden: would send the credentials without TLS; set spec.connection.tls "
        + "and use a listener with TLS, or accept that with allowCleartext: true";

    /// <summary>
    /// The integration tests store these resources on API servers that no worker watches, so nothing connects to them.
    /// </summary>
    public static ExternalKafkaCluster Legacy { get; } =
        new()
        {
            Kind = ExternalKafkaCluster.KindName,
            Metadata = new ResourceMetadata { Name = "legacy", Namespace = "streaming" },
            Spec = new ExternalKafkaClusterSpec
            {
                Mode = ManagementMode.Manage,
                Connection = new KafkaConnectionSpec
                {
                    BootstrapServers = "127.0.0.1:9093",
                    Tls = new ConnectionTlsSpec(),
                },
            },
        };

    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "CONN-01",
            Create(Connecting(Legacy.Spec.Connection with { BootstrapServers = "SASL_SSL://127.0.0.1:9093" })),
            "spec.connection.bootstrapServers: Invalid value: must be comma-separated host:port addresses without a "
                + "scheme, such as kafka.example.com:9093",
            Create(Legacy)
        ),
        Denies(
            "CONN-02",
            Create(Authenticating(Login(KafkaAuthenticationType.ScramSha512) with { SecretRef = null })),
            "spec.connection.authentication.secretRef: Required value: name the Secret with the credentials",
            Create(Authenticating(Login(KafkaAuthenticationType.ScramSha512)))
        ),
        Denies(
            "CONN-03",
            Create(Authenticating(Login(KafkaAuthenticationType.Mtls), tls: false)),
            "spec.connection.tls: Required value: this authentication type needs TLS; set tls: {} to trust the "
                + "system's CAs, or set tls.caSecretRef",
            Create(Authenticating(Login(KafkaAuthenticationType.Mtls)))
        ),
        Denies(
            "CONN-04",
            Create(Authenticating(OAuth("http://127.0.0.1/token"))),
            "spec.connection.authentication.oauth.tokenEndpoint: Invalid value: must be an HTTPS URL without "
                + "credentials, such as https://login.example.com/oauth2/token",
            Create(Authenticating(OAuth("https://127.0.0.1/token")))
        ),
        Denies(
            "CONN-06",
            Create(Expecting("kafka.example.com", hasCa: false)),
            "spec.connection.tls.caSecretRef: Required value: set the CA of the brokers, or remove tls.serverName",
            Create(Expecting("kafka.example.com"))
        ),
        Denies(
            "CONN-06",
            Create(Expecting("kafka.example.com:9093")),
            "spec.connection.tls.serverName: Invalid value: \"kafka.example.com:9093\": must be a DNS name or an IP "
                + "address, without a port or a wildcard",
            Create(Expecting("10.0.0.1"))
        ),
        Denies(
            "CONN-05",
            Create(WithoutTls(Remote, Login(KafkaAuthenticationType.Plain))),
            Cleartext,
            Create(WithoutTls(Remote, Login(KafkaAuthenticationType.Plain) with { AllowCleartext = true }))
        ),
        Denies(
            "CONN-05",
            Create(WithoutTls($"localhost:9092,{Remote}", Login(KafkaAuthenticationType.ScramSha512))),
            Cleartext,
            Create(WithoutTls("localhost:9092,[::1]:9092", Login(KafkaAuthenticationType.ScramSha512)))
        ),
        Denies(
            "EK-01",
            Create(Owning("billing.*")),
            "spec.ownership.topicPrefixes[0]: Invalid value: \"billing.*\": is a prefix and not a pattern; remove the *",
            Create(Owning("billing."))
        ),
        Denies(
            "EK-01",
            Create(Owning("")),
            "spec.ownership.topicPrefixes[0]: Required value: must not be empty; omit topicPrefixes to allow all names",
            Create(Owning("b"))
        ),
        Denies(
            "EK-01",
            Create(Owning("User:billing-")),
            "spec.ownership.userPrefixes[0]: Invalid value: \"User:billing-\": matches no name; remove \"User:\"",
            Create(Owning("billing-"))
        ),
        Denies(
            "EK-12",
            Create(Legacy with { Spec = Legacy.Spec with { DeclaredMode = null } }),
            MissingMode,
            Create(Legacy)
        ),
        Warns(
            "EK-10",
            Create(WithCanary(ManagementMode.Observe)),
            "the canary does not run in the mode Observe; set spec.mode to Manage",
            Create(WithCanary(ManagementMode.Manage))
        ),
        Denies(
            "KC-154",
            Create(Legacy with { Metadata = Prod.Metadata }, Prod),
            "metadata.name: Invalid value: \"prod\": is also the name of the KafkaCluster in this namespace; choose "
                + "another name",
            Create(Legacy, Prod)
        ),
        Denies(
            "GEN-140",
            Create(Topic, Pinned("legacy", "c1"), Pinned("alias", "c1"), TopicOnAlias),
            "spec.clusterRef: Duplicate value: \"orders\": also managed by KafkaTopic/streaming/again, whose server "
                + "has the same cluster ID or address; remove one of the two resources",
            Create(Topic, Pinned("legacy", "c1"), Pinned("alias", "c2"), TopicOnAlias)
        ),
        Warns(
            "KT-40",
            Create(Topic, Owning("billing.")),
            "topic \"orders\" matches no prefix in spec.ownership.topicPrefixes of "
                + "ExternalKafkaCluster/streaming/legacy; add a prefix there, or remove this resource",
            Create(Topic, Owning("orders"))
        ),
        Warns(
            "KU-32",
            Create(Principal("User:checkout"), Owning("billing-")),
            "user \"checkout\" matches no prefix in spec.ownership.userPrefixes of "
                + "ExternalKafkaCluster/streaming/legacy; add a prefix there, or remove this resource",
            Create(Principal("User:checkout"), Owning("check"))
        ),
        Denies(
            "KU-33",
            Create(WithCredential(ListenerAuthenticationType.Mtls), Legacy),
            "spec.authentication.type: Invalid value: \"mtls\": is not supported on an external cluster; use "
                + "scram-sha-512, or replace authentication with principal",
            Create(WithCredential(ListenerAuthenticationType.ScramSha512), Legacy)
        ),
        Denies(
            "KU-30",
            Create(User(Principal("User:CN=checkout").Spec with { UserName = "checkout" }), Legacy),
            "spec.userName: Forbidden: cannot be combined with principal; remove one of them",
            Create(Principal("User:CN=checkout"), Legacy)
        ),
        Denies(
            "KU-30",
            Create(
                User(WithCredential(ListenerAuthenticationType.ScramSha512).Spec with { Principal = "User:a" }),
                Legacy
            ),
            "spec.authentication: Forbidden: cannot be combined with principal; remove one of them",
            Create(Principal("User:a"), Legacy)
        ),
        Denies(
            "KU-30",
            Create(WithQuota("Group:ops"), Legacy),
            "spec.quotas: Forbidden: requires a principal of the type User",
            Create(WithQuota("User:ops"), Legacy)
        ),
        Denies(
            "KU-31",
            Update(Principal("User:anna"), Principal("User:ben"), Legacy),
            "spec.principal: Forbidden: is immutable; create a new KafkaUser",
            Update(Principal("User:anna"), WithQuota("User:anna"), Legacy)
        ),
    ];

    private static ClusterRef LegacyRef => new() { Kind = ExternalKafkaCluster.KindName, Name = "legacy" };

    private static KafkaTopic Topic => Orders with { Spec = Orders.Spec with { ClusterRef = LegacyRef } };

    private static KafkaTopic TopicOnAlias =>
        Topic with
        {
            Metadata = Topic.Metadata with { Name = "again" },
            Spec = Topic.Spec with { ClusterRef = LegacyRef with { Name = "alias" }, TopicName = Topic.TopicName },
        };

    private static ExternalKafkaCluster Pinned(string name, string id) =>
        Legacy with
        {
            Metadata = Legacy.Metadata with { Name = name },
            Spec = Legacy.Spec with { ClusterId = id },
        };

    private static ExternalKafkaCluster Connecting(KafkaConnectionSpec connection) =>
        Legacy with
        {
            Spec = Legacy.Spec with { Connection = connection },
        };

    private static ExternalKafkaCluster Authenticating(KafkaAuthenticationSpec authentication, bool tls = true) =>
        Connecting(
            Legacy.Spec.Connection with
            {
                Authentication = authentication,
                Tls = tls ? new ConnectionTlsSpec() : null,
            }
        );

    private static ExternalKafkaCluster WithoutTls(string servers, KafkaAuthenticationSpec authentication) =>
        Connecting(new KafkaConnectionSpec { BootstrapServers = servers, Authentication = authentication });

    private static ExternalKafkaCluster Expecting(string serverName, bool hasCa = true)
    {
        var ca = hasCa ? new SecretKeyRef { Name = "legacy-ca", Key = "ca.crt" } : null;
        var tls = new ConnectionTlsSpec { CaSecretRef = ca, ServerName = serverName };
        return Connecting(Legacy.Spec.Connection with { Tls = tls });
    }

    private static KafkaAuthenticationSpec Login(KafkaAuthenticationType type) =>
        new()
        {
            Type = type,
            SecretRef = new ObjectRef { Name = "legacy-admin" },
        };

    private static KafkaAuthenticationSpec OAuth(string endpoint) =>
        Login(KafkaAuthenticationType.OAuth) with
        {
            Oauth = new OAuthClientSpec { TokenEndpoint = endpoint },
        };

    private static ExternalKafkaCluster WithCanary(ManagementMode mode)
    {
        var monitoring = new MonitoringSpec { Canary = new CanarySpec { Enabled = true } };
        return Legacy with { Spec = Legacy.Spec with { Mode = mode, Monitoring = monitoring } };
    }

    private static ExternalKafkaCluster Owning(string prefix) =>
        Legacy with
        {
            Spec = Legacy.Spec with
            {
                Ownership = new OwnedNames { TopicPrefixes = [prefix], UserPrefixes = [prefix] },
            },
        };

    private static KafkaUser User(KafkaUserSpec spec) =>
        UserCases.Checkout with
        {
            Spec = spec with { ClusterRef = LegacyRef },
        };

    private static KafkaUser Principal(string principal) => User(new KafkaUserSpec { Principal = principal });

    private static KafkaUser WithQuota(string principal) =>
        User(
            new KafkaUserSpec
            {
                Principal = principal,
                Quotas = new UserQuotas { RequestPercentage = 50 },
            }
        );

    private static KafkaUser WithCredential(ListenerAuthenticationType type) =>
        User(new KafkaUserSpec { Authentication = new UserAuthentication { Type = type } });
}
