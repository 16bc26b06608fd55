using System.Text.RegularExpressions;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Startup;

/// <summary>
/// Checks of the TLS settings that users may set. Kafka passes them to Java when it creates a TLS listener.
/// Source: https://docs.oracle.com/en/java/javase/21/docs/specs/security/standard-names.html.
/// </summary>
internal static partial class TlsChecks
{
    private static readonly string[] Contexts = ["TLSv1.3", "TLSv1.2", "TLSv1.1", "TLSv1", "TLS", "SSLv3", "SSL"];

    private static readonly string[] Protocols = ["TLSv1.3", "TLSv1.2", "TLSv1.1", "TLSv1", "SSLv3", "SSLv2Hello"];

    public static IEnumerable<StartupCheck> All =>
        [
            StartupCheck.Value("ssl.protocol", CheckContextProtocol).When(UsesTls),
            Entries("ssl.enabled.protocols", Protocols.Contains, "is not a protocol; use TLSv1.3, TLSv1.2 or both"),
            Entries("ssl.cipher.suites", CipherSuite().IsMatch, "is not an IANA name, such as TLS_AES_256_GCM_SHA384"),
        ];

    private static bool UsesTls(BrokerConfig config) =>
        config.Cluster.Spec.InternalTls
        || config.Cluster.Spec.Listeners?.Any(listener => listener?.Tls == true) == true;

    private static string? CheckContextProtocol(string text) =>
        Contexts.Contains(text, StringComparer.OrdinalIgnoreCase) ? null : "must be TLSv1.3, TLSv1.2 or TLS";

    private static StartupCheck Entries(string name, Func<string, bool> isValid, string problem)
    {
        return new StartupCheck([name], Find).When(UsesTls);

        Finding? Find(BrokerConfig config) =>
            config.Items(name)?.FirstOrDefault(item => !isValid(item)) is { } entry
                ? config.Invalid(name, $"{Print.Value(entry)} {problem}")
                : null;
    }

    /// <summary>The suites depend on the image's Java, so only the form is checked. OpenSSL names fail it.</summary>
    [GeneratedRegex("^(TLS|SSL)_[A-Za-z0-9_]+_(SHA|SHA256|SHA384|MD5|SCSV)$")]
    private static partial Regex CipherSuite();
}
