using System.CommandLine;
using GitOpsKafka.Adapters.Hosting;

namespace GitOpsKafka.Cli.Observed;

/// <summary>The flags that select a Kubernetes API server.</summary>
internal sealed class KubernetesOptions(Command command)
{
    private readonly Option<string?> _kubeconfig = command.AddText(SharedSwitches.Kubeconfig);
    private readonly Option<string?> _context = command.AddText(SharedSwitches.Context);

    /// <inheritdoc cref="Read" path="/exception"/>
    public KubernetesAccess Connect(ParseResult parsed, CliServices services) =>
        services.Kubernetes(Read(parsed, services));

    /// <exception cref="CommandException">The kubeconfig file does not exist.</exception>
    public KubernetesTarget Read(ParseResult parsed, CliServices services)
    {
        var path = parsed.GetValue(_kubeconfig) is { } file ? services.FullPath(file) : null;
        return path is null || File.Exists(path)
            ? new KubernetesTarget(path, parsed.GetValue(_context))
            : throw new CommandException($"--kubeconfig {path}: no such file");
    }
}
