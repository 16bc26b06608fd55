using System.CommandLine;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Connect;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Cli.Commands;

/// <summary><c>gitopskafka plan</c> shows what the reconciler would do if the manifests were committed.</summary>
internal static class PlanCommand
{
    private static readonly HelpSections Help = new(
        """
        # Compare the current directory with the cluster of the current context
        gitopskafka plan

        # Plan a directory as the source "platform", and print the plan as JSON
        gitopskafka plan platform/ --source platform -o json

        # Plan a single file, without deletions
        gitopskafka plan topics/orders.yaml

        # Read the whole source from standard input, and include deletions
        kustomize build . | gitopskafka plan - --prune

        # Preview the branch of a pull request
        gitopskafka plan --revision origin/raise-retention

        # Also compare the manifests with the topics in Kafka
        gitopskafka plan --with-kafka

        # Connect to Kafka through a forwarded port
        gitopskafka plan --with-kafka --kafka-bootstrap streaming/orders=localhost:9092
        """,
        """
        0  No changes
        1  The plan has changes, or earlier changes are still outstanding
        2  The manifests have errors, or the request to the cluster failed
        """
    );

    public static Command Create(CliServices services)
    {
        var paths = new Argument<string[]>("PATH")
        {
            Description =
                "The files and directories to read, or - for standard input. "
                + "By default, deletions are planned only for a single directory.",
            Arity = ArgumentArity.ZeroOrMore,
            DefaultValueFactory = _ => ["."],
        };
        var namespaceOption = CommonOptions.Text(
            "--namespace",
            "The namespace for manifests that do not specify one.",
            "NAMESPACE",
            "-n"
        );
        var revision = CommonOptions.Revision();
        var source = CommonOptions.Text(
            "--source",
            "The name of the source, which determines what is pruned: "
                + "the --name of the reconciler that tracks this repository, or NAMESPACE/NAME of a GitSource. "
                + "Defaults to the repository name of the remote 'origin', or else the directory name.",
            "NAME"
        );
        var withKafka = CommonOptions.Flag(
            "--with-kafka",
            "Also query the Kafka clusters, schema registries and Connect clusters for their live topics, "
                + "schemas and connectors."
        );
        var bootstrap = new Option<string[]>("--kafka-bootstrap")
        {
            Description =
                "The bootstrap servers of a cluster whose Service is not reachable from this machine. "
                + "For Kafka Connect, use KafkaConnect/NAMESPACE/NAME=http://HOST:PORT. Can be repeated.",
            HelpName = "NAMESPACE/NAME=SERVERS",
        };
        var prune = CommonOptions.Flag("--prune", "Treat the input as the whole source, and plan deletions.");
        var noPrune = CommonOptions.Flag("--no-prune", "Do not plan deletions.");
        var output = CommonOptions.Output("text", "json", "yaml");
        var kubernetes = new KubernetesOptions();
        var command = new DocumentedCommand(
            "plan",
            "Preview the changes, their order, and the fields that cause pod restarts. Does not modify the cluster.",
            Help
        )
        {
            paths,
            revision,
            namespaceOption,
            source,
            withKafka,
            bootstrap,
            prune,
            noPrune,
            output,
        };
        kubernetes.AddTo(command);
        var helm = new HelmFlags();
        helm.AddTo(command);
        command.SetAction(
            (parsed, cancellationToken) =>
                new PlanHandler(services).RunAsync(
                    new PlanRequest(
                        parsed.GetRequiredValue(paths),
                        parsed.GetValue(revision),
                        parsed.GetValue(namespaceOption),
                        parsed.GetValue(source),
                        parsed.GetValue(withKafka),
                        ParseBootstrap(parsed.GetValue(bootstrap) ?? []),
                        ParsePrune(parsed.GetValue(prune), parsed.GetValue(noPrune)),
                        kubernetes.Read(parsed, services),
                        parsed.GetRequiredValue(output)
                    )
                    {
                        Helm = helm.Read(parsed),
                        IsVerbose = parsed.GetValue<bool>(CommonOptions.VerboseName),
                    },
                    cancellationToken
                )
        );
        return command;
    }

    private static bool? ParsePrune(bool prune, bool noPrune)
    {
        if (prune && noPrune)
            throw new CliException("--prune and --no-prune cannot be used together");
        return prune || noPrune ? prune : null;
    }

    /// <exception cref="CliException">An entry is not <c>namespace/name=servers</c>.</exception>
    private static Dictionary<string, string> ParseBootstrap(IEnumerable<string> entries)
    {
        var servers = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var entry in entries)
        {
            var separator = entry.IndexOf('=', StringComparison.Ordinal);
            var name = separator < 0 ? "" : entry[..separator];
            if (
                !ResourceKey.TryParse(
                    name.StartsWith($"{KafkaConnect.KindName}/", StringComparison.Ordinal)
                        ? name
                        : $"{KafkaCluster.KindName}/{name}",
                    out var key
                )
            )
                throw new CliException($"--kafka-bootstrap {entry}: expected NAMESPACE/NAME=HOST:PORT");
            servers[key.ToString()] = entry[(separator + 1)..];
        }

        return servers;
    }
}
