using GitOpsKafka.Core.Connections;
using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Kinds.ExternalServices;
using GitOpsKafka.Core.Kinds.Schemas;
using static GitOpsKafka.Tests.Support.Rules.ConnectorSamples;
using static GitOpsKafka.Tests.Support.Rules.RegistrySamples;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;

namespace GitOpsKafka.Tests.Support.Rules;

/// <summary>The integration tests store these resources on API servers that no worker watches.</summary>
internal static class ExternalServiceCases
{
    private const string Cleartext =
        "spec.connection.authentication: Forbidden: would send the credentials without TLS; use an HTTPS URL, or "
        + "accept that with allowCleartext: true";

    private static readonly ResourceMetadata Legacy = new() { Name = "legacy", Namespace = "streaming" };
    private static readonly HttpConnectionSpec Https = new() { Url = "https://127.0.0.1/api" };
    private static readonly HttpConnectionSpec Http = new() { Url = "http://127.0.0.1/api" };
    private static readonly HttpConnectionSpec Remote = new() { Url = "http://service.invalid/api" };
    private static readonly ServiceAuthenticationSpec Basic = new() { SecretRef = new ObjectRef { Name = "login" } };
    private static readonly OAuthClientSpec Token = new() { TokenEndpoint = "https://127.0.0.1/token" };
    private static readonly ServiceAuthenticationSpec OAuth = Basic with { Type = ServiceAuthenticationType.OAuth };

    public static IEnumerable<RuleCase> All { get; } =
    [
        .. new Func<HttpConnectionSpec, Resource>[] { Registry, Connect }.SelectMany(ConnectionCases),
        Denies(
            "ES-04",
            Create(Registry(Https) with { Spec = new() { Connection = Https } }),
            ExternalClusterCases.MissingMode,
            Create(Registry(Https))
        ),
        Denies(
            "ES-04",
            Create(Connect(Https) with { Spec = new() { Connection = Https } }),
            ExternalClusterCases.MissingMode,
            Create(Connect(Https))
        ),
        Denies(
            "ES-01",
            Create(Owning("shop.*")),
            "spec.ownership.prefixes[0]: Invalid value: \"shop.*\": is a prefix and not a pattern; remove the *",
            Create(Owning("shop."))
        ),
        Denies(
            "ES-01",
            Create(Granting(Team("shop", "shop"), Team("shopping", "shopping-"))),
            "spec.tenants[1].prefixes[0]: Invalid value: \"shopping-\": overlaps with the prefix \"shop\" of another "
                + "tenant; end each prefix with a separator, or put the namespaces in one tenant",
            Create(Granting(Team("shop", "shop-"), Team("shopping", "shopping-")))
        ),
        Warns(
            "ES-02",
            Create(Subject(ExternalSchemaRegistry.KindName), Owning("shop.")),
            "the name \"orders-value\" matches no prefix in spec.ownership.prefixes of "
                + "ExternalSchemaRegistry/streaming/legacy; add a prefix there, or remove this resource",
            Create(Subject(ExternalSchemaRegistry.KindName), Owning("orders"))
        ),
        Denies(
            "ES-03",
            Create(Subject(kind: null, "platform")),
            "spec.schemaRegistryRef.namespace: Forbidden: a SchemaRegistry must be in the same namespace; remove this "
                + "field, or set the kind ExternalSchemaRegistry",
            Create(Subject(ExternalSchemaRegistry.KindName, "platform"))
        ),
        Warns(
            "CT-12",
            Create(Connector("${secrets:shop:password}")),
            "spec.config[connection.password]: GitOpsKafka mounts no Secret in an ExternalKafkaConnect and sends this "
                + "reference unchanged; use a config provider that its workers have, or move the key to "
                + "spec.preservedConfig",
            Create(Connector("${secrets:shop/db:password}"))
        ),
        Denies(
            "CT-13",
            Create(Preserving("topics")),
            "spec.preservedConfig[0]: Invalid value: \"topics\": is also in spec.config; remove it from one of them",
            Create(Preserving("ssl.key.password"))
        ),
        Denies(
            "CT-13",
            Create(Preserving("tasks.max")),
            "spec.preservedConfig[0]: Invalid value: \"tasks.max\": is always set from a field of the spec; remove it",
            Create(Preserving("ssl.key.password"))
        ),
        Denies(
            "CT-13",
            Create(Preserving("ssl.key.password=hunter2")),
            "spec.preservedConfig[0]: Invalid value: must be only a key; remove the value",
            Create(Preserving("ssl.key.password"))
        ),
    ];

