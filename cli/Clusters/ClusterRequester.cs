using System.Net;
using System.Text.Json.Nodes;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Controllers.Operations;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Clusters.Requests;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Cli.Clusters;

/// <summary>Sets the annotation of a <see cref="ClusterRequest"/>, and never overwrites another request.</summary>
internal sealed class ClusterRequester(IKubernetesApi api, ClusterRequest request)
{
    /// <summary>The result of the last <see cref="FindPendingAsync"/>.</summary>
    private PendingRequest? _pending;

    /// <summary>An automatic request has no annotation.</summary>
    public string CancelCommand(KubeObject live) =>
        _pending is { Action: not null, Record.Key: var key }
            ? $"gitopskafka operations cancel {key.Name} -n {key.Namespace}"
            : $"kubectl annotate kafkacluster {live.Key.Name} -n {live.Key.Namespace} {request.Annotation}-";

    /// <summary>Returns the request that a change must still perform, or null.</summary>
    public async Task<PendingRequest?> FindPendingAsync(KubeObject live, CancellationToken cancellationToken) =>
        _pending = request.PendingIn(live, await ObserveAsync(api, live, cancellationToken)).FirstOrDefault();

    /// <summary>Returns whether the cluster already has this request.</summary>
    /// <exception cref="CommandException">A different request is pending.</exception>
    public async Task<bool> IsPendingAsync(KubeObject live, string value, CancellationToken cancellationToken)
    {
        var pending = await FindPendingAsync(live, cancellationToken);
        if (pending is null || pending.Value == value)
            return pending is not null;

        throw new CommandException(
            $"another {request.Name} ({pending.Value}) is already requested; wait for it to finish, or cancel it with: {CancelCommand(live)}"
        );
    }

    /// <summary>Lists the records of a cluster. There are none if the user may not list them.</summary>
    public static async Task<ObservedState> ObserveAsync(
        IKubernetesApi api,
        KubeObject live,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var records = await OperationStore.ListAsync(api, live, cancellationToken);
            return UncachedObserver.ToObservedState(records.Values, [ResourceType.KafkaOperations]);
        }
        catch (KubernetesApiException denied) when (denied.Status == HttpStatusCode.Forbidden)
        {
            return ObservedState.Unknown;
        }
    }

    /// <returns>The live KafkaCluster with the request.</returns>
    /// <exception cref="CommandException">A different request is pending, or the cluster was deleted.</exception>
    public async Task<KubeObject> SetAsync(KubeObject live, string value, CancellationToken cancellationToken)
    {
        while (!await IsPendingAsync(live, value, cancellationToken))
        {
            // Another user can make a request while this one reads the prompt.
            var metadata = new JsonObject
            {
                ["resourceVersion"] = live.ResourceVersion,
                ["annotations"] = new JsonObject { [request.Annotation] = value },
            };
            try
            {
                var patch = live.ToApplyPatch("metadata", metadata);
                return await api.ApplyAsync(patch, ApplyOptions.CliPatch, cancellationToken);
            }
            catch (KubernetesApiException failure) when (failure.IsConflict)
            {
                var latest = await api.GetAsync(live.Key, cancellationToken);
                if (latest is null || latest.Uid != live.Uid)
                    throw new CommandException($"{live.Key} was deleted");
                if (latest.ResourceVersion == live.ResourceVersion)
                    throw;
                live = latest;
            }
        }

        return live;
    }
}
