using System.CommandLine;
using GitOpsKafka.Cli.Observed;

namespace GitOpsKafka.Cli.Commands;

/// <summary><c>gitopskafka get</c> lists live resources and their state.</summary>
internal static class GetCommand
{
    private static readonly HelpSections Help = new(
        """
        # List all resources in all namespaces
        gitopskafka get -A

        # List the topics in a namespace
        gitopskafka get kafkatopics -n streaming

        # Print one topic as YAML
        gitopskafka get gkt orders.v1 -o yaml

        # List the clusters and watch for changes
        gitopskafka get kafkaclusters --watch
        """,
        """
        0  Success
        1  The resource was not found
        2  Invalid usage, or the request to the cluster failed
        """
    );

    public static Command Create(CliServices services)
    {
        var kind = new Argument<string?>("KIND")
        {
            HelpName = "KIND",
            Description = "A comma-separated list of kinds, plural names or short names. Defaults to all kinds.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        kind.CompletionSources.Add(_ => KindNames.All);
        var name = new Argument<string?>("NAME")
        {
            Description = "The name of the resource.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var namespaceOption = CommonOptions.Text(
            "--namespace",
            "The namespace of the resources. Defaults to the namespace of the current context.",
            "NAMESPACE",
            "-n"
        );
        var allNamespaces = CommonOptions.Flag("--all-namespaces", "List resources across all namespaces.", "-A");
        var watch = CommonOptions.Flag("--watch", "After listing the resources, watch for changes.", "-w");
        var output = CommonOptions.Output("table", "wide", "json", "yaml", "name");
        var kubernetes = new KubernetesOptions();
        var command = new DocumentedCommand("get", "Display resources and their state.", Help)
        {
            kind,
            name,
            namespaceOption,
            allNamespaces,
            watch,
            output,
        };
        kubernetes.AddTo(command);
        command.SetAction(
            async (parsed, cancellationToken) =>
            {
                using var access = services.Kubernetes(kubernetes.Read(parsed, services));
                var @namespace = parsed.GetValue(allNamespaces)
                    ? null
                    : parsed.GetValue(namespaceOption) ?? access.Namespace;
                if (@namespace is null && parsed.GetValue(name) is not null)
                    throw new CliException(
                        "a resource cannot be retrieved by name across all namespaces; use -n instead of -A"
                    );
                var handler = new GetHandler(
                    services,
                    access.Api,
                    new GetRequest(
                        KindNames.Parse(parsed.GetValue(kind)),
                        @namespace,
                        parsed.GetValue(name),
                        parsed.GetRequiredValue(output)
                    )
                );
                return parsed.GetValue(watch)
                    ? await handler.WatchAsync(cancellationToken)
                    : await handler.ListAsync(cancellationToken);
            }
        );
        return command;
    }
}
