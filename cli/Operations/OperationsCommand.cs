using System.CommandLine;
using System.Net;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Queries.Diagnosis;
using GitOpsKafka.Queries.Operations;

namespace GitOpsKafka.Cli.Operations;

/// <summary><c>gitopskafka operations</c> lists the records of operations.</summary>
internal static class OperationsCommand
{
    private const int MaxFinished = 10;

    private static readonly HelpSections Help = new(
        """
        # List what is running and waiting in all namespaces, and the 10 newest results
        gitopskafka operations -A

        # Print all operations of a namespace, with the details of their results
        gitopskafka operations -n streaming -o json
        """,
        """
        0  The operations were listed
        2  Invalid usage, or the request to the cluster failed
        """
    );

    public static Command Create(CliServices services)
    {
        var command = new DocumentedCommand("operations", "List running, waiting and finished operations.", Help)
        {
            DecisionCommands.CreateApprove(services),
            DecisionCommands.CreateCancel(services),
        };
        var namespaceOption = command.AddNamespace(
            "The namespace of the resources or of their cluster. Defaults to the namespace of the current context."
        );
        var allNamespaces = command.AddAllNamespaces();
        var output = command.AddOutput("text", "json", "yaml");
        var kubernetes = new KubernetesOptions(command, services);
        command.SetAction(
            async (_, cancellationToken) =>
            {
                using var access = kubernetes.Connect();
                var @namespace = allNamespaces.Value
                    ? null
                    : ResourceArguments.CheckNamespace(namespaceOption.Value) ?? access.Namespace;
                var records = await ReadAsync(services.Console, access.Api, @namespace, cancellationToken);
                var items = OperationItem.Of(records).Where(item => item.BelongsTo(@namespace)).ToList();
                if (
                    items.Count == 0
                    && @namespace is not null
                    && await new NamespaceCheck(access.Api).IsMissingAsync(@namespace, cancellationToken)
                )
                    throw new CommandException($"namespace {@namespace} does not exist; check -n, or use -A");

                var format = output.Value;
                if (format == "text")
                    PrintText(services, items, @namespace);
                else
                    services.Console.WriteDocument(format, new { Operations = items });
                return ExitCode.Success;
            }
        );
        return command;
    }

    /// <summary>Reads all namespaces if possible, because a record is in the namespace of its cluster.</summary>
    private static async Task<List<KafkaOperation>> ReadAsync(
        CliConsole console,
        IKubernetesApi api,
        string? @namespace,
        CancellationToken cancellationToken
    )
    {
        ObjectList list;
        try
        {
            list = await api.ListAsync(ResourceType.KafkaOperations, null, null, cancellationToken);
        }
        catch (KubernetesApiException denied) when (@namespace is not null && denied.Status == HttpStatusCode.Forbidden)
        {
            list = await api.ListAsync(ResourceType.KafkaOperations, @namespace, null, cancellationToken);
            console.Warn(
                $"you may not read all namespaces, so operations on clusters outside {@namespace} are not listed; "
                    + "run 'gitopskafka status' for those"
            );
        }

        var records = new List<KafkaOperation>();
        foreach (var live in list.Items)
        {
            if (KafkaOperation.Read(live) is { } operation)
                records.Add(operation);
            else
                console.Warn($"{live.Key} is not a valid record; inspect it with kubectl");
        }

        return records;
    }

    private static void PrintText(CliServices services, List<OperationItem> items, string? @namespace)
    {
        var now = services.Time.GetUtcNow();
        var omitted = Math.Max(0, items.Count(item => item.Finished) - MaxFinished);
        var lines = items.SkipLast(omitted).SelectMany(item => OperationLines.Of(item, now).Prepend(StyledLine.Empty));
        services.Console.Write(lines.Skip(1));
        if (omitted > 0)
            services.Console.Note($"only the {MaxFinished} newest results are shown; -o json lists {omitted} more");
        if (items.Count == 0)
            services.Console.Note(
                @namespace is null ? "no operations found" : $"no operations found in namespace {@namespace}"
            );
    }
}
