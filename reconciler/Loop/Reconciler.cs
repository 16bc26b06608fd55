using System.Collections.Immutable;
using GitOpsKafka.Adapters.Bus;
using GitOpsKafka.Platform.Events;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Kinds.Connectors;
using GitOpsKafka.Platform.Kinds.Schemas;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Reconciler.Loop;

/// <summary>
/// Runs reconciliation passes. A pass compares a revision with the observed state and publishes the required changes.
/// It is level-triggered: each event is only a request, and anything that still differs later is requested again. Not
/// thread-safe; passes run one at a time.
/// </summary>
internal sealed class Reconciler(
    IEventPublisher publisher,
    PlanPolicy policy,
    TimeProvider time,
    RequestLog requests,
    ILogger<Reconciler> logger
)
{
    private readonly PlanCache _plans = new(policy);
    private (long Sequence, bool IsUsable) _lastPublished;

    /// <summary>
    /// The dependencies in which the last pass requested a change that Kubernetes does not show: Kafka clusters for
    /// topics, users and configuration, registries for subjects, and KafkaConnects for connectors.
    /// </summary>
    public ImmutableArray<ResourceKey> ChangedDependencies { get; private set; } = [];

    /// <returns>The plan; null if the revision is rejected.</returns>
    public async Task<Plan?> PassAsync(Revision revision, ObservedState observed, CancellationToken cancellationToken)
    {
        if (!revision.IsValid)
        {
            await PublishAsync(revision, [], cancellationToken);
            return null;
        }

        var started = time.GetTimestamp();
        var plan = _plans.GetPlan(revision, observed);
        requests.Update(plan);
        var due = plan.Changes.Where(requests.IsDue).ToList();
        var endedBlocks = plan.ResolvedBlocks.Where(requests.IsDue).ToList();
        await PublishAsync(
            revision,
            endedBlocks.Select(ReconcilerEvents.Of).Concat(due.SelectMany(change => ReconcilerEvents.Of(change, plan))),
            cancellationToken
        );
        requests.RecordPublished(plan, due, endedBlocks);
        _plans.RecordRequested(due);
        ChangedDependencies =
        [
            .. due.Where(change => change.Blocked is null).Select(DependencyOf).OfType<ResourceKey>().Distinct(),
        ];
        foreach (var block in endedBlocks)
            logger.ChangeUnblocked(block.Key, block.Reason.Code);
        foreach (var change in due)
            logger.ChangeRequested(
                change.Operation,
                change.Key,
                CauseData.Of(change).Origin,
                change.Blocked?.Code ?? "requested"
            );
        logger.PassEnded(plan.Changes.Length, due.Count, time.GetElapsedTime(started).TotalMilliseconds);
        return plan;
    }

    /// <summary>
    /// Returns the Kafka cluster, registry or KafkaConnect that a change modifies; null if it modifies only Kubernetes.
    /// </summary>
    private static ResourceKey? DependencyOf(Change change) =>
        change.Key.Kind switch
        {
            KafkaTopic.KindName => ResourceJson.Read<KafkaTopic>(change.Manifest).ClusterKey,
            KafkaUser.KindName => ResourceJson.Read<KafkaUser>(change.Manifest).ClusterKey,
            Schema.KindName => ResourceJson.Read<Schema>(change.Manifest).RegistryKey,
            KafkaConnector.KindName => ResourceJson.Read<KafkaConnector>(change.Manifest).ConnectKey,
            _ => change.Effects.Any(effect => effect is ClusterEffect.Reconfigure or SchemaEffect.SetCompatibility)
                ? change.Key
                : null,
        };

    /// <summary>
    /// Publishes the events of a pass. A new revision is reported once, before its changes but in the same batch,
    /// because each batch waits for a disk write.
    /// </summary>
    private async Task PublishAsync(
        Revision revision,
        IEnumerable<PlatformEvent> events,
        CancellationToken cancellationToken
    )
    {
        // A revision that is active again because its successor was rejected has already been reported. The same commit
        // can get a different result when the allowed signers change.
        var isNew =
            revision.Commit.Sequence > _lastPublished.Sequence
            || (revision.Commit.Sequence == _lastPublished.Sequence && revision.IsValid != _lastPublished.IsUsable);
        PlatformEvent[] batch = [.. isNew ? [ReconcilerEvents.Of(revision)] : Array.Empty<PlatformEvent>(), .. events];
        if (batch.Length > 0)
            await PublishAsync(batch, cancellationToken);
        if (!isNew)
            return;
        _lastPublished = (revision.Commit.Sequence, revision.IsValid);
        if (revision.IsValid)
            logger.RevisionObserved(revision.Commit.ShortSha, revision.Commit.Branch, revision.Resources.Count);
        else
            logger.RevisionRejected(
                revision.Commit.ShortSha,
                revision.Commit.Branch,
                revision.Errors.Length,
                revision.Errors[0].ToString()
            );
    }

    /// <summary>
    /// Publishes a batch without the events that are too large. An event contains user-controlled content, and one
    /// oversized event must not block all other changes.
    /// </summary>
    private async Task PublishAsync(PlatformEvent[] batch, CancellationToken cancellationToken)
    {
        try
        {
            await publisher.PublishAsync(batch, cancellationToken);
        }
        catch (EventTooLargeException tooLarge)
        {
            foreach (var dropped in tooLarge.Events)
                logger.EventDropped(dropped.EventType, dropped.About);
            await publisher.PublishAsync(
                [.. batch.Except<PlatformEvent>(tooLarge.Events, ReferenceEqualityComparer.Instance)],
                cancellationToken
            );
        }
    }
}
