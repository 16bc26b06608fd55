using GitOpsKafka.Platform.Connections;
using GitOpsKafka.Platform.Kinds.Karapace.Registries;
using GitOpsKafka.Platform.Kinds.Karapace.Rendering;
using GitOpsKafka.Platform.Kinds.Karapace.RestProxies;
using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Platform.Rules.KafkaSettings;

namespace GitOpsKafka.Platform.Kinds.Karapace.Rules;

/// <summary>
/// RP-01, RP-02, RP-101, RP-102 and RP-105: validates the HTTP server configuration of a RestProxy or SchemaRegistry.
/// Both kinds run the same server.
/// </summary>
internal static class HttpServerRules
{
    private const int MinPort = 1024;

    private const int MaxPort = 65_535;

    private const string PortTitle = "The port is between 1024 and 65535";

    private const string PortWhy = "The pods run without the privilege to open a port below 1024.";

    private const string TlsTitle = "TLS has a certificate, a key and, for client certificates, a CA";

    private const string TlsWhy = "The pods would fail to start, or would reject every client.";

    private const string SecretsTitle = "The configuration contains no literal secrets";

    private const string SecretsWhy =
        "Anyone who can read the manifest, the audit log or the pod's environment variables would see the secret.";

    private const string CleartextTitle = "Authentication uses TLS, unless allowCleartext is set";

    private const string CleartextWhy = "Every request of a client, and of GitOpsKafka, contains a password.";

    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<RestProxy>("RP-01", Severity.Deny, PortTitle, PortWhy, (proxy, input) => CheckPort(proxy.Spec.Port)),
        Rule.State<SchemaRegistry>("RP-01", Severity.Deny, PortTitle, PortWhy, (registry, input) =>
            CheckPort(registry.Spec.Port)
        ),
        Rule.State<RestProxy>("RP-02", Severity.Deny, TlsTitle, TlsWhy, (proxy, input) => CheckTls(proxy.Spec.Tls)),
        Rule.State<SchemaRegistry>("RP-02", Severity.Deny, TlsTitle, TlsWhy, (registry, input) =>
            CheckTls(registry.Spec.Tls)
        ),
        Rule.State<SchemaRegistry>(
            "RP-101",
            Severity.Deny,
            "Basic authentication has a list of users",
            "Without spec.authentication.users, no client could log in.",
            (registry, input) => CheckUsers(registry.Spec.Authentication)
        ),
        Rule.State<RestProxy>("RP-102", Severity.Deny, SecretsTitle, SecretsWhy, (proxy, input) =>
            CheckNoLiteralSecrets(proxy.Spec)
        ),
        Rule.State<SchemaRegistry>("RP-102", Severity.Deny, SecretsTitle, SecretsWhy, (registry, input) =>
            CheckNoLiteralSecrets(registry.Spec)
        ),
        Rule.State<RestProxy>("RP-105", Severity.Deny, CleartextTitle, CleartextWhy, (proxy, input) =>
            CheckCleartext(proxy.Spec)
        ),
        Rule.State<SchemaRegistry>("RP-105", Severity.Deny, CleartextTitle, CleartextWhy, (registry, input) =>
            CheckCleartext(registry.Spec)
        ),
    ];

    private static IEnumerable<Finding> CheckCleartext(HttpService service)
    {
        if (
            service is { Tls: null, Authentication: { AllowCleartext: not true } authentication }
            && authentication.Type is HttpAuthenticationType.Basic or HttpAuthenticationType.Kafka
        )
        {
            // A live service without TLS stays valid, but cannot be exposed.
            var reach = service.Expose is null ? "internal" : "exposed";
            yield return CleartextCredentials.Deny(FieldPath.Spec.Field("authentication"), reach, "set spec.tls");
        }
    }

    private static IEnumerable<Finding> CheckPort(int port)
    {
        if (port is < MinPort or > MaxPort)
            yield return Finding.Invalid(
                FieldPath.Spec.Field("port"),
                port,
                $"must be between {MinPort} and {MaxPort}"
            );
    }

    private static IEnumerable<Finding> CheckTls(ServerTls? tls)
    {
        if (tls is null)
            yield break;
        var path = FieldPath.Spec.Field("tls");
        if (tls.SecretName.Length == 0)
            yield return Finding.Required(path.Field("secretName"));
        if (tls.Certificate.Length == 0)
            yield return Finding.Required(path.Field("certificate"));
        if (tls.Key.Length == 0)
            yield return Finding.Required(path.Field("key"));
        if (tls is { ClientCertificates: not ClientCertificateUse.None, ClientAuthorities: null })
            yield return Finding.Required(
                path.Field("clientAuthorities"),
                $"must be set when clientCertificates is {Print.EnumValue(tls.ClientCertificates)}"
            );
    }

    private static IEnumerable<Finding> CheckUsers(HttpAuthentication? authentication) =>
        authentication is { Type: HttpAuthenticationType.Basic, Users: null }
            ?
            [
                Finding.Required(
                    FieldPath.Spec.Field("authentication").Field("users"),
                    "must be set for authentication type basic"
                ),
            ]
            : [];

    private static IEnumerable<Finding> CheckNoLiteralSecrets(HttpService service) =>
        service
            .Config.Where(setting =>
                setting.Value is not null && SecretSettings.ContainsLiteralSecret(setting.Key, null, setting.Value.Text)
            )
            .Select(setting =>
                Finding
                    .InvalidWithoutValue(
                        Settings.Path(setting.Key),
                        $"must not contain a literal secret; set {KarapaceEnvironment.NameOf(setting.Key)} "
                            + "with valueFrom in spec.template.extraEnv"
                    )
                    .WithHiddenValue(setting.Value.Text)
            );
}
