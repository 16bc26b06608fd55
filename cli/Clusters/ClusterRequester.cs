using System.Net;
using System.Text.Json.Nodes;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Controllers.Operations;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Clusters.Requests;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Operations;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Cli.Clusters;

/// <summary>Sets the annotation of a <see cref="ClusterRequest"/>, and never overwrites another request.</summary>
/// <param name="noun">The name of the operation in messages.</param>
internal sealed class ClusterRequester(IKubernetesApi api, ClusterRequest request, string noun)
{
    public string CancelCommand(KubeObject live) =>
        $"kubectl annotate kafkacluster {live.Key.Name} -n {live.Key.Namespace} {request.Annotation}-";

    /// <summary>Returns whether the cluster already has this request.</summary>
    /// <exception cref="CommandException">A different request is pending.</exception>
    public bool IsPending(KubeObject live, string value)
    {
        var pending = request.ValueIn(live);
        if (pending is not null && pending != value)
            throw new CommandException(
                $"another {noun} ({pending}) is already requested; "
                    + $"wait for it to finish, or cancel it with: {CancelCommand(live)}"
            );
        return pending is not null;
    }

    /// <summary>Returns the records of this request, oldest first. There are none if the user may not list them.</summary>
    public async Task<List<KafkaOperation>> ListRecordsAsync(KubeObject live, CancellationToken cancellationToken)
    {
        try
        {
            var records = await OperationStore.ListAsync(api, live, cancellationToken);
            var observed = UncachedObserver.ToObservedState(records.Values, [ResourceType.KafkaOperations]);
            return [.. request.RecordsOf(live, observed)];
        }
        catch (KubernetesApiException denied) when (denied.Status == HttpStatusCode.Forbidden)
        {
            return [];
        }
    }

    /// <returns>The live KafkaCluster with the request.</returns>
    /// <exception cref="CommandException">A different request is pending, or the cluster was deleted.</exception>
    public async Task<KubeObject> SetAsync(KubeObject live, string value, CancellationToken cancellationToken)
    {
        while (!IsPending(live, value))
        {
            // The worker can make its own request while the user reads the prompt.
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
