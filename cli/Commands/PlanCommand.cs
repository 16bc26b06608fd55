using System.CommandLine;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Cli.Backups;
using GitOpsKafka.Cli.Desired;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Observers;

namespace GitOpsKafka.Cli.Commands;

/// <summary><c>gitopskafka plan</c> shows what the reconciler would do if the manifests were committed.</summary>
internal static class PlanCommand
{
    private static readonly HelpSections Help = new(
        """
        # Compare the current directory with the cluster of the current context
        gitopskafka plan

        # Preview the current branch without a cluster
        gitopskafka plan --base origin/main

        # Plan a directory as the source "platform", and print the plan as JSON
        gitopskafka plan platform/ --source platform -o json

        # Plan a single file, without deletions
        gitopskafka plan topics/orders.yaml

        # Use the flags of kubectl diff
        gitopskafka diff -k overlays/prod

        # Read the whole source from standard input, and include deletions
        kustomize build . | gitopskafka plan - --prune

        # Preview the branch of a pull request
        gitopskafka plan --revision origin/raise-retention

        # Write a comment for a pull request
        gitopskafka plan -o markdown

        # Fail a CI job if the commit cannot be applied, or if it deletes data
        gitopskafka plan --fail-on denied,blocked,data-loss

        # Also compare the manifests with the topics in Kafka
        gitopskafka plan --with-kafka

        # Connect to Kafka at another address than its Service
        gitopskafka plan --with-kafka --kafka-bootstrap streaming/orders=localhost:9092
        """,
        """
        0  No changes
        1  The plan has changes, earlier changes are still outstanding, or the state of a server is unknown
        2  The manifests have errors, or the request to the cluster failed
        3  The plan meets a condition of --fail-on
        """
    );

    public static Command Create(CliServices services)
    {
        var command = new DocumentedCommand(
            "plan",
            "Preview the changes, their order, and the fields that cause pod restarts. Does not modify the cluster.",
            Help
        );
        command.Aliases.Add("diff");
        var revision = command.AddRevision();
        var baseRevision = command.AddText(
            "--base",
            "Treat the resources in the directories at this Git revision as live. The plan starts from the merge "
                + "base, and needs no cluster or credentials.",
            "REV"
        );
        var namespaceOption = command.AddNamespace(SharedSwitches.DefaultNamespace.Help);
        var source = command.AddText(
            SharedSwitches.Source.WithNote(
                "Use the --source of the reconciler that tracks this repository, or NAMESPACE/NAME for a source that "
                    + "is defined in the cluster. Defaults to the repository name of the remote 'origin', or else the "
                    + "directory name. If no such source is installed, the source that manages the resources is used."
            )
        );
        var withKafka = command.AddFlag(
            "--with-kafka",
            "Also query the Kafka clusters, schema registries and Connect clusters for their live topics, "
                + "schemas and connectors, and let them validate the changes."
        );
        var trustStorage = command.AddFlag(
            RestorePreviewer.TrustFlag,
            "Preview a new KafkaRestore even if no live resource uses its storage. This sends the credentials that "
                + "the manifest references to the server that it names, so use it only for reviewed manifests."
        );
        var trustConnectors = command.AddFlag(
            PreviewContext.TrustFlag,
            "With --with-kafka, let Kafka Connect validate connectors together with their secrets. A plugin can send "
                + "them to the server that the manifest names, so use it only for reviewed manifests."
        );
        var details = command.AddFlag("--details", "List every generated object and every warning.");
        var failOn = FailureConditions.AddOption(command);
        var output = command.AddOutput("text", "json", "yaml", "name", "markdown");
        var paths = new PathOptions(command, services);
        var prune = command.AddFlag(
            "--prune",
            $"{SharedSwitches.Prune.Help} By default, deletions are planned only if the input is a single directory. "
                + "With --prune, any input counts as the whole source. With --prune=false, no deletions are planned."
        );
        var servers = new ServerAddressOption(command);
        var portForward = new PortForwardOption(command);
        var kubernetes = new KubernetesOptions(command, services);
        var helm = new HelmFlags(command);
        command.SetAction(
            (_, cancellationToken) =>
                new PlanHandler(
                    services,
                    new PlanRequest(
                        paths.Read(revision.Value),
                        revision.Value,
                        namespaceOption.Value,
                        source.Value,
                        withKafka.Value,
                        servers.Read(),
                        prune.IsSet ? prune.Value : null,
                        kubernetes.Read(),
                        output.Value
                    )
                    {
                        Base = baseRevision.Value,
                        TrustsRestoreStorage = trustStorage.Value,
                        TrustsConnectorConfig = trustConnectors.Value,
                        ShowsDetails = details.Value,
                        FailOn = FailureConditions.Parse(failOn.Value, withKafka.Value),
                        PortForward = portForward.Read(),
                        Helm = helm.Read(),
                        IsVerbose = command.IsVerbose,
                    }
                ).RunAsync(cancellationToken)
        );
        return command;
    }
}
