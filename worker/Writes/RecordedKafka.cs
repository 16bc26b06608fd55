namespace GitOpsKafka.Worker.Writes;

/// <summary>Passes every write to Kafka through the <see cref="WriteRecorder"/>. Thread-safe.</summary>
internal sealed class RecordedKafka(IKafkaAdminProvider inner, WriteRecorder recorder) : IKafkaAdminProvider
{
    public IKafkaAdmin For(ResourceKey cluster) => new Admin(inner.For(cluster), cluster, recorder);

    public ISchemaRegistry ForRegistry(ResourceKey registry) => inner.ForRegistry(registry);

    private sealed class Admin(IKafkaAdmin inner, ResourceKey cluster, WriteRecorder recorder) : DelegatingKafkaAdmin
    {
        protected override Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        )
        {
            // A change needs no description, so none is built for it.
            if (!call.IsWrite || WriteScope.Current is { IsChange: true })
                return invoke(inner);

            var description = call.Describe?.Invoke() ?? $"{call.Operation.Replace('-', ' ')} {call.Target}".TrimEnd();
            var write = new ServerWrite(cluster, call.Operation, description);
            return recorder.RecordAsync(write, () => invoke(inner), cancellationToken);
        }
    }
}
