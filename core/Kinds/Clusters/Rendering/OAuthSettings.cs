using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Rendering;
using k8s.Models;

namespace GitOpsKafka.Core.Kinds.Clusters.Rendering;

/// <summary>
/// Configures Kafka's own token validator for the OAuth listeners of a broker. Source: KIP-768, and Kafka's
/// OAuthBearerValidatorCallbackHandler, JaasOptionsUtils and ConfigurationUtils.
/// </summary>
internal static class OAuthSettings
{
    private const string Package = "org.apache.kafka.common.security.oauthbearer";

    private const string TrustVolumeName = "jwks-ca";

    private const string TrustFolder = "/etc/kafka-jwks-ca";

    /// <summary>Returns the settings of a listener, without the prefix <c>listener.name.NAME.</c>.</summary>
    public static IEnumerable<(string Name, string Value)> Of(ListenerView listener)
    {
        if (listener.OAuth is not { } oauth)
            return [];
        var sessionMs = (oauth.ReauthenticationSeconds ?? ListenerOAuth.DefaultReauthenticationSeconds) * 1000L;
        return
        [
            ("sasl.enabled.mechanisms", "OAUTHBEARER"),
            ("oauthbearer.sasl.jaas.config", Jaas(listener, oauth)),
            ("oauthbearer.sasl.server.callback.handler.class", $"{Package}.OAuthBearerValidatorCallbackHandler"),
            ("oauthbearer.connections.max.reauth.ms", sessionMs.ToString(CultureInfo.InvariantCulture)),
            // Since Kafka 4.1, the validator is pluggable, and the default one can fall back to a validator that does
            // not check signatures. Older versions always check them, and ignore this key.
            ("sasl.oauthbearer.jwt.validator.class", $"{Package}.BrokerJwtValidator"),
            ("sasl.oauthbearer.jwks.endpoint.url", oauth.JwksUrl),
            ("sasl.oauthbearer.expected.issuer", oauth.Issuer),
            ("sasl.oauthbearer.expected.audience", string.Join(',', oauth.Audiences)),
            ("sasl.oauthbearer.sub.claim.name", oauth.UserNameClaim ?? "sub"),
        ];
    }

    /// <summary>Returns whether the value of a key in <c>server.properties</c> can be text from the manifest.</summary>
    public static bool HasManifestText(string key) => key.Contains(".sasl.oauthbearer.", StringComparison.Ordinal);

    /// <summary>
    /// Returns the line of the start script that allows the JWKS URLs, or nothing without an OAuth listener. Kafka 4
    /// fetches only the URLs in this system property.
    /// </summary>
    public static string Script(NodeRoleView role)
    {
        var urls = role.ClientListeners.Select(listener => listener.OAuth?.JwksUrl).OfType<string>();
        var list = string.Join(',', urls.Distinct(StringComparer.Ordinal))
            .Replace("'", @"'\''", StringComparison.Ordinal);
        return list.Length == 0
            ? ""
            : $"export KAFKA_OPTS=\"$KAFKA_OPTS \"'-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls={list}'\n";
    }

    /// <summary>Returns the volume with the CAs of the JWKS endpoints, or nothing if no listener has any.</summary>
    public static IEnumerable<V1Volume> Volumes(NodeRoleView role)
    {
        List<V1VolumeProjection> sources =
        [
            .. from listener in role.ClientListeners
            let reference = listener.OAuth?.CaSecretRef
            where reference is not null
            select Rendered.SecretFiles(reference.Name, (reference.Key, TrustFile(listener))),
        ];
        if (sources.Count > 0)
            yield return PodParts.ProjectedVolume(TrustVolumeName, sources);
    }

    public static IEnumerable<V1VolumeMount> Mounts(NodeRoleView role) =>
        Volumes(role).Select(volume => PodParts.Mount(volume.Name, TrustFolder, isReadOnly: true));

    /// <summary>
    /// Returns the JAAS entry, which contains no text from the manifest except the listener's name. Its options
    /// configure TLS for the JWKS endpoint. If the entry has options, the login module requires a subject for a token
    /// of its own. The broker never sends that token, because nodes do not connect to client listeners.
    /// </summary>
    private static string Jaas(ListenerView listener, ListenerOAuth oauth) =>
        oauth.CaSecretRef is null
            ? $"{Package}.OAuthBearerLoginModule required;"
            : $"{Package}.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub=\"unused\" "
                + $"ssl.truststore.type=\"PEM\" ssl.truststore.location=\"{TrustFolder}/{TrustFile(listener)}\";";

    private static string TrustFile(ListenerView listener) => $"{listener.Spec.Name}.crt";
}
