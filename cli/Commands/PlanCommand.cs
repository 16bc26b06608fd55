using System.CommandLine;
using GitOpsKafka.Cli.Backups;
using GitOpsKafka.Cli.Desired;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Clients.Observers;

namespace GitOpsKafka.Cli.Commands;

/// <summary><c>gitopskafka plan</c> shows what the reconciler would do if the manifests were committed.</summary>
internal sealed class PlanCommand(Command command, CliServices services) : ICommandAction
{
    private static readonly CommandHelp Help = new(
        "plan",
        "Preview the changes, their order, and the fields that cause pod restarts. Does not modify the cluster.",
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

    private readonly Option<string?> _revision = command.AddRevision();
    private readonly Option<string?> _baseRevision = command.AddText(
        "--base",
        "Treat the resources in the directories at this Git revision as live. The plan starts from the merge "
            + "base, and needs no cluster or credentials.",
        "REV"
    );
    private readonly Option<string?> _namespace = command.AddNamespace(SharedSwitches.DefaultNamespace.Help);
    private readonly Option<string?> _source = command.AddText(
        SharedSwitches.Source.WithNote(
            "Use the --source of the reconciler that tracks this repository, or NAMESPACE/NAME for a source that "
                + "is defined in the cluster. Defaults to the repository name of the remote 'origin', or else the "
                + "directory name. If no such source is installed, the source that manages the resources is used."
        )
    );
    private readonly Option<bool> _withKafka = command.AddFlag(
        "--with-kafka",
        "Also query the Kafka clusters, schema registries and Connect clusters for their live topics, "
            + "schemas and connectors, and let them validate the changes."
    );
    private readonly Option<bool> _trustStorage = command.AddFlag(
        RestorePreviewer.TrustFlag,
        "Preview a new KafkaRestore even if no live resource uses its storage. This sends the credentials that "
            + "the manifest references to the server that it names, so use it only for reviewed manifests."
    );
    private readonly Option<bool> _trustConnectors = command.AddFlag(
        PreviewContext.TrustFlag,
        "With --with-kafka, let Kafka Connect validate connectors together with their secrets. A plugin can send "
            + "them to the server that the manifest names, so use it only for reviewed manifests."
    );
    private readonly Option<bool> _details = command.AddFlag(
        "--details",
        "List every generated object and every warning."
    );
    private readonly Option<string[]> _failOn = FailureConditions.AddOption(command);
    private readonly Option<string> _output = command.AddOutput("text", "json", "yaml", "name", "markdown");
    private readonly PathOptions _paths = new(command, services);
    private readonly Option<bool> _prune = command.AddFlag(
        "--prune",
        $"{SharedSwitches.Prune.Help} By default, deletions are planned only if the input is a single directory. "
            + "With --prune, any input counts as the whole source. With --prune=false, no deletions are planned."
    );
    private readonly ServerAddressOption _servers = new(command);
    private readonly PortForwardOption _portForward = new(command);
    private readonly KubernetesOptions _kubernetes = new(command, services);
    private readonly HelmFlags _helm = new(command);

    public static Command Create(CliServices services)
    {
        var plan = Help.Bind(command => new PlanCommand(command, services));
        plan.Aliases.Add("diff");
        return plan;
    }

    public Task<int> RunAsync(CancellationToken cancellationToken)
    {
        var request = new PlanRequest(
            _paths.Read(_revision.Value),
            _revision.Value,
            _namespace.Value,
            _source.Value,
            _withKafka.Value,
            _servers.Read(),
            _prune.IsSet ? _prune.Value : null,
            _kubernetes.Read(),
            _output.Value
        )
        {
            Base = _baseRevision.Value,
            TrustsRestoreStorage = _trustStorage.Value,
            TrustsConnectorConfig = _trustConnectors.Value,
            ShowsDetails = _details.Value,
            FailOn = FailureConditions.Parse(_failOn.Value, _withKafka.Value),
            PortForward = _portForward.Read(),
            Helm = _helm.Read(),
            IsVerbose = command.IsVerbose,
        };
        return new PlanHandler(services, request).RunAsync(cancellationToken);
    }
}
