using System.CommandLine;
using GitOpsKafka.Cli.Import;
using GitOpsKafka.Cli.Observed;

namespace GitOpsKafka.Cli.Install.Commands;

/// <summary>The flags that select an installation, and that limit how long a command waits for it.</summary>
internal sealed class TargetOptions(Command command, CliServices services, bool hasTimeout)
{
    private const string DefaultTimeout = "10m";

    private readonly Option<string?>? _timeout = hasTimeout
        ? command.AddText("--timeout", $"The maximum time to wait. Defaults to {DefaultTimeout}.", "DURATION")
        : null;

    private readonly Option<string?> _namespace = command.AddNamespace(
        $"The namespace of the installation. Defaults to {InstallConfig.DefaultNamespace}."
    );

    private readonly KubernetesOptions _kubernetes = new(command, services);

    /// <exception cref="CommandException">The name is invalid.</exception>
    public string ReadNamespace()
    {
        var name = _namespace.Value ?? InstallConfig.DefaultNamespace;
        return ResourceNames.IsValidLabel(name)
            ? name
            : throw new CommandException(
                $"--namespace {name}: expected at most 63 lowercase letters, digits and hyphens"
            );
    }

    /// <exception cref="CommandException">The duration is invalid or out of range.</exception>
    public TimeSpan ReadTimeout() => CommonOptions.ParseTimeout(_timeout?.Value ?? DefaultTimeout);

    public KubernetesAccess Connect() => _kubernetes.Connect();
}
