using System.CommandLine;
using GitOpsKafka.Adapters.Hosting;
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
        gitopskafka get topics -n streaming

        # Print one topic as YAML
        gitopskafka get topic/orders.v1 -o yaml

        # List the clusters and watch for changes
        gitopskafka get clusters --watch
        """,
        """
        0  Success
        1  A named resource was not found
        2  Invalid usage, or the request to the cluster failed
        """
    );

    public static Command Create(CliServices services)
    {
        var command = new DocumentedCommand("get", "Display resources and their state.", Help);
        var kind = command.AddOptionalArgument(
            "KIND",
            "A comma-separated list of kinds, plural names or short names, such as topics or gkt. KIND/NAME "
                + "selects one resource. Defaults to all kinds."
        );
        kind.CompletionSources.Add(_ => KindNames.All);
        var names = command.AddArgumentList("NAME", "The names of the resources. Defaults to all resources.");
        var namespaceOption = command.AddNamespace(
            "The namespace of the resources. Defaults to the namespace of the current context."
        );
        var allNamespaces = command.AddAllNamespaces();
        var selector = command.AddText("--selector", "A label selector, such as team=payments.", "SELECTOR", "-l");
        var watch = command.AddFlag("--watch", "After listing the resources, watch for changes.", "-w");
        var output = command.AddOutput("table", "wide", "json", "yaml", "name");
        var kubernetes = new KubernetesOptions(command, services);
        command.SetAction(
            async (_, cancellationToken) =>
            {
                using var access = kubernetes.Connect();
                var @namespace = allNamespaces.Value ? null : namespaceOption.Value ?? access.Namespace;
                string[] words = kind.Value is { } first ? [first, .. names.Value ?? []] : [];
                var request = GetRequest.Parse(words, @namespace, output.Value);
                if (@namespace is null && !request.Names.IsEmpty)
                    throw new CommandException(
                        "a resource cannot be retrieved by name across all namespaces; use -n instead of -A"
                    );
                var handler = new GetHandler(services, access.Api, request with { Selector = selector.Value });
                return watch.Value
                    ? await handler.WatchAsync(cancellationToken)
                    : await handler.ListAsync(cancellationToken);
            }
        );
        return command;
    }
}
