using System.Text.RegularExpressions;
using GitOpsKafka.Core.Connections;

namespace GitOpsKafka.Core.Kinds.Connect.Rules;

/// <summary>
/// CN-05, CN-06 and CN-14: validates which Kafka cluster the Connect workers use and how they authenticate to it.
/// </summary>
internal static partial class ConnectAccessRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaConnect>(
            "CN-05",
            Severity.Deny,
            "Exactly one of clusterRef and bootstrapServers is set",
            "Connect workers cannot start without a valid broker address. "
                + "If both fields were set, one would be silently ignored.",
            CheckClusterAddress
        ),
        Rule.State<KafkaConnect>(
            "CN-06",
            Severity.Deny,
            "Credentials are complete and match the authentication type",
            "Connect workers would fail to authenticate, "
                + "or would connect as a different user than the manifest specifies.",
            CheckCredentials
        ),
        Rule.State<KafkaConnect>(
            "CN-14",
            Severity.Deny,
            "Password authentication uses TLS, unless allowCleartext is set",
            "Without TLS, PLAIN sends the password in clear text and SCRAM exposes it to offline guessing.",
            CheckPasswordUsesTls
        ),
    ];

    private static FieldPath BootstrapServersPath => FieldPath.Spec.Field("bootstrapServers");

    private static FieldPath AuthenticationPath => FieldPath.Spec.Field("authentication");

    private static FieldPath TrustedCertificatesPath => FieldPath.Spec.Field("trustedCertificates");

    private static IEnumerable<Finding> CheckClusterAddress(KafkaConnect connect, RuleInput input)
    {
        if (connect.Spec.BootstrapServers is not { } servers)
            return connect.Spec.ClusterRef is null
                ? [Finding.Required(FieldPath.Spec.Field("clusterRef"), "set either clusterRef or bootstrapServers")]
                : [];
        var invalidAddresses = ConnectRelatedResources
            .SplitAddresses(servers)
            .DefaultIfEmpty(servers)
            .Where(address => !IsValidAddress(address))
            .Select(address =>
                servers.Contains('@', StringComparison.Ordinal)
                    ? Finding
                        .Invalid(
                            BootstrapServersPath,
                            Print.Redacted,
                            "must be host:port; set credentials in spec.authentication"
                        )
                        .WithHiddenValue(address)
                    : Finding.Invalid(BootstrapServersPath, Print.Value(address), "must be host:port")
            );
        return connect.Spec.ClusterRef is null
            ? invalidAddresses
            : invalidAddresses.Prepend(Finding.Forbidden(BootstrapServersPath, "cannot be combined with clusterRef"));
    }

    private static IEnumerable<Finding> CheckCredentials(KafkaConnect connect, RuleInput input)
    {
        var spec = connect.Spec;
        if (spec is { ClusterRef: not null, Authentication: not null })
            yield return Finding.Forbidden(
                AuthenticationPath,
                "applies only to bootstrapServers; with clusterRef, reference a KafkaUser in userRef"
            );
        if (spec is { ClusterRef: not null, TrustedCertificates: not null })
            yield return Finding.Forbidden(
                TrustedCertificatesPath,
                "applies only to bootstrapServers; the CA of a KafkaCluster is trusted automatically"
            );
        if (spec is { ClusterRef: null, UserRef: not null })
            yield return Finding.Forbidden(
                FieldPath.Spec.Field("userRef"),
                "applies only to clusterRef; with bootstrapServers, use spec.authentication"
            );
        if (spec is { ClusterRef: null, TrustedCertificates: null, Authentication.Type: ClientAuthenticationType.Mtls })
            yield return Finding.Required(TrustedCertificatesPath, "must be set for authentication type \"mtls\"");
        foreach (
            var finding in spec.Authentication is { } authentication ? CheckAuthenticationFields(authentication) : []
        )
            yield return finding;
    }

    private static IEnumerable<Finding> CheckPasswordUsesTls(KafkaConnect connect, RuleInput input)
    {
        if (
            connect.Spec is { BootstrapServers: { } servers, TrustedCertificates: null }
            && connect.Spec.Authentication is { Password: not null, AllowCleartext: not true }
            && !CleartextCredentials.AreLoopback(servers)
        )
        {
            yield return CleartextCredentials.Deny(
                AuthenticationPath,
                servers,
                "set spec.trustedCertificates to the CA of the brokers"
            );
        }
    }

    private static IEnumerable<Finding> CheckAuthenticationFields(ClientAuthentication authentication)
    {
        var isMtls = authentication.Type == ClientAuthenticationType.Mtls;
        (string Field, bool IsSet, bool IsRequired)[] fields =
        [
            ("certificateAndKey", authentication.CertificateAndKey is not null, isMtls),
            ("username", !string.IsNullOrEmpty(authentication.Username), !isMtls),
            ("password", authentication.Password is not null, !isMtls),
        ];
        return fields
            .Where(entry => entry.IsSet != entry.IsRequired)
            .Select(entry =>
                entry.IsRequired
                    ? Finding.Required(
                        AuthenticationPath.Field(entry.Field),
                        $"must be set for authentication type \"{Print.EnumValue(authentication.Type)}\""
                    )
                    : Finding.Forbidden(
                        AuthenticationPath.Field(entry.Field),
                        $"does not apply to authentication type \"{Print.EnumValue(authentication.Type)}\""
                    )
            );
    }

    private static bool IsValidAddress(string text) =>
        AddressRegex().Match(text) is { Success: true } match
        && int.Parse(match.Groups["port"].ValueSpan) is > 0 and <= 65535;

    /// <summary>
    /// Matches <c>host:port</c>, where the host is a name, an IPv4 address or an IPv6 address in brackets.
    /// </summary>
    [GeneratedRegex(@"^(\[[0-9a-fA-F:.]+\]|[a-zA-Z0-9._-]+):(?<port>[0-9]{1,5})\z", RegexOptions.ExplicitCapture)]
    private static partial Regex AddressRegex();
}
