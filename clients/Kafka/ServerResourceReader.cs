using System.Diagnostics.CodeAnalysis;

namespace GitOpsKafka.Clients.Kafka;

/// <summary>
/// Reads the live resource of a server and its Secrets for a client that connects to it. Failures throw
/// <see cref="ServerApiException"/>. Thread-safe.
/// </summary>
/// <param name="server">The <see cref="ServerApiException.Server"/> of the failures.</param>
internal sealed class ServerResourceReader(IKubernetesApi kubernetes, ResourceKey key, string server = "Kafka")
{
    /// <returns>Null if the resource does not exist.</returns>
    public Task<KubeObject?> FindAsync(CancellationToken cancellationToken) =>
        GetAsync(ResourceKinds.ObjectOf(key), cancellationToken);

    /// <returns>Null if the Secret does not exist in the namespace of the resource.</returns>
    public Task<KubeObject?> FindSecretAsync(string name, CancellationToken cancellationToken) =>
        GetAsync(new ObjectKey(ResourceType.Secrets, key.Namespace, name), cancellationToken);

    /// <param name="live">The result of <see cref="FindAsync"/>, which must exist.</param>
    public T Parse<T>([NotNull] KubeObject? live)
        where T : Resource
    {
        if (live is null)
            throw Failure("the resource does not exist");
        return ResourceJson.TryRead<T>(live.Json)
            ?? throw Failure("the live resource does not match the schema of its kind");
    }

    public ServerApiException Failure(string reason, Exception? cause = null) =>
        new(isRejection: false, $"connect to {key}: {reason}", cause) { Server = server };

    private async Task<KubeObject?> GetAsync(ObjectKey target, CancellationToken cancellationToken)
    {
        try
        {
            return await kubernetes.GetAsync(target, cancellationToken);
        }
        catch (KubernetesApiException failure)
        {
            throw Failure($"cannot read {target}: {failure.Message}", failure);
        }
    }
}
