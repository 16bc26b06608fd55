using static GitOpsKafka.Core.Connections.ConnectionSecrets;

namespace GitOpsKafka.Core.Connections;

/// <summary>Lists the Secret keys that <see cref="ConnectionSecrets"/> reads for a connection. Pure.</summary>
internal static class ConnectionKeys
{
    /// <summary>Returns the keys that must exist, without duplicates.</summary>
    public static IEnumerable<SecretKeyRef> RequiredKeys(this KafkaConnectionSpec spec)
    {
        string[] credentials = spec.Authentication?.Type switch
        {
            KafkaAuthenticationType.Mtls => [CertificateKey, PrivateKeyKey],
            KafkaAuthenticationType.OAuth => [ClientIdKey, ClientSecretKey],
            KafkaAuthenticationType.AwsMskIam => [AccessKeyIdKey, SecretAccessKeyKey],
            _ => [UserKey, PasswordKey],
        };
        SecretKeyRef?[] cas = [spec.Tls?.CaSecretRef, spec.Authentication?.Oauth?.CaSecretRef];
        return cas.OfType<SecretKeyRef>().Concat(InCredentials(spec, credentials)).Distinct();
    }

    /// <summary>Returns the keys that are used if they exist.</summary>
    public static IEnumerable<SecretKeyRef> OptionalKeys(this KafkaConnectionSpec spec) =>
        spec.Authentication?.Type is KafkaAuthenticationType.AwsMskIam ? InCredentials(spec, [SessionTokenKey]) : [];

    private static IEnumerable<SecretKeyRef> InCredentials(KafkaConnectionSpec spec, string[] keys) =>
        spec.Authentication?.SecretRef is { } secret
            ? keys.Select(key => new SecretKeyRef { Name = secret.Name, Key = key })
            : [];
}
