using System.Text.RegularExpressions;

namespace GitOpsKafka.Clients.Kafka.Connections;

/// <summary>Classifies client properties by their names. Pure.</summary>
public static partial class SecurityProperties
{
    /// <summary>Returns whether a property configures TLS or authentication.</summary>
    public static bool Contains(string name) =>
        name.Split('.')[0] is "security" or "ssl" or "sasl" or "https" or "aws"
        || name is "enable.ssl.certificate.verification" or "config.providers";

    /// <summary>Returns whether a text starts with the name of a security property that only Java clients have.</summary>
    public static bool IsJava(string name) => JavaName().IsMatch(name);

    /// <summary>Returns whether the properties select MSK IAM with the AWS identity of this process.</summary>
    public static bool UseAmbientIdentity(IReadOnlyDictionary<string, string> properties) =>
        MechanismOf(properties) == SaslProperties.MskIam
        && new PropertyValues(properties).Find("aws.access.key.id") is null;

    /// <summary>
    /// Returns whether librdkafka cannot use the properties as they are, so that they need
    /// <see cref="ClientPropertiesResolver"/>. Other properties keep the meaning that librdkafka gives them.
    /// </summary>
    internal static bool NeedResolver(IReadOnlyDictionary<string, string> properties) =>
        properties.Keys.Any(IsJava)
        || MechanismOf(properties) == SaslProperties.MskIam
        || (
            properties.ContainsKey("sasl.oauthbearer.token.endpoint.url")
            && !properties.ContainsKey("sasl.oauthbearer.method")
        );

    private static string? MechanismOf(IReadOnlyDictionary<string, string> properties) =>
        new PropertyValues(properties).Find("sasl.mechanism", "sasl.mechanisms")?.ToUpperInvariant();

    [GeneratedRegex(
        @"\A\s*(sasl\.(jaas|login|client)\.|ssl\.truststore\.|ssl\.keystore\.(type|key|certificate)\b)",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex JavaName();
}
