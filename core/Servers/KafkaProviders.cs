namespace GitOpsKafka.Core.Servers;

/// <summary>The limits of the services that apply to several kinds. Pure.</summary>
internal static class KafkaProviders
{
    /// <summary>
    /// Returns whether the service lists ACLs but cannot create or delete them through Kafka's protocol. Sources:
    /// https://aiven.io/docs/products/kafka/howto/manage-acls, and <c>AivenAclAuthorizerV2</c> in
    /// https://github.com/Aiven-Open/auth-for-apache-kafka.
    /// </summary>
    public static bool IgnoresAclWrites(this KafkaProvider provider) => provider == KafkaProvider.Aiven;
}