    private static IEnumerable<RuleCase> ConnectionCases(Func<HttpConnectionSpec, Resource> service) =>
        [
            Denies(
                "CONN-10",
                Create(service(Https with { Url = "https://admin:hunter2@127.0.0.1" })),
                "spec.connection.url: Invalid value: must be one HTTP or HTTPS URL without credentials or a query, "
                    + "such as https://host.example.com:8443",
                Create(service(Https))
            ),
            Denies(
                "CONN-10",
                Create(service(Http with { Tls = new HttpTlsSpec() })),
                "spec.connection.tls: Forbidden: applies only to HTTPS; remove it, or change the URL",
                Create(service(Https with { Tls = new HttpTlsSpec() }))
            ),
            Denies(
                "CONN-11",
                Create(service(Https with { Authentication = OAuth })),
                "spec.connection.authentication.oauth: Required value: set the token endpoint for the type oauth",
                Create(service(Https with { Authentication = OAuth with { Oauth = Token } }))
            ),
            Denies(
                "CONN-12",
                Create(service(Remote with { Authentication = Basic })),
                Cleartext,
                Create(service(Remote with { Authentication = Basic with { AllowCleartext = true } }))
            ),
            Denies(
                "CONN-12",
                Create(service(Remote with { Authentication = Basic with { AllowCleartext = false } })),
                Cleartext,
                Create(service(Http with { Authentication = Basic }))
            ),
        ];

    private static ExternalSchemaRegistry Registry(HttpConnectionSpec connection) =>
        new()
        {
            Kind = ExternalSchemaRegistry.KindName,
            Metadata = Legacy,
            Spec = new ExternalSchemaRegistrySpec { Connection = connection, Mode = ManagementMode.Manage },
        };

    private static ExternalKafkaConnect Connect(HttpConnectionSpec connection) =>
        new()
        {
            Kind = ExternalKafkaConnect.KindName,
            Metadata = Legacy,
            Spec = new ExternalKafkaConnectSpec { Connection = connection, Mode = ManagementMode.Manage },
        };

    private static ExternalSchemaRegistry Owning(string prefix) =>
        Registry(Https) with
        {
            Spec = new ExternalSchemaRegistrySpec
            {
                Connection = Https,
                Mode = ManagementMode.Manage,
                Ownership = new OwnedPrefixes { Prefixes = [prefix] },
            },
        };

    private static ExternalKafkaConnect Granting(params ConnectTenant[] tenants) =>
        Connect(Https) with
        {
            Spec = new ExternalKafkaConnectSpec
            {
                Connection = Https,
                Mode = ManagementMode.Manage,
                Tenants = tenants,
            },
        };

    private static ConnectTenant Team(string @namespace, string prefix) =>
        new() { Namespaces = [@namespace], Prefixes = [prefix] };

    private static Schema Subject(string? kind, string? @namespace = null) =>
        OrderValue.With(spec =>
            spec with
            {
                SchemaRegistryRef = new RegistryRef
                {
                    Kind = kind,
                    Name = Legacy.Name,
                    Namespace = @namespace,
                },
            }
        );

    private static KafkaConnector Connector(string password) =>
        (
            OrdersOut with
            {
                Spec = OrdersOut.Spec with
                {
                    ConnectRef = new ConnectRef { Kind = ExternalKafkaConnect.KindName, Name = Legacy.Name },
                },
            }
        ).Set(("connection.password", password));

    private static KafkaConnector Preserving(string key) =>
        OrdersOut with
        {
            Spec = OrdersOut.Spec with { PreservedConfig = [key] },
        };
}
