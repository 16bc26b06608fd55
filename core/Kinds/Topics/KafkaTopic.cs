using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds.ExternalClusters;

namespace GitOpsKafka.Core.Kinds.Topics;

/// <summary>A topic in a Kafka cluster. Immutable.</summary>
[Description("A topic in a Kafka cluster.")]
public sealed record KafkaTopic : Resource, IServerObject
{
    public const string KindName = "KafkaTopic";

    [Required]
    public KafkaTopicSpec Spec { get; init; } = new();

    public KafkaTopicStatus? Status { get; init; }

    ResourceStatus? IServerObject.Status => Status;

    string IServerObject.Name => TopicName;

    string? IServerObject.AdoptedName =>
        Status?.Partitions is null || Status.OnlyObserved == true || ExternalReasons.IsFromObserveMode(Status)
            ? null
            : TopicName;

    /// <summary>The name in Kafka: <c>spec.topicName</c>, or <c>metadata.name</c> by default.</summary>
    public string TopicName => Spec.TopicName ?? Metadata.Name;

    /// <summary>The key of the topic's cluster, which can be of either kind and in another namespace.</summary>
    public ResourceKey ClusterKey => Spec.ClusterRef.KeyFor(this);
}

public sealed record KafkaTopicSpec
{
    public const int MaxPartitions = 10_000;

    [Required, Description("The cluster that the topic belongs to. Immutable.")]
    public ClusterRef ClusterRef { get; init; } = new();

    [MaxLength(249), Description("Name of the topic in Kafka. Defaults to metadata.name. Immutable.")]
    public string? TopicName { get; init; }

    [Range(1, MaxPartitions)]
    [Description(
        "Number of partitions, from 1 to 10,000. Cannot be decreased. "
            + "If omitted, a new topic gets the cluster's num.partitions, and an existing topic keeps its partitions."
    )]
    public int? Partitions { get; init; }

    [Range(1, 32_767)]
    [Description(
        "Number of replicas of each partition. Cannot exceed the number of brokers. If omitted, a new topic "
            + "gets the cluster's default.replication.factor, and an existing topic keeps its replicas."
    )]
    public int? ReplicationFactor { get; init; }

    [Description("Topic configuration, such as retention.ms. Omitted keys use the broker defaults.")]
    public IReadOnlyDictionary<string, ConfigValue> Config { get; init; } = new Dictionary<string, ConfigValue>();

    [DefaultValue(false), Description("If true, the topic cannot be deleted.")]
    public bool DeletionProtection { get; init; }

    [Description(
        "With Delete, deleting this resource with any tool, such as kubectl, Argo CD or Flux, deletes the topic "
            + "and its records, and its removal from Git needs no approval. With Retain, the topic is always kept. "
            + "If omitted, the topic is deleted only when its removal from Git is approved."
    )]
    public TopicDeletionPolicy? DeletionPolicy { get; init; }

    [MaxLength(16), Description("Temporary exceptions from validation rules for this topic.")]
    public IReadOnlyList<RuleException> Exceptions { get; init; } = [];
}

public sealed record KafkaTopicStatus : ResourceStatus
{
    [Description(DefaultsRecord.FieldDescription)]
    public string? AppliedDefaults { get; init; }

    [Description("Current number of partitions.")]
    public int? Partitions { get; init; }

    [Description("Current number of replicas of each partition.")]
    public int? ReplicationFactor { get; init; }

    [Description("The ID of the topic in Kafka. If Kafka no longer has that topic, the resource reports TopicLost.")]
    public string? TopicId { get; init; }

    [Description("The KafkaRestore that the topic has waited for. If it succeeds, the topic may have a new ID.")]
    public string? AwaitedRestore { get; init; }

    [Description("The spec that Kafka last matched, as JSON. Set only for a topic that is not managed by Git.")]
    public string? ConfirmedSpec { get; init; }

    [Description("True from the mode Observe until the topic is adopted in Manage. Such a topic is never deleted.")]
    public bool? OnlyObserved { get; init; }
}
