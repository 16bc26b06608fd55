using System.Net;
using GitOpsKafka.Core.Kinds.Clusters.Requests;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Operations;
using GitOpsKafka.Worker.Runner;

namespace GitOpsKafka.Cli.Clusters;

/// <summary>
/// Sets the annotation of a <see cref="ClusterRequest"/> and follows its record. It never overwrites another request.
/// </summary>
internal sealed class ClusterRequester<TParameters>(IKubernetesApi api, ClusterRequest<TParameters> type)
    where TParameters : class
{
    /// <summary>The record of the request that was set, or that <see cref="IsPendingAsync"/> has found.</summary>
    private KafkaOperation? _followed;

    /// <summary>An automatic request has no annotation.</summary>
    public string CancelCommand(KubeObject live) =>
        _followed is { Spec.Request: "", Key: var key }
            ? $"gitopskafka operations cancel {key.Name} -n {key.Namespace}"
            : $"kubectl annotate kafkacluster {live.Key.Name} -n {live.Key.Namespace} {type.Annotation}-";

    /// <summary>Returns the records that a worker must still create or advance, in the order of their runs.</summary>
    public async Task<List<KafkaOperation>> ListPendingAsync(KubeObject live, CancellationToken cancellationToken)
    {
        var observed = await ObserveAsync(live, cancellationToken);
        return [.. type.PendingIn(live, observed), .. type.UnstoredIn(live, observed)];
    }

    /// <summary>Returns whether the cluster already has a request for this target.</summary>
    /// <exception cref="CommandException">A different request is pending.</exception>
    public async Task<bool> IsPendingAsync(KubeObject live, string target, CancellationToken cancellationToken)
    {
        var pending = await ListPendingAsync(live, cancellationToken);
        _followed = pending.Find(record => record.Spec.Target == target) ?? pending.FirstOrDefault();
        if (_followed is null || _followed.Spec.Target == target)
            return _followed is not null;

        throw new CommandException(
            $"another {type.Name} ({_followed.Spec.Target}) is already requested; wait for it to finish, or cancel it with: {CancelCommand(live)}"
        );
    }

    /// <summary>Returns the result of the request that was set or found, or null while it has none.</summary>
    /// <exception cref="CommandException">The annotation is gone, and no record has the result.</exception>
    public async Task<OperationResult?> FindResultAsync(KubeObject live, CancellationToken cancellationToken)
    {
        var (observed, followed) = (await ObserveAsync(live, cancellationToken), _followed!);
        if (type.RecordsOf(live, observed).FirstOrDefault(one => one.Key == followed.Key) is { } record)
            return record.IsFinished
                ? new OperationResult(record.Status.Phase, record.Status.Message)
                : RecordPlanning.Review(record, live, observed)?.Result;
        // A worker has yet to create the record.
        return live.Annotation(type.Annotation) == followed.Spec.Request
            ? null
            : throw new CommandException(
                $"the {type.Name} annotation was removed: the {type.Name} was canceled, or you may not read the "
                    + "KafkaOperation with its result"
            );
    }

    /// <summary>
    /// Requests the operation with a value that has never run, unless a request for the target is pending.
    /// </summary>
    /// <returns>The live KafkaCluster with the request.</returns>
    /// <exception cref="CommandException">A different request is pending, or the cluster was deleted.</exception>
    public async Task<KubeObject> SetAsync(
        KubeObject live,
        string target,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        while (!await IsPendingAsync(live, target, cancellationToken))
        {
            // Only one write can follow a version, and the time distinguishes the versions of a restored cluster.
            var value = string.Create(
                CultureInfo.InvariantCulture,
                $"{target}:{now:yyyyMMdd-HHmmss}-{live.ResourceVersion}"
            );
            // Another user can make a request while this one reads the prompt.
            var patch = Preconditions.Require(live.ToAnnotationPatch(type.Annotation, value), live);
            _followed = type.UnstoredIn(patch, ObservedState.Unknown).Single();

            try
            {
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

    /// <summary>Reads the records of a cluster. There are none if the user may not read them.</summary>
    private async Task<ObservedState> ObserveAsync(KubeObject live, CancellationToken cancellationToken)
    {
        try
        {
            var records = await OperationStore.ListAsync(api, live, cancellationToken);
            var observed = UncachedObserver.ToObservedState(records.Values, [ResourceType.KafkaOperations]);
            return await OperationStore.AddEarlierAsync(
                api,
                type.FindRequests(live, observed),
                observed,
                cancellationToken
            );
        }
        catch (KubernetesApiException denied) when (denied.Status == HttpStatusCode.Forbidden)
        {
            return ObservedState.Unknown;
        }
    }
}
