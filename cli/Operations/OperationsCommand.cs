using System.CommandLine;
using System.Net;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Queries.Diagnosis;
using GitOpsKafka.Queries.Operations;

namespace GitOpsKafka.Cli.Operations;

/// <summary><c>gitopskafka operations</c> lists the records of operations.</summary>
internal sealed class OperationsCommand(Command command, CliServices services) : ICommandAction
{
    private const int MaxFinished = 10;

    private static readonly CommandHelp Help = new(
        "operations",
        "List running, waiting and finished operations.",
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

    private readonly Option<string?> _namespace = command.AddNamespace(
        "The namespace of the resources or of their cluster. Defaults to the namespace of the current context."
    );
    private readonly Option<bool> _allNamespaces = command.AddAllNamespaces();
    private readonly Option<string> _output = command.AddOutput("text", "json", "yaml");
    private readonly KubernetesOptions _kubernetes = new(command, services);

    public static Command Create(CliServices services)
    {
        var operations = Help.Bind(command => new OperationsCommand(command, services));
        operations.Add(DecisionCommands.CreateApprove(services));
        operations.Add(DecisionCommands.CreateCancel(services));
        return operations;
    }

    public async Task<int> RunAsync(CancellationToken cancellationToken)
    {
        using var access = _kubernetes.Connect();
        var @namespace = _allNamespaces.Value
            ? null
            : ResourceArguments.CheckNamespace(_namespace.Value) ?? access.Namespace;
        var records = await ReadAsync(access.Api, @namespace, cancellationToken);
        var items = OperationItem.Of(records).Where(item => item.BelongsTo(@namespace)).ToList();
        if (
            items.Count == 0
            && @namespace is not null
            && await new NamespaceCheck(access.Api).IsMissingAsync(@namespace, cancellationToken)
        )
            throw new CommandException($"namespace {@namespace} does not exist; check -n, or use -A");

        if (_output.Value == "text")
            PrintText(items, @namespace);
        else
            services.Console.WriteDocument(_output.Value, new { Operations = items });
        return ExitCode.Success;
    }

    /// <summary>Reads all namespaces if possible, because a record is in the namespace of its cluster.</summary>
    private async Task<List<KafkaOperation>> ReadAsync(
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
            services.Console.Warn(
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
                services.Console.Warn($"{live.Key} is not a valid record; inspect it with kubectl");
        }

        return records;
    }

    private void PrintText(List<OperationItem> items, string? @namespace)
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
