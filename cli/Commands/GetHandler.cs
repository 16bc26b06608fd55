using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Queries.Resources;
using GitOpsKafka.Queries.Sources;

namespace GitOpsKafka.Cli.Commands;

/// <summary>Runs the <c>get</c> command.</summary>
internal sealed class GetHandler(CliServices services, IKubernetesApi api, GetRequest request)
{
    private readonly ResourceQuery _query = new(
        api,
        services.Time,
        request.Namespace,
        request.Selector,
        request.Includes
    );

    /// <summary>Keeps the output of the watches of different kinds from interleaving.</summary>
    private readonly Lock _printing = new();

    private CliConsole Console => services.Console;

    public async Task<int> ListAsync(CancellationToken cancellationToken)
    {
        var lists = new List<(ResourceKind Kind, ObjectList List)>();
        foreach (var kind in request.Kinds)
            lists.Add((kind, await _query.ListAsync(kind, cancellationToken)));
        var found = lists.SelectMany(entry => entry.List.Items).ToList();
        if (found.Count > 0 || request.Names.IsEmpty)
            Print(lists);
        if (found.Count == 0 && request.Names.IsEmpty)
        {
            Console.Note(
                request.Namespace is null
                    ? "no resources found"
                    : $"no resources found in namespace {request.Namespace}; use -A to list all namespaces"
            );
        }

        if (request is { IsTable: true, Names.IsEmpty: true } && request.Kinds.Any(IsSource))
            await WarnIfOwnRepositoryIsSuspendedAsync(cancellationToken);
        var missing = request.Names.Where(name => !found.Exists(name.Matches)).ToList();
        foreach (var name in missing)
            Console.NoteError($"{name} not found in namespace {request.Namespace}");

        return missing.Count == 0 ? ExitCode.Success : ExitCode.Findings;
    }

    /// <summary>Prints the existing resources, and then each change until canceled or until a watch fails.</summary>
    public async Task<int> WatchAsync(CancellationToken cancellationToken)
    {
        var watches = request.Kinds.Select(Func<CancellationToken, Task> (kind) => token => WatchAsync(kind, token));
        await Loops.RunAsync(cancellationToken, watches.ToList());
        return ExitCode.Success;
    }

    private static bool IsSource(ResourceKind kind) => ResourceKinds.Get(kind.Name).Category == KindCategory.Source;

    /// <summary>The reconciler's own repository is not a resource, so no table shows its suspension.</summary>
    private async Task WarnIfOwnRepositoryIsSuspendedAsync(CancellationToken cancellationToken)
    {
        var @namespace = request.Namespace ?? ResourceLocator.InstallationNamespace;
        try
        {
            var own = await new ResourceLocator(api).FindOwnRepositoryAsync(@namespace, cancellationToken);
            if (own is not null && Suspension.IsActive(own.Resource))
                Console.Warn($"{own.Key} is suspended; to resume it, run: {Suspension.ResumeCommand(own.Key)}");
        }
        catch (KubernetesApiException denied) when (denied.IsRejection)
        {
            // Listing resources must not require the permission to read ConfigMaps.
        }
    }

    private async Task WatchAsync(ResourceKind kind, CancellationToken cancellationToken)
    {
        while (true)
        {
            var list = await _query.ListAsync(kind, cancellationToken);
            var table = CreateTable(kind);
            lock (_printing)
                PrintInitial(kind, list.Items, table);
            await _query.WatchAsync(kind, list.ResourceVersion, OnChangeAsync, cancellationToken);

            ValueTask OnChangeAsync(WatchEventType type, KubeObject live)
            {
                lock (_printing)
                    PrintChange(kind, live, type, table);
                return ValueTask.CompletedTask;
            }
        }
    }

    private ResourceTable CreateTable(ResourceKind kind) =>
        new(kind, request.Namespace is null, request.Format == "wide", services.Time);

    private void Print(List<(ResourceKind Kind, ObjectList List)> lists)
    {
        if (!request.IsTable && request.Format != "name")
        {
            var items = lists.SelectMany(entry => entry.List.Items).ToImmutableArray();
            Console.WriteDocument(request.Format, ResourceDocument.Of(items, isSingle: request.Names.Length == 1));
            return;
        }

        foreach (var (index, (kind, list)) in lists.Where(entry => !entry.List.Items.IsEmpty).Index())
        {
            if (index > 0 && request.IsTable)
                Console.Write(StyledLine.Empty);
            PrintInitial(kind, list.Items, CreateTable(kind));
        }
    }

    private void PrintInitial(ResourceKind kind, ImmutableArray<KubeObject> items, ResourceTable table)
    {
        if (request.IsTable)
            Console.Write(table.Lines(items));
        else
            foreach (var live in items)
                PrintOne(kind, live);
    }

    private void PrintChange(ResourceKind kind, KubeObject live, WatchEventType type, ResourceTable table)
    {
        if (request.IsTable)
            Console.Write(
                table.Row(live, type == WatchEventType.Deleted ? new StyledText("deleted", Tone.Error) : null)
            );
        else
            PrintOne(kind, live);
    }

    private void PrintOne(ResourceKind kind, KubeObject live) =>
        Console.WriteData(
            request.Format switch
            {
                "name" => $"{kind.Singular}.{kind.Type.Group}/{live.Key.Name}",
                "yaml" => "---\n" + DocumentSerializer.Yaml(ResourceDocument.Of(live)),
                _ => JsonSerializer.Serialize(ResourceDocument.Of(live)),
            }
        );
}
