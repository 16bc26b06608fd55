using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Healing;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Queries;
using GitOpsKafka.Worker.Runner;

namespace GitOpsKafka.Cli.Clusters;

/// <summary>
/// Runs <c>replace</c>. The result follows from the pod and the PVCs of the node, so it does not matter which change
/// performs the request, or who removes the annotation. Each instance is used once.
/// </summary>
internal sealed class ReplaceHandler(CliServices services, IKubernetesApi api, IKafkaAdminProvider kafka)
{
    private static readonly ResourceType[] NodeTypes =
    [
        ResourceType.StatefulSets,
        ResourceType.Pods,
        ResourceType.PersistentVolumeClaims,
    ];

    private readonly ClusterRequester<ReplacementRequest> _requester = new(api, ClusterRequest.Replace);

    /// <summary>What the worker has recorded that it deletes; null until it has.</summary>
    private NodeReplacement? _record;

    /// <param name="live">If the cluster already has the same request, this method only waits for it.</param>
    /// <exception cref="CommandException">The replacement is not possible, was canceled or timed out.</exception>
    public async Task<int> RunAsync(KubeObject live, ReplaceRequest request, CancellationToken cancellationToken)
    {
        var nodes = await ObserveNodesAsync(live, cancellationToken);
        var node = NodeSelection.Find(ReadableClusters.Read(live), nodes, request.Node);
        var isRequested = await _requester.IsPendingAsync(live, $"{node.Id}", cancellationToken);
        if (isRequested)
        {
            services.Console.Note($"the replacement of {node.Name} is already requested");
        }
        else
        {
            CheckCluster(live);
            services.Console.Write(DescribeDeletions(live, node).Select(StyledLine.Plain));
        }

        if (request.IsDryRun)
        {
            var preview = new ReplacementPreview(api, kafka, services.Time);
            services.Console.Write([StyledLine.Plain(await preview.DescribeAsync(live, node, cancellationToken))]);
            return ExitCode.Success;
        }

        if (!isRequested)
        {
            if (!request.IsConfirmed && !await Confirmation.PromptAsync(services, "replace it", cancellationToken))
                return ExitCode.Findings;
            live = await _requester.SetAsync(live, $"{node.Id}", services.Time.GetUtcNow(), cancellationToken);
            services.Console.Note($"requested the replacement of {node.Name}");
        }

        await WaitAsync(live, node, request.Timeout, cancellationToken);
        return ExitCode.Success;
    }

    /// <summary>A request on a suspended cluster would delete the volumes at an unknown later time.</summary>
    private static void CheckCluster(KubeObject live)
    {
        var key = ResourceKinds.ResourceOf(live.Key);
        if (live.IsTerminating)
            throw new CommandException($"{key} is being deleted, so its nodes cannot be replaced");
        if (Suspension.IsActive(live))
            throw new CommandException($"{key} is suspended; resume it first with: {Suspension.ResumeCommand(key)}");
    }

    private static IEnumerable<string> DescribeDeletions(KubeObject live, NodeObjects node)
    {
        yield return $"Replacing node {node.Id} of {ResourceKinds.ResourceOf(live.Key)} deletes:";
        yield return $"  Pod {node.Name}{(node.IsUp ? ", which is running and ready" : "")}";
        foreach (var pvc in node.Pvcs)
            yield return $"  PersistentVolumeClaim {pvc.Key.Name}";
        yield return "The worker waits until the other nodes have all its data. The node then starts empty.";
    }

    private async Task WaitAsync(
        KubeObject live,
        NodeObjects node,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        using var deadline = new CancellationTokenSource(timeout, services.Time);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        var token = stop.Token;
        try
        {
            var watcher = new ClusterWatcher(services, api, updated => IsCompleteAsync(updated, node, token));
            await watcher.WaitAsync(live, token);
        }
        catch (OperationCanceledException)
        {
            var check = $"check it with 'gitopskafka status kafkacluster/{live.Key.Name} -n {live.Key.Namespace}'";
            var state = _record is null
                ? $"the request stays pending; {check}, or cancel it with: {_requester.CancelCommand(live)}"
                : $"the replacement has begun and continues; {check}";
            if (!cancellationToken.IsCancellationRequested)
                throw new CommandException($"timed out after {Durations.Format(timeout)}, but {state}");
            services.Console.Note($"stopped watching, but {state}");
            throw;
        }

        var catchUp = node.IsBroker ? "; the condition PartitionsHealthy shows when its replicas are in sync" : "";
        services.Console.Note($"{node.Name} was replaced and is ready{catchUp}");
    }

    /// <param name="old">The node before the request.</param>
    private async Task<bool> IsCompleteAsync(KubeObject live, NodeObjects old, CancellationToken cancellationToken)
    {
        var requests = await _requester.ListPendingAsync(live, cancellationToken);
        if (requests.Find(request => request.Spec.Target == $"{old.Id}") is { } pending)
        {
            _record = NodeReplacement.RecordedIn(pending);
            return false;
        }

        var node = (await ObserveNodesAsync(live, cancellationToken)).FirstOrDefault(node => node.Id == old.Id)
            ?? throw new CommandException($"{old.Name} was removed from the cluster");
        _record ??= NodeReplacement.Of(old);
        if (!_record.HasBegun(node))
            throw new CommandException($"the replacement of {old.Name} was canceled, and nothing was deleted");
        return node.IsUp;
    }

    private async Task<ImmutableArray<NodeObjects>> ObserveNodesAsync(
        KubeObject live,
        CancellationToken cancellationToken
    )
    {
        var selector = $"{MetadataKeys.Cluster}={live.Key.Name}";
        List<KubeObject> objects = [live];
        foreach (var type in NodeTypes)
            objects.AddRange((await api.ListAsync(type, live.Key.Namespace, selector, cancellationToken)).Items);
        var observed = UncachedObserver.ToObservedState(objects, [live.Key.Type, .. NodeTypes]);
        return NodeObjects.Of(ReadableClusters.Read(live), observed);
    }
}
