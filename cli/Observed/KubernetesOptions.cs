using System.CommandLine;

namespace GitOpsKafka.Cli.Observed;

/// <summary>The flags that select a Kubernetes API server.</summary>
internal sealed class KubernetesOptions
{
    private readonly Option<string?> _kubeconfig = CommonOptions.Text(
        "--kubeconfig",
        "Path to the kubeconfig file. Defaults to $KUBECONFIG, then ~/.kube/config, then the service "
            + "account of the pod.",
        "FILE"
    );
    private readonly Option<string?> _context = CommonOptions.Text(
        "--context",
        "The name of the kubeconfig context to use. Defaults to the current context.",
        "NAME"
    );

    public void AddTo(Command command)
    {
        command.Add(_kubeconfig);
        command.Add(_context);
    }

    /// <exception cref="CliException">The kubeconfig file does not exist.</exception>
    public KubernetesTarget Read(ParseResult parsed, CliServices services)
    {
        var path = parsed.GetValue(_kubeconfig) is { } file ? services.FullPath(file) : null;
        return path is null || File.Exists(path)
            ? new KubernetesTarget(path, parsed.GetValue(_context))
            : throw new CliException($"--kubeconfig {path}: no such file");
    }
}
