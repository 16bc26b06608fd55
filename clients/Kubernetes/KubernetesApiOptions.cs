namespace GitOpsKafka.Clients.Kubernetes;

/// <summary>Configures the connection to the API server.</summary>
public sealed class KubernetesApiOptions
{
    /// <value>
    /// The path of a kubeconfig. The default is KUBECONFIG, then ~/.kube/config, then the pod's service account.
    /// </value>
    public string? Kubeconfig { get; set; }

    /// <value>The kubeconfig context. The default is the current context.</value>
    public string? Context { get; set; }

    /// <value>The namespaces to watch, separated by commas. By default, all namespaces are watched.</value>
    public string? Namespace { get; set; }

    /// <value>
    /// The timeout of one request, from 1 second to 10 minutes. Default 30 seconds. It does not apply to watches.
    /// </value>
    [DurationRange("1s", "10m")]
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(30);
}
