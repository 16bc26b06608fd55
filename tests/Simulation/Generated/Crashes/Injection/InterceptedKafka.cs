namespace GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;

/// <summary>Intercepts the calls of one incarnation to Kafka and to the schema registries.</summary>
internal sealed class InterceptedKafka(IKafkaAdminProvider inner, CallInterceptor calls, LaggingBroker broker)
    : IKafkaAdminProvider
{
    public IKafkaAdmin For(ResourceKey cluster) => new Admin(inner.For(cluster), cluster, calls, broker);

    public ISchemaRegistry ForRegistry(ResourceKey registry) =>
        new InterceptedRegistry(inner.ForRegistry(registry), registry, calls);

    private sealed class Admin(IKafkaAdmin inner, ResourceKey cluster, CallInterceptor calls, LaggingBroker broker)
        : DelegatingKafkaAdmin
    {
        protected override async Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        )
        {
            if (call.IsWrite)
            {
                broker.NoteWriteTo(cluster, inner);
                var target = $"{cluster}/{RotatedNames.Generalize(call.Target)}";
                return await calls.WriteAsync(WriteChannel.Kafka, call.Operation, target, () => invoke(inner));
            }

            await calls.BeforeReadAsync(cancellationToken);
            return await invoke(broker.Route(cluster, call, inner));
        }
    }
}
