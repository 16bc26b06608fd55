namespace GitOpsKafka.Clients.Kubernetes;

/// <summary>
/// The requests that diagnose a cluster and do not read or write an object. Failures throw
/// <see cref="KubernetesApiException"/>. Implementations are thread-safe.
/// </summary>
public interface IKubernetesDiagnostics
{
    /// <summary>Returns the version of the API server, such as <c>v1.34.3-gke.100</c>.</summary>
    Task<string> GetVersionAsync(CancellationToken cancellationToken);

    /// <summary>Returns whether the current user may use the verb, as <c>kubectl auth can-i</c> does.</summary>
    /// <param name="namespace">Empty for a cluster-scoped type.</param>
    Task<bool> IsAllowedAsync(string verb, ResourceType type, string @namespace, CancellationToken cancellationToken);

    /// <summary>Reads <c>/metrics</c> of a pod through the API server.</summary>
    Task<string> GetMetricsAsync(ObjectKey pod, int port, CancellationToken cancellationToken);
}
