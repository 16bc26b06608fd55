using GitOpsKafka.Tests.Support.Workers;

namespace GitOpsKafka.Tests.Unit.Worker.Applying;

/// <summary>
/// Wraps an API server and calls the test before and after each write. The callbacks may throw. Status updates and
/// Kubernetes events do not count as writes. Thread-safe.
/// </summary>
/// <param name="before">
/// Receives a description of the write, such as <c>apply StatefulSet/streaming/orders-brokers</c>.
/// </param>
internal sealed class InterceptingKubernetesApi(IKubernetesApi inner, Action<string>? before, Action<string>? after)
    : DelegatingKubernetesApi(inner)
{
    /// <summary>Transforms each applied object, as a third-party mutating webhook would.</summary>
    public Func<KubeObject, KubeObject> Mutate { get; init; } = desired => desired;

    public override Task<KubeObject> ApplyAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    ) => base.ApplyAsync(Mutate(desired), options, cancellationToken);

    protected override Task<T> WriteAsync<T>(string operation, ObjectKey key, Func<Task<T>> write) =>
        operation == "status" ? write() : InterceptAsync($"{operation} {key}", write);

    private async Task<T> InterceptAsync<T>(string description, Func<Task<T>> write)
    {
        before?.Invoke(description);
        var result = await write();
        after?.Invoke(description);
        return result;
    }
}
