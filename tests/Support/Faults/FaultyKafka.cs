namespace GitOpsKafka.Tests.Support.Faults;

/// <summary>
/// Injects faults into the Kafka admin clients of one process. Schema registry clients get no faults. Thread-safe.
/// </summary>
public sealed class FaultyKafka(IKafkaAdminProvider inner, FaultPlan plan, ProcessIncarnation process)
    : IKafkaAdminProvider
{
    public IKafkaAdmin For(ResourceKey cluster) => new FaultyKafkaAdmin(inner.For(cluster), plan, process);

    public ISchemaRegistry ForRegistry(ResourceKey registry) => inner.ForRegistry(registry);
}
