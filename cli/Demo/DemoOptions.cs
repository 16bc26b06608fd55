using System.CommandLine;
using GitOpsKafka.Cli.Observed;

namespace GitOpsKafka.Cli.Demo;

/// <summary>The options of <c>demo</c>.</summary>
internal sealed class DemoOptions
{
    public Option<bool> Serve { get; } =
        CommonOptions.Flag(
            "--serve",
            "Keep the demo running until Ctrl+C, so that you can explore it with the other commands."
        );

    public Option<bool> Cluster { get; } =
        CommonOptions.Flag(
            "--cluster",
            "Run real brokers on the cluster of the kubeconfig. The demo connects to them through node ports."
        );

    public Option<string> Namespace { get; } =
        new("--namespace", "-n")
        {
            Description = "With --cluster, the namespace to create. It is deleted when the demo ends.",
            HelpName = "NAMESPACE",
            DefaultValueFactory = _ => "gitopskafka-demo",
        };

    public Option<string?> Kubeconfig { get; } =
        CommonOptions.Text(
            "--kubeconfig",
            "With --cluster, the path to the kubeconfig file. Defaults to $KUBECONFIG, then ~/.kube/config.",
            "FILE"
        );

    public Option<string?> Context { get; } =
        CommonOptions.Text("--context", "With --cluster, the name of the kubeconfig context to use.", "NAME");

    public void AddTo(Command command)
    {
        foreach (var option in new Option[] { Serve, Cluster, Namespace, Kubeconfig, Context })
            command.Add(option);
    }

    public KubernetesTarget ReadTarget(ParseResult parsed, CliServices services) =>
        new(parsed.GetValue(Kubeconfig) is { } file ? services.FullPath(file) : null, parsed.GetValue(Context));
}
