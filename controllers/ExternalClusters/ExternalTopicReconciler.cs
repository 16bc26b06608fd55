using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Controllers.Topics;
using GitOpsKafka.Platform.Kinds.ExternalClusters;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Status;

namespace GitOpsKafka.Controllers.ExternalClusters;

/// <summary>The steps of <see cref="TopicController"/> for a topic of an external cluster. Thread-safe.</summary>
internal sealed class ExternalTopicReconciler(
    ExternalClusterReader clusters,
    IKafkaAdminProvider kafka,
    TopicWriter topics,
    ObjectWriter objects,
    StatusWriter status,
    TimeProvider time
)
{
    /// <summary>How long the brokers may take to report a write that they have accepted.</summary>
    private static readonly TimeSpan PropagationTimeout = TimeSpan.FromSeconds(20);

    /// <summary>Queries Kafka first, so that a failure names its own cause instead of the cluster's status.</summary>
    public async Task<ObservedState> ObserveAsync(ChangeRun run, CancellationToken cancellationToken)
    {
        var topic = (KafkaTopic)run.Desired.Value;
        var views = await kafka.For(topic.ClusterKey).DescribeTopicsAsync([topic.TopicName], cancellationToken);
        var observed = await clusters.ObserveAsync(run, topic.ClusterKey, cancellationToken);
        return observed.WithView(topic.ClusterKey, new TopicListing(views));
    }

    public async Task<StepResult> ReconcileAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var topic = (KafkaTopic)run.Desired.Value;
        var view = observed.ViewsOf<TopicListing>()[topic.ClusterKey].Topics.GetValueOrDefault(topic.TopicName);
        var change = run.Plan(observed);
        var effects = change?.Effects.OfType<TopicEffect>().ToList() ?? [];
        if ((change?.Blocked ?? FindIgnoredWrites(run, effects)) is { } blocked)
        {
            // A partition count in the status marks the topic as adopted.
            var isAdopted = run.Resource.Live?.At("status", "partitions") is not null;
            var stalled = new Health.Stalled(blocked.Code, blocked.Explanation);
            await WriteStatusAsync(run, isAdopted ? view : null, stalled, cancellationToken);
            return new StepResult.Failed(blocked);
        }

        if (effects.Count > 0)
            return await WriteAsync(run, topic, effects, cancellationToken);

        var mode = observed.FindExternalCluster(topic.ClusterKey)!.Spec.Mode;
        await WriteStatusAsync(run, view, HealthOf(topic, view, mode), cancellationToken);
        return run.Complete(observed);
    }

    /// <summary>Deletes a KafkaTopic, and also its topic if the cluster allows that.</summary>
    /// <param name="deleteBoth">Deletes the topic and then the resource.</param>
    public async Task<StepResult> DeleteAsync(
        DeleteRun run,
        Func<Task<StepResult>> deleteBoth,
        CancellationToken cancellationToken
    )
    {
        // The request is what the audit log and the preview have shown, so it must announce the deletion too.
        var topic = ResourceJson.Read<KafkaTopic>(run.Live.Json);
        var isRequested = run.Request.Effects.Any(effect =>
            effect.Describes(new TopicEffect.DeleteTopic(topic.TopicName))
        );
        var cluster = await clusters.FindAsync(topic.ClusterKey, cancellationToken);
        if (!isRequested || cluster?.MayDeleteTopic(topic) != true)
        {
            run.RecordOnce(new ExternalEffect.KeepTopic(topic.TopicName));
            await objects.DeleteResourceAsync(run, cancellationToken);
            return run.Complete();
        }

        try
        {
            return await deleteBoth();
        }
        catch (KafkaAdminException rejection) when (rejection.IsRejection)
        {
            var stalled = new Health.Stalled(ExternalReasons.Of(rejection), rejection.Message);
            await WriteStatusAsync(run, view: null, stalled, cancellationToken);
            throw;
        }
    }

    /// <summary>Writes once, and then waits until Kafka reports the result.</summary>
    private async Task<StepResult> WriteAsync(
        ChangeRun run,
        KafkaTopic topic,
        List<TopicEffect> effects,
        CancellationToken cancellationToken
    )
    {
        if (run.WrittenAt is not null)
        {
            // A topic that was failing stays so, because its backoff counts from the first failure.
            var isFailing = run.Resource.Live?.IsCondition("Ready", "False") == true;
            return isFailing ? TopicWriter.WaitForReport with { Progress = "" } : TopicWriter.WaitForReport;
        }

        foreach (var effect in effects)
        {
            await topics.WriteAsync(topic.ClusterKey, effect, cancellationToken);
            run.RecordOnce(effect);
        }

        run.WrittenAt = time.GetTimestamp();
        return new StepResult.Replan();
    }

    /// <summary>Some services accept a setting and discard it, which would otherwise be corrected forever.</summary>
    private BlockReason? FindIgnoredWrites(ChangeRun run, List<TopicEffect> remaining) =>
        remaining.Count > 0 && run.WrittenAt is { } writtenAt && time.GetElapsedTime(writtenAt) >= PropagationTimeout
            ? new BlockReason(
                ExternalReasons.IgnoredByKafka,
                "Kafka accepted this change but does not report it: "
                    + $"{string.Join("; ", remaining.Select(effect => effect.Describe()))}; "
                    + "remove it from the manifest, or stop the tool that reverts it"
            )
            : null;

    private static Health HealthOf(KafkaTopic topic, TopicView? view, ManagementMode mode)
    {
        if (mode == ManagementMode.Manage)
            return new Health.Ready("TopicReady", $"topic {topic.TopicName} is up to date");
        return view is null
            ? new Health.Stalled(
                ExternalReasons.TopicNotFound,
                $"topic {topic.TopicName} does not exist, and the mode of {topic.ClusterKey} is Observe"
            )
            : new Health.Ready(
                ExternalReasons.Observed,
                $"topic {topic.TopicName} is only observed; the Blocked condition reports any difference"
            );
    }

    private Task WriteStatusAsync(Run run, TopicView? view, Health health, CancellationToken cancellationToken) =>
        status.WriteAsync(run.Resource, live => TopicStatus.Of(live, view, health, status.Now), cancellationToken);
}
