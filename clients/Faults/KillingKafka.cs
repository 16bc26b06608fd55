namespace GitOpsKafka.Clients.Faults;

/// <summary>
/// Routes writes to Kafka clusters through the kill switch. Writes to schema registries are not covered. Thread-safe.
/// </summary>
internal sealed class KillingKafka(IKafkaAdminProvider inner, KillSwitch killSwitch) : IKafkaAdminProvider
{
    public IKafkaAdmin For(ResourceKey cluster) => new KillingKafkaAdmin(inner.For(cluster), killSwitch);

    public ISchemaRegistry ForRegistry(ResourceKey registry) => inner.ForRegistry(registry);
}
