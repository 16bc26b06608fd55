using GitOpsKafka.Contracts;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Observers.Topics;
using GitOpsKafka.Platform.Kinds.Topics;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Servers;

namespace GitOpsKafka.Controllers.Topics;

/// <summary>Applies the topic effects of a plan to Kafka.</summary>
internal sealed class TopicWriter(IKafkaAdminProvider kafka)
{
    /// <summary>The result of a step in which a broker did not report a write that the controller accepted.</summary>
    public static StepResult.Requeue WaitForReport { get; } =
        new(ExternalReasons.WaitingForKafka, "waiting for Kafka to report the change") { Progress = "written" };

    /// <returns>False if the effect is not a topic effect.</returns>
    public async Task<bool> WriteAsync(ResourceKey cluster, Effect effect, CancellationToken cancellationToken)
    {
        var admin = kafka.For(cluster);
        switch (effect)
        {
            case TopicEffect.CreateTopic create:
                await CreateAsync(admin, create, cancellationToken);
                return true;
            case TopicEffect.AddPartitions add:
                await AddPartitionsAsync(admin, add.Topic, add.To, cancellationToken);
                return true;
            case TopicEffect.AlterTopicConfig alter:
                await admin.AlterTopicConfigAsync(alter.Topic, alter.Changes, cancellationToken);
                return true;
            case TopicEffect.DeleteTopic delete:
                await admin.DeleteTopicAsync(delete.Topic, cancellationToken);
                return true;
            default:
                return false;
        }
    }

    /// <summary>
    /// Creates the topic with as many partitions as fit one request, and adds the rest with a second request. If the
    /// process stops in between, the next plan adds them.
    /// </summary>
    private static async Task CreateAsync(
        IKafkaAdmin admin,
        TopicEffect.CreateTopic create,
        CancellationToken cancellationToken
    )
    {
        var partitions = create.Partitions ?? TopicRequests.ClusterDefault;
        var replicationFactor = create.ReplicationFactor ?? TopicRequests.ClusterDefault;
        var initialPartitions = TopicPreview.InitialPartitionsOf(create);
        await admin.CreateTopicAsync(
            create.Topic,
            initialPartitions,
            replicationFactor,
            create.Config,
            cancellationToken
        );
        if (initialPartitions < partitions)
            await AddPartitionsAsync(admin, create.Topic, partitions, cancellationToken);
    }

    private static async Task AddPartitionsAsync(
        IKafkaAdmin admin,
        string topic,
        int count,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await admin.IncreasePartitionsAsync(topic, count, cancellationToken);
        }
        catch (ServerApiException failure) when (failure.Code == TopicRequests.InvalidPartitionsError)
        {
            // The topic already has this many partitions or more, so the plan came from outdated metadata. This happens
            // when the response to an earlier attempt was lost. The next attempt observes the topic again.
            throw new ServerApiException(isRejection: false, failure.Message, failure) { Code = failure.Code };
        }
    }
}
