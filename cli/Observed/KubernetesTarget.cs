namespace GitOpsKafka.Cli.Observed;

/// <summary>Identifies a Kubernetes API server. Immutable.</summary>
/// <param name="Kubeconfig">
/// The path of the kubeconfig; null to use <c>KUBECONFIG</c>, the default file or the service account of the pod.
/// </param>
/// <param name="Context">Null for the current context.</param>
internal sealed record KubernetesTarget(string? Kubeconfig, string? Context)
{
    /// <summary>Returns the target that <c>--kubeconfig</c> and <c>--context</c> select.</summary>
    /// <exception cref="CommandException">The kubeconfig file does not exist.</exception>
    public static KubernetesTarget FromFlags(CliServices services, string? kubeconfig, string? context)
    {
        var path = kubeconfig is null ? null : services.FullPath(kubeconfig);
        return path is null || File.Exists(path)
            ? new KubernetesTarget(path, context)
            : throw new CommandException($"--kubeconfig {path}: no such file");
    }
}
