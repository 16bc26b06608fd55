using System.CommandLine;
using System.Net;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Standalone.Demo.Serving;

namespace GitOpsKafka.Cli.Demo;

/// <summary>The options of <c>demo</c>.</summary>
internal sealed class DemoOptions(Command command, CliServices services)
{
    public Option<bool> Serve { get; } =
        command.AddFlag(
            "--serve",
            "Run a simulated platform and its web console until Ctrl+C, instead of the steps. "
                + "With --cluster, run the steps and then keep the brokers running."
        );

    public Option<int?> Port { get; } =
        command.AddOption<int?>(
            "--port",
            "With --serve, the port of the console on 127.0.0.1. 0 selects a free port. "
                + $"Defaults to {DemoConsole.DefaultPort} if it is free.",
            "PORT"
        );

    public Option<bool> Cluster { get; } =
        command.AddFlag(
            "--cluster",
            "Run real brokers on the cluster of the kubeconfig. The demo connects to them through forwarded ports."
        );

    public Option<string> Namespace { get; } =
        command
            .AddOption<string>(
                "--namespace",
                "With --cluster, the namespace to create. It is deleted when the demo ends.",
                "NAMESPACE",
                "-n"
            )
            .WithDefault("gitopskafka-demo");

    public Option<string?> Kubeconfig { get; } =
        command.AddText(
            "--kubeconfig",
            "With --cluster, the path to the kubeconfig file. Defaults to $KUBECONFIG, then ~/.kube/config.",
            "FILE"
        );

    public Option<string?> Context { get; } =
        command.AddText("--context", "With --cluster, the name of the kubeconfig context to use.", "NAME");

    public TrialOptions Trial { get; } = new(command, services);

    /// <returns>Null if the user did not choose a port.</returns>
    /// <exception cref="CommandException">The port is invalid, or the demo has no console.</exception>
    public int? ReadPort()
    {
        if (Port.Value is not { } port)
            return null;
        if (!Serve.Value || Cluster.Value)
            throw new CommandException("--port requires --serve, and cannot be used with --cluster");
        if (port is < 0 or > IPEndPoint.MaxPort)
            throw new CommandException($"--port {port}: expected a number from 0 to {IPEndPoint.MaxPort}");
        return port;
    }

    public KubernetesTarget ReadTarget() =>
        new(Kubeconfig.Value is { } file ? services.FullPath(file) : null, Context.Value);
}
