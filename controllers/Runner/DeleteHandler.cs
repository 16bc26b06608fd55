using System.Net;
using GitOpsKafka.Controllers.Clusters.Teardowns;
using GitOpsKafka.Controllers.Schemas;
using GitOpsKafka.Controllers.Topics;
using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Kinds.Schemas;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.Runner;

/// <summary>
/// Deletes a resource that was removed from Git. It deletes the topic in Kafka or the subject in its registry first and
/// the Kubernetes object last, so that a missing object means that the deletion is complete. Other loops tear down
/// clusters and remove users and connectors; this class waits for them.
/// </summary>
internal sealed class DeleteHandler(
    IKubernetesApi kubernetes,
    UncachedObserver observer,
    TopicWriter topics,
    SubjectWriter subjects,
    TeardownWaiter teardowns,
    StatusWriter status,
    ProgressDeadlineFactory deadlines
)
{
    /// <param name="supersededToken">
    /// Canceled when a newer change of the same resource is queued. That change may restore the resource, which must
    /// then keep its data.
    /// </param>
    public async Task<Outcome> DeleteAsync(
        PlatformEvent.ChangeRequested request,
        CancellationToken supersededToken,
        CancellationToken stoppingToken
    )
    {
        var key = ResourceKinds.ObjectOf(request.Resource);
        var deadline = deadlines.Start(deadlines.DependencyTimeout);
        using var wait = deadlines.StartDependencyWait(Dependencies.Of(KubeObject.Of(key.Type, request.Manifest)));
        var isReported = false;
        while (true)
        {
            deadline.BeginObservation();
            wait.BeginObservation();
            var observed = await observer.ObserveResourceAsync(key, stoppingToken);
            // The change id derives from the UID, so an object that was recreated under the same name is not deleted.
            if (
                Planner.PlanDelete(request.Resource, request.Cause.Commit, observed) is not { } change
                || change.Id != request.ChangeId
            )
                return new Outcome.Unchanged();
            if (change.Blocked is { } blocked)
                return new Outcome.Failed(blocked.Code, blocked.Explanation, IsRetried: false);
            if (supersededToken.IsCancellationRequested)
                return new Outcome.Superseded(0);
            try
            {
                return await DeleteAsync(request, change, observed.Find(key)!, wait, stoppingToken);
            }
            catch (KafkaAdminException exception) when (!exception.IsRejection)
            {
                var health = new Health.Retrying($"{exception.Server}Unreachable", exception.Message);
                if (!isReported)
                    await ReportAsync(key, health, stoppingToken);
                isReported = true;
                if (await wait.WaitAsync(exception, dependency: null, stoppingToken))
                    continue;
                await ReportAsync(key, health with { IsRetryPending = true }, stoppingToken);
                return new Outcome.Failed(health.Reason, health.Message, IsRetried: true);
            }
            catch (KubernetesApiException rejection) when (rejection.Status == HttpStatusCode.UnprocessableEntity)
            {
                // Topics of the same commit are deleted concurrently with their cluster. The webhook denies the
                // deletion of the cluster until it has observed theirs (GEN-08).
                if (!await deadline.WaitAsync("", stoppingToken))
                    return new Outcome.Failed(rejection.Reason, rejection.Message, IsRetried: true);
            }
        }
    }

    /// <summary>Reports a failing delete in the status. Only topics and schemas are deleted on a server here.</summary>
    private Task ReportAsync(ObjectKey key, Health health, CancellationToken cancellationToken) =>
        key.Type.Kind == Schema.KindName
            ? status.WriteAsync(key, live => SubjectStatus.Of(live, health, status.Now), cancellationToken)
            : status.WriteAsync(key, live => TopicStatus.Of(live, null, health, status.Now), cancellationToken);

    private async Task<Outcome> DeleteAsync(
        PlatformEvent.ChangeRequested request,
        Change change,
        KubeObject live,
        DependencyWait wait,
        CancellationToken stoppingToken
    )
    {
        var completedSteps = new List<string>();
        foreach (var effect in change.Effects)
        {
            if (effect is Effect.DeleteObject delete)
                await kubernetes.DeleteAsync(delete.Key, delete.Uid, stoppingToken);
            else if (!await DeleteFromParentAsync(ResourceKinds.ParentOf(live)!, effect, wait, stoppingToken))
                continue;
            completedSteps.Add(effect.Describe());
        }

        if (
            change.Key.Kind == KafkaCluster.KindName
            && await teardowns.WaitUntilDeletedAsync(request, live.Uid, stoppingToken) is { } failed
        )
            return failed;
        if (
            change.Key.Kind is KafkaUser.KindName or KafkaConnector.KindName
            && !await WaitUntilDeletedAsync(live, wait, stoppingToken)
        )
            return new Outcome.Failed(
                "KafkaUnreachable",
                $"{change.Key} is being deleted; the resource remains until it has been removed from Kafka",
                IsRetried: true
            );
        return new Outcome.Applied([.. completedSteps], IsResumed: live.IsTerminating);
    }

    /// <returns>False if the object still exists when the timeout expires.</returns>
    private async Task<bool> WaitUntilDeletedAsync(
        KubeObject terminating,
        DependencyWait wait,
        CancellationToken cancellationToken
    )
    {
        var pending = new NotReadyException("Deleting", $"{terminating.Key} is being deleted");
        while (true)
        {
            wait.BeginObservation();
            if (
                await kubernetes.GetAsync(terminating.Key, cancellationToken) is not { } live
                || live.Uid != terminating.Uid
            )
            {
                wait.RecordSuccess();
                return true;
            }

            if (!await wait.WaitAsync(pending, dependency: null, cancellationToken))
                return false;
        }
    }

    /// <summary>
    /// Deletes a topic from its cluster or a subject from its registry. If the parent does not exist, there is nothing
    /// to delete, because nothing is created before its parent exists. If the parent is being torn down, it may not
    /// respond, and its contents are deleted with it.
    /// </summary>
    /// <returns>False if nothing was deleted, because the subject does not exist or must be kept.</returns>
    private async Task<bool> DeleteFromParentAsync(
        ResourceKey parent,
        Effect effect,
        DependencyWait wait,
        CancellationToken cancellationToken
    )
    {
        try
        {
            if (!await observer.ExistsAsync(parent, cancellationToken))
                return true;
            return await wait.CallAsync(() =>
                effect is SchemaEffect.DeleteSubject
                    ? subjects.WriteAsync(parent, null, effect, cancellationToken)
                    : topics.WriteAsync(parent, effect, cancellationToken)
            );
        }
        catch (KafkaAdminException exception) when (!exception.IsRejection)
        {
            if (!await observer.IsBeingDeletedAsync(parent, cancellationToken))
                throw;
            return true;
        }
    }
}
