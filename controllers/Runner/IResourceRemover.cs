using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Runner;

/// <summary>Finalizes a terminating resource for a <see cref="RemovalLoop"/>. Thread-safe.</summary>
internal interface IResourceRemover
{
    /// <param name="cached">The cached resource. A newer resource with the same name is not touched.</param>
    /// <returns>False if the removal must be retried.</returns>
    Task<bool> RemoveAsync(KubeObject cached, ResourceKey cluster, CancellationToken cancellationToken);
}
