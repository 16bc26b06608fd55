using System.CommandLine;
using GitOpsKafka.Adapters.PortForwarding;

namespace GitOpsKafka.Cli;

/// <summary>The <c>--port-forward</c> flag, which selects how a command reaches the pods in the cluster.</summary>
internal sealed class PortForwardOption
{
    private readonly Option<string> _option = new Option<string>("--port-forward")
    {
        Description =
            "When to reach Services through the API server, as kubectl port-forward does. 'auto' does so outside a "
            + "pod, if this machine cannot resolve their names.",
        HelpName = "auto|always|never",
        DefaultValueFactory = _ => "auto",
    }.AcceptOnlyFromAmong("auto", "always", "never");

    public void AddTo(Command command) => command.Add(_option);

    public PortForwardMode Read(ParseResult parsed) =>
        Enum.Parse<PortForwardMode>(parsed.GetRequiredValue(_option), ignoreCase: true);
}
