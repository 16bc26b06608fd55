using GitOpsKafka.Clients.Kubernetes;

namespace GitOpsKafka.Cli.Observed;

/// <summary>
/// A Kubernetes client and the namespace of its context. The namespace is resolved only when it is needed.
/// </summary>
internal sealed class KubernetesAccess(IKubernetesApi api, Func<string> currentNamespace) : IDisposable
{
    public IKubernetesApi Api => api;

    public IKubernetesDiagnostics Diagnostics
    {
        get => field ?? throw new InvalidOperationException("this Kubernetes client has no diagnostics");
        init;
    }

    public string Namespace => currentNamespace();

    public void Dispose() => (api as IDisposable)?.Dispose();
}
