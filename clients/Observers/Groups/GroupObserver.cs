using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Groups;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Clients.Observers.Groups;

/// <summary>Observes the configuration of the declared groups of Kafka clusters, and previews offset resets.</summary>
internal class GroupObserver(IKafkaAdminProvider kafka) : KindObserver<GroupConfigsView>
{
    public override ResourceType Type => GroupKind.Instance.Type;

    public override ResourceType ServerType => ResourceKinds.Clusters;

    /// <summary>Reads the overrides of a group. One without managed keys sends no request that Kafka 3 lacks.</summary>
    public static async Task<ImmutableSortedDictionary<string, string>> ReadConfigAsync(
        IKafkaAdmin admin,
        KafkaGroup group,
        KubeObject? live,
        CancellationToken cancellationToken
    )
    {
        if (!GroupPlanning.ManagedKeysOf(group, live).IsEmpty)
            return await admin.DescribeGroupConfigAsync(group.GroupId, cancellationToken);

        await admin.DescribeClusterAsync(cancellationToken);
        return ImmutableSortedDictionary<string, string>.Empty;
    }

    /// <summary>Most clusters have no KafkaGroup, and need no request.</summary>
    public override IEnumerable<ResourceKey> FindServers(ObservedState live) =>
        base.FindServers(live).Intersect(FindParents(live));

    public override async Task<GroupConfigsView> ObserveAsync(ResourceKey server, CancellationToken cancellationToken)
    {
        await kafka.For(server).DescribeClusterAsync(cancellationToken);
        return new GroupConfigsView([]);
    }

    public override async Task<GroupConfigsView> PreviewAsync(
        ResourceKey server,
        ObservedState live,
        CancellationToken cancellationToken
    )
    {
        var configs = (await ObserveAsync(server, cancellationToken)).Groups;
        foreach (
            var resource in live.OfType(Type)
                .Values.Where(found => ResourceKinds.ParentOf(found) == server)
                .OrderBy(found => found.Key)
        )
        {
            if (
                Declarations.ReadServerObject(resource) is not KafkaGroup group
                || GroupPlanning.ManagedKeysOf(group, resource).IsEmpty
            )
                continue;

            try
            {
                configs = configs.SetItem(
                    group.GroupId,
                    await kafka.For(server).DescribeGroupConfigAsync(group.GroupId, cancellationToken)
                );
            }
            catch (ServerApiException rejection) when (rejection.IsRejection)
            {
                // The group stays unknown, and must not hide the others. Its own change reports the rejection.
            }
        }
        return new GroupConfigsView(configs);
    }

    public override async Task<ChangePreview?> PreviewChangeAsync(
        ResourceKey server,
        Change change,
        PreviewContext context,
        CancellationToken cancellationToken
    )
    {
        if (change.Desired is null || !change.Effects.OfType<GroupEffect>().Any())
            return null;

        try
        {
            var admin = kafka.For(server);
            foreach (var configure in change.Effects.OfType<GroupEffect.ConfigureGroup>())
                await admin.ValidateGroupConfigAsync(configure.Group, configure.Changes, cancellationToken);

            return change.Effects.OfType<GroupEffect.ResetGroupOffsets>().FirstOrDefault() is { } effect
                ? await PreviewResetAsync(admin, effect, context.Now, cancellationToken)
                : ChangePreview.Accepted;
        }
        catch (ServerApiException rejection) when (rejection.IsRejection)
        {
            return ResetTargets.IsMissingPartition(rejection) && CreatesPartitions(context.Plan, server, change)
                ? ChangePreview.NotChecked("this plan creates some of the partitions of the reset")
                : ChangePreview.Rejected(rejection.Message);
        }
    }

    private static bool CreatesPartitions(Plan plan, ResourceKey server, Change change)
    {
        var topics = ((KafkaGroup)change.Desired!.Value).Spec.OffsetReset!.Topics.Select(topic => topic.Name);
        return plan
            .Changes.Where(other => (other.Desired?.Value as KafkaTopic)?.ClusterKey == server)
            .SelectMany(other => other.Effects)
            .Any(effect =>
                effect switch
                {
                    TopicEffect.CreateTopic create => topics.Contains(create.Topic),
                    TopicEffect.AddPartitions add => topics.Contains(add.Topic),
                    _ => false,
                }
            );
    }

    private static async Task<ChangePreview> PreviewResetAsync(
        IKafkaAdmin admin,
        GroupEffect.ResetGroupOffsets effect,
        DateTimeOffset now,
        CancellationToken cancellationToken
    )
    {
        var (group, reset) = effect;
        if (reset.HasExpired(now))
            return ChangePreview.Rejected($"the last day of reset {reset.Id} was {reset.Until}");

        var position = await admin.DescribeGroupPositionAsync(group, reset.ShareGroup, cancellationToken);
        var targets = await ResetTargets.ResolveAsync(admin, reset, position, cancellationToken);
        var state = position.HasMembers ? "; the reset waits until its members have left" : "";
        var unknown = position.Offsets.Count == 0 ? "; the group has no offsets yet, so check its ID" : "";
        return ChangePreview.Accepted with { Remark = $"{targets.Describe()}{state}{unknown}" };
    }
}

/// <summary>Observes the groups of external clusters.</summary>
internal sealed class ExternalGroupObserver(IKafkaAdminProvider kafka) : GroupObserver(kafka)
{
    public override ResourceType ServerType => ResourceKinds.ExternalClusters;
}
