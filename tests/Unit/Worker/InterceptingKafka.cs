namespace GitOpsKafka.Tests.Unit.Worker;

/// <summary>Wraps Kafka clusters and passes each write to a test callback, which may throw. Thread-safe.</summary>
/// <param name="before">Called before each write with its description, such as <c>add-voter 1003</c>.</param>
internal sealed class InterceptingKafka(IKafkaAdminProvider inner, Action<string>? before, Action<string>? after = null)
    : IKafkaAdminProvider
{
    public IKafkaAdmin For(ResourceKey cluster) => new InterceptingAdmin(inner.For(cluster), before, after);

    private sealed class InterceptingAdmin(IKafkaAdmin inner, Action<string>? before, Action<string>? after)
        : DelegatingKafkaAdmin
    {
        protected override async Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        )
        {
            if (!call.IsWrite)
                return await invoke(inner);
            before?.Invoke($"{call}");
            var result = await invoke(inner);
            after?.Invoke($"{call}");
            return result;
        }
    }
}
