using System.CommandLine;
using GitOpsKafka.Clients.PortForwarding;

namespace GitOpsKafka.Cli;

/// <summary>The <c>--port-forward</c> flag, which selects how a command reaches the pods in the cluster.</summary>
internal sealed class PortForwardOption(Command command)
{
    private readonly Option<string> _option = command.AddChoice(
        "--port-forward",
        "When to reach Services through the API server, as kubectl port-forward does. 'auto' does so outside a "
            + "pod, if this machine cannot resolve their names.",
        "auto",
        "always",
        "never"
    );

    public PortForwardMode Read() => Enum.Parse<PortForwardMode>(_option.Value, ignoreCase: true);
}
