using System.CommandLine;
using GitOpsKafka.Cli.Observed;

namespace GitOpsKafka.Cli.Commands;

/// <summary><c>gitopskafka get</c> lists live resources and their state.</summary>
internal sealed class GetCommand(Command command, CliServices services) : ICommandAction
{
    public static readonly CommandHelp Help = new(
        "get",
        "Display resources and their state.",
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

    private readonly Argument<string?> _kind = command
        .AddOptionalArgument(
            "KIND",
            "A comma-separated list of kinds, plural names or short names, such as topics or gkt. KIND/NAME "
                + "selects one resource. Defaults to all kinds."
        )
        .WithCompletions(() => KindNames.All);
    private readonly Argument<string[]> _names = command.AddArgumentList(
        "NAME",
        "The names of the resources. Defaults to all resources."
    );
    private readonly Option<string?> _namespace = command.AddNamespace(
        "The namespace of the resources. Defaults to the namespace of the current context."
    );
    private readonly Option<bool> _allNamespaces = command.AddAllNamespaces();
    private readonly Option<string?> _selector = command.AddText(
        "--selector",
        "A label selector, such as team=payments.",
        "SELECTOR",
        "-l"
    );
    private readonly Option<bool> _watch = command.AddFlag(
        "--watch",
        "After listing the resources, watch for changes.",
        "-w"
    );
    private readonly Option<string> _output = command.AddOutput("table", "wide", "json", "yaml", "name");
    private readonly KubernetesOptions _kubernetes = new(command, services);

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        using var access = _kubernetes.Connect();
        var @namespace = _allNamespaces.Value ? null : _namespace.Value ?? access.Namespace;
        string[] words = _kind.Value is { } first ? [first, .. _names.Value ?? []] : [];
        var request = GetRequest.Parse(words, @namespace, _output.Value);
        if (@namespace is null && !request.Names.IsEmpty)
            throw new CommandException(
                "a resource cannot be retrieved by name across all namespaces; use -n instead of -A"
            );
        var handler = new GetHandler(services, access.Api, request with { Selector = _selector.Value });
        return _watch.Value ? await handler.WatchAsync(cancellationToken) : await handler.ListAsync(cancellationToken);
    }
}
