using System.CommandLine;

namespace GitOpsKafka.Cli.Observed;

/// <summary>The flags that select a Kubernetes API server.</summary>
internal sealed class KubernetesOptions(Command command, CliServices services)
{
    private readonly Option<string?> _kubeconfig = command.AddText(SharedSwitches.Kubeconfig);
    private readonly Option<string?> _context = command.AddText(SharedSwitches.Context);

    /// <inheritdoc cref="Read" path="/exception"/>
    public KubernetesAccess Connect() => services.Kubernetes(Read());

    /// <exception cref="CommandException">The kubeconfig file does not exist.</exception>
    public KubernetesTarget Read() => KubernetesTarget.FromFlags(services, _kubeconfig.Value, _context.Value);
}
