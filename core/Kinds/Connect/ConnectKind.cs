using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Connect.Rendering;
using GitOpsKafka.Core.Kinds.Connect.Rules;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Planning.FollowUps;
using GitOpsKafka.Core.Rendering;

namespace GitOpsKafka.Core.Kinds.Connect;

/// <summary>The definition of <see cref="KafkaConnect"/>, a group of Kafka Connect workers.</summary>
public sealed class ConnectKind : StatelessKindDefinition<KafkaConnect>, IHeldKind
{
    private ConnectKind()
        : base("kafkaconnects") { }

    public static ConnectKind Instance { get; } = new();

    public override ImmutableArray<string> ShortNames { get; } = ["gkco"];

    public override ImmutableArray<PrinterColumn> Columns { get; } =
    [new("Cluster", "string", ".spec.clusterRef.name"), .. PrinterColumn.ForStatelessPods, .. PrinterColumn.Common];

    public override ReferenceField? Parent { get; } =
        ReferenceField.Of<KafkaConnect>("clusterRef", KafkaCluster.KindName, connect => connect.Spec.ClusterRef);

    public override ImmutableArray<ReferenceField> OtherReferences { get; } =
    [
        ReferenceField.Of<KafkaConnect>("userRef", KafkaUser.KindName, connect => connect.Spec.UserRef),
        ReferenceField.Of<KafkaConnect>("schemaRegistryRef", SchemaRegistry.KindName, connect =>
            connect.Spec.SchemaRegistryRef
        ),
    ];

    public override DeletionPolicy Deletion => base.Deletion with { DeletesGeneratedSecrets = true };

    public override ImmutableArray<ResourceType> GeneratedTypes => ConnectRenderer.Types;

    public override ImmutableArray<string> StatusRecords { get; } = [PodLogLevels.PendingField];

    public bool StaysReadyWhileHeld => true;

    internal override IEnumerable<Rule> Rules =>
        [
            .. WorkerHeapRules.All,
            .. ConnectGroupRules.All,
            .. StorageTopicRules.All,
            .. ConnectAccessRules.All,
            .. RestApiRules.All,
            .. WorkerSettingRules.All,
            .. ConnectPluginRules.All,
            .. ConnectVersionRules.All,
            .. WorkerLoggingRules.All,
        ];

    public override ConcurrencyClass ConcurrencyOf(ImmutableArray<FieldDelta> deltas) => ConcurrencyClass.Rollout;

    /// <summary>
    /// Holds the start of the workers, which would create their internal topics and need their registry. Running
    /// workers are not held.
    /// </summary>
    public Hold? FindHold(Resource resource, Holds holds)
    {
        var connect = (KafkaConnect)resource;
        if (!holds.WouldStart(ConnectRenderer.StatefulSetKeyOf(connect.Key), connect.Spec.Replicas))
            return null;
        if (FindHoldOnTopics(connect, holds) is { } hold)
            return hold;
        return
            connect.Spec.SchemaRegistryRef is { } reference
            && ResourceKey.TryOf(SchemaRegistry.KindName, connect.Metadata.Namespace, reference.Name) is { } registry
            ? holds.OnResource(holds.Find(registry))
            : null;
    }

    /// <summary>Returns a hold on one of the internal topics of the workers, or null if there is none.</summary>
    internal Hold? FindHoldOnTopics(KafkaConnect connect, Holds holds)
    {
        if (ParentOf(connect) is not { } cluster)
            return null;
        return StorageTopic
            .Of(connect.Spec, connect.GroupId)
            .Select(topic => holds.OnTopic(cluster, topic.Name))
            .FirstOrDefault(hold => hold is not null);
    }

    /// <summary>The Secret of a removed mirror stays as long as the workers mount it.</summary>
    internal override IEnumerable<FollowUp> ListFollowUps(FollowUpContext context)
    {
        var previous = context.Live is { } live ? LiveRelatedResources.Read(live) as KafkaConnect : null;
        var unmounted = (previous?.Spec.Secrets ?? [])
            .Select(secret => secret.Name)
            .Except(((KafkaConnect)context.Resource).Spec.Secrets.Select(secret => secret.Name), StringComparer.Ordinal)
            .Where(name => context.IsApplied && name.EndsWith("-mirror", StringComparison.Ordinal))
            .Select(name => new ObjectKey(ResourceType.Secrets, context.Resource.Key.Namespace, name));
        return [context.Create(FollowUpAction.Delete, "delete the credentials of removed mirrors", unmounted)];
    }

    private protected override Change? Plan(
        ResourceDifference difference,
        KafkaConnect resource,
        ObservedState observed
    ) => ConnectPlanning.Plan(difference, resource, observed);

    protected override IEnumerable<Hazard> RateSpec(KafkaConnect previous, KafkaConnect resource) =>
        ConnectRisks.Between(previous.Spec, resource.Spec);

    protected override StatelessPods PodsOf(KafkaConnect resource) => resource.Spec;

    protected override JvmOptions? JvmOf(KafkaConnect resource) => resource.Spec.Jvm;

    protected override KafkaConnect WithPodCount(KafkaConnect resource, int replicas) =>
        resource with
        {
            Spec = resource.Spec with { Replicas = replicas },
        };
}
