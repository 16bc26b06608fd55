using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Worker.Deletions;

namespace GitOpsKafka.Worker.Topics;

/// <summary>Deletes a KafkaTopic, and first its topic in Kafka unless that must stay. Thread-safe.</summary>
internal sealed class TopicDeleter(
    PolicyReader policies,
    ITopicDeletionGuard checkpoints,
    DependentDeleter deleter,
    IKafkaAdminProvider kafka
)
{
    public async Task<StepResult> DeleteAsync(DeleteRun run, CancellationToken cancellationToken)
    {
        if (
            !KeptObjects.IsKept(run.Change)
            && await policies.DeleteOnlyResourceAsync<KafkaTopic>(run, EffectsOf, cancellationToken) is { } kept
        )
            return kept;
        try
        {
            return await checkpoints.AwaitForTopicAsync(run, cancellationToken)
                ?? await deleter.DeleteFromParentAsync(run, DeleteFromKafkaAsync, cancellationToken);
        }
        catch (ServerApiException rejection)
            when (rejection.IsRejection && ServerPolicy.ForKindOf(ResourceKinds.ParentOf(run.Live)).BacksOffRejections)
        {
            var stalled = new Health.Stalled(ExternalReasons.Of(rejection), rejection.Message);
            await run.Controller!.ReportAsync(run, stalled, cancellationToken);
            throw;
        }

        async Task<bool> DeleteFromKafkaAsync(ResourceKey cluster, Effect effect)
        {
            var admin = kafka.For(cluster);
            // The write fetches Git first, which is of no use until the outage has ended.
            if (run.ServerFailure is not null)
                await admin.DescribeClusterAsync(cancellationToken);
            if (effect is not TopicEffect.DeleteTopic { Topic: var name })
                return false;
            if (await RecreatedTopics.IsRecreatedAsync(admin, run.Live, name, cancellationToken))
            {
                run.RecordOnce(
                    new Effect.LeaveInKafka($"topic {name} was created after the deletion delay had started")
                );
                return false;
            }

            await admin.DeleteTopicAsync(name, cancellationToken);
            return true;
        }

        static (Effect, Effect) EffectsOf(KafkaTopic topic) =>
            (new TopicEffect.DeleteTopic(topic.TopicName), new ExternalEffect.KeepTopic(topic.TopicName));
    }
}
