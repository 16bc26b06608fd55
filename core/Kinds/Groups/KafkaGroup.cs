using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds.ExternalClusters;

namespace GitOpsKafka.Core.Kinds.Groups;

/// <summary>A consumer group, share group or streams group in a Kafka cluster. Immutable.</summary>
[Description("The configuration of a consumer, share or streams group, and one-time resets of its offsets.")]
public sealed record KafkaGroup : Resource, IServerObject
{
    public const string KindName = "KafkaGroup";

    [Required]
    public KafkaGroupSpec Spec { get; init; } = new();

    public KafkaGroupStatus? Status { get; init; }

    ResourceStatus? IServerObject.Status => Status;

    string IServerObject.Name => GroupId;

    string? IServerObject.AdoptedName =>
        Status is { ConfigKeys: not null } or { OffsetReset: not null } ? GroupId : null;

    bool IServerObject.IsAppliedDespite(string? reason) => GroupStatus.IsEndOfReset(reason);

    /// <summary>The ID in Kafka: <c>spec.groupId</c>, or <c>metadata.name</c> by default.</summary>
    public string GroupId => Spec.GroupId ?? Metadata.Name;

    /// <summary>The key of the group's cluster, which can be of either kind and in another namespace.</summary>
    public ResourceKey ClusterKey => Spec.ClusterRef.KeyFor(this);
}

public sealed record KafkaGroupSpec
{
    [Required, Description("The cluster that the group belongs to. Immutable.")]
    public ClusterRef ClusterRef { get; init; } = new();

    [MinLength(1), MaxLength(249), Description("The group.id of the clients. Defaults to metadata.name. Immutable.")]
    public string? GroupId { get; init; }

    [MaxLength(64)]
    [Description(
        "Group configuration, such as share.auto.offset.reset, which needs Kafka 4.0 or later. "
            + "A key that you remove returns to its default. Other keys are left alone."
    )]
    public IReadOnlyDictionary<string, ConfigValue> Config { get; init; } = new Dictionary<string, ConfigValue>();

    [Description("Moves the group to other offsets once, as soon as it has no members.")]
    public OffsetReset? OffsetReset { get; init; }

    [MaxLength(16), Description("Temporary exceptions from the rules of policies for this group.")]
    public IReadOnlyList<RuleException>? Exceptions { get; init; }
}

public sealed record KafkaGroupStatus : ResourceStatus
{
    [Description("The configuration keys that GitOpsKafka has set.")]
    public IReadOnlyList<string>? ConfigKeys { get; init; }

    [Description(
        "The last reset that has a result. Compare its id with spec.offsetReset.id, because a newer reset may still be waiting."
    )]
    public OffsetResetStatus? OffsetReset { get; init; }
}
