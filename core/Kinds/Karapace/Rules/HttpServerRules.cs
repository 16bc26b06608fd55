using GitOpsKafka.Core.Connections;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Karapace.Rendering;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Karapace.Rules;

/// <summary>
/// RP-01, RP-02, RP-101, RP-102 and RP-105: validates the HTTP server configuration of a RestProxy or SchemaRegistry.
/// Both kinds run the same server.
/// </summary>
internal static class HttpServerRules
{
    private const int MinPort = 1024;

    private const int MaxPort = 65_535;

    public static IEnumerable<Rule> All { get; } =
    [
        HttpServiceRule.Deny(
            "RP-01",
            "The port is between 1024 and 65535",
            "The pods run without the privilege to open a port below 1024.",
            (service, _) => CheckPort(service.Port)
        ),
        HttpServiceRule.Deny(
            "RP-02",
            "TLS has a certificate, a key and, for client certificates, a CA",
            "The pods would fail to start, or would reject every client.",
            (service, _) => CheckTls(service.Spec.Tls)
        ),
        Rule.State<SchemaRegistry>(
            "RP-101",
            Severity.Deny,
            "Basic authentication has a list of users",
            "Without spec.authentication.users, no client could log in.",
            (registry, input) => CheckUsers(registry.Spec.Authentication)
        ),
        HttpServiceRule.Deny(
            "RP-102",
            "The configuration contains no literal secrets",
            "Anyone who can read the manifest, the audit log or the pod's environment variables would see the secret.",
            (service, _) => CheckNoLiteralSecrets(service.Spec)
        ),
        HttpServiceRule.Deny(
            "RP-105",
            "Authentication uses TLS, unless allowCleartext is set",
            "Every request of a client, and of GitOpsKafka, contains a password.",
            (service, _) => CheckCleartext(service.Spec)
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
