namespace GitOpsKafka.Worker.Writes;

/// <summary>Passes every write to Kafka Connect through the <see cref="WriteRecorder"/>. Thread-safe.</summary>
internal sealed class RecordedConnects(IConnectApiProvider inner, WriteRecorder recorder) : IConnectApiProvider
{
    public IConnectApi For(ResourceKey connect) => new Api(inner.For(connect), connect, recorder);

    private sealed class Api(IConnectApi inner, ResourceKey connect, WriteRecorder recorder)
        : DelegatingConnectApi(inner)
    {
        protected override Task<T> InterceptAsync<T>(
            string operation,
            string description,
            Func<Task<T>> write,
            CancellationToken cancellationToken
        ) => recorder.RecordAsync(new ServerWrite(connect, operation, description), write, cancellationToken);
    }
}
