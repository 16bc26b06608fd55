namespace GitOpsKafka.Cli.Observed;

/// <summary>Identifies a Kubernetes API server. Immutable.</summary>
/// <param name="Kubeconfig">
/// The path of the kubeconfig; null to use <c>KUBECONFIG</c>, the default file or the service account of the pod.
/// </param>
/// <param name="Context">Null for the current context.</param>
internal sealed record KubernetesTarget(string? Kubeconfig, string? Context);
