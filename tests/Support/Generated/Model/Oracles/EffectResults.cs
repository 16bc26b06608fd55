using GitOpsKafka.Core.Balancing.Moves;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Quotas;
using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Kinds.Groups;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Tests.Support.Generated.Model.Comparison;
using GitOpsKafka.Tests.Support.Generated.Platform;

namespace GitOpsKafka.Tests.Support.Generated.Model.Oracles;

/// <summary>States what each effect of a plan must leave behind in the servers.</summary>
internal static class EffectResults
{
    /// <summary>Describes how the servers contradict an effect after a step; null if it took place.</summary>
    public static string? FindMissing(StepRecord step, ResourceKey key, Effect effect)
    {
        var resources = step.Active.Contains(key) ? step.Active : ResourceSet.Of(step.Before);
        var server = resources.ServerOf(effect is ClusterEffect or SetClientQuota ? key : resources.ParentOf(key));
        return effect switch
        {
            Effect.ApplyObject apply => FindUnwritten(step, ObjectName.Of(apply.Desired.Key)),
            Effect.ReplaceObject replace => FindUnwritten(step, ObjectName.Of(replace.Desired.Key)),
            Effect.DeleteObject delete => step.After.Get(ObjectName.Of(delete.Key)).TextAt("metadata", "uid")
            == delete.Uid
                ? "the object still exists"
                : null,
            ClusterEffect cluster => FindMissing(step, key, server, cluster),
            SetClientQuota quota => FindOtherLimit(
                step.After.Get(ServerObjects.NameOf(server!["kafka/".Length..], quota.Entity)),
                quota
            ),
            TopicEffect topic => FindMissing(name => step.After.Get($"{server}/topic/{name}"), topic),
            UserEffect user => FindMissing(name => step.After.Get($"{server}/principal/{name}"), user),
            GroupEffect.ConfigureGroup configure => FindOtherValue(
                step.After.Get($"{server}/group/{configure.Group}"),
                configure.Changes
            ),
            GroupEffect.ResetGroupOffsets reset => FindMissing(step, $"{server}/group/{reset.Group}", reset.Reset),
            ConnectorEffect connector => FindMissing(name => step.After.Get($"{server}/connector/{name}"), connector),
            SchemaEffect schema => FindMissing(step, resources.ServerOf(key) ?? server, schema),
            Effect.LeaveInKafka
            or ExternalEffect.KeepTopic
            or ExternalEffect.KeepUser
            or ExternalEffect.KeepSubject
            or ExternalEffect.KeepConnector => FindRemoved(step, resources.ObjectsOf(key)),
            _ => null,
        };
    }

    /// <summary>Returns the setting or the ACL that a plan must list for a difference; null for any other.</summary>
    public static string? WordsFor(SnapshotDifference difference)
    {
        var sort = ObjectName.Parse(difference.Name).Sort;
        if (
            sort is "topic" or "broker" or "group" or "connector"
            && difference.Path.StartsWith("config.", StringComparison.Ordinal)
        )
            return difference.Path["config.".Length..];
        return difference.Path.StartsWith("acls[", StringComparison.Ordinal)
            ? difference.Left ?? difference.Right
            : null;
    }

    /// <summary>Returns whether an effect changes the setting or the ACL of <see cref="WordsFor"/>.</summary>
    public static bool Lists(Effect effect, string words) =>
        effect switch
        {
            TopicEffect.AlterTopicConfig alter => alter.Changes.ContainsKey(words),
            ClusterEffect.Reconfigure reconfigure => reconfigure.Changes.Any(change => change.Name == words),
            GroupEffect.ConfigureGroup configure => configure.Changes.ContainsKey(words),
            ConnectorEffect.ConfigureConnector configure => configure.Changed.Contains(words),
            UserEffect.AlterAcls alter => alter.Added.Concat(alter.Removed).Any(acl => acl.ToString() == words),
            UserEffect.RevokeAccess revoke => revoke.Acls.Any(acl => acl.ToString() == words),
            _ => effect is UserEffect.RetireCredential or TopicEffect.CreateTopic or ConnectorEffect.CreateConnector,
        };

    public static bool IsKafkaNode(JsonElement pod) => pod.Field("metadata", "labels", "gitopskafka.io/role").Exists();

    /// <summary>Returns whether a Kubernetes object exists before and after a step, with different UIDs.</summary>
    public static bool WasReplaced(StepRecord step, string name) =>
        step.Before.Get(name).TextAt("metadata", "uid") is { } before
        && step.After.Get(name).TextAt("metadata", "uid") is { } after
        && before != after;

    private static string? FindOtherLimit(JsonElement entity, SetClientQuota quota)
    {
        (string Name, double? Value)[] limits =
        [
            ("producer_byte_rate", quota.Limits.ProducerByteRate),
            ("consumer_byte_rate", quota.Limits.ConsumerByteRate),
            ("request_percentage", quota.Limits.RequestPercentage),
            ("controller_mutation_rate", quota.Limits.ControllerMutationRate),
            ("connection_creation_rate", quota.Limits.ConnectionCreationRate),
        ];
        return limits
            .Select(limit => Compare(limit.Name, limit.Value, entity.TextAt("quotas", limit.Name)))
            .FirstOrDefault(found => found is not null);
    }

    private static string? FindUnwritten(StepRecord step, string name) =>
        step.Writes.Any(write => write.Target == name && write.HadEffect && write.Verb != "status")
            ? null
            : "no write changed the object";

    private static string? FindRemoved(StepRecord step, string[] names) =>
        names
            .Where(name => step.Before.Get(name).Exists() && !step.After.Get(name).Exists())
            // The same commit may delete the server.
            .Where(name => step.After.Under($"{ObjectName.Parse(name).System}/{ObjectName.Parse(name).Scope}/").Any())
            .Select(name => $"{name} is gone")
            .FirstOrDefault();

    private static string? FindMissing(StepRecord step, ResourceKey key, string? server, ClusterEffect effect)
    {
        var voters = step.After.Get($"{server}/cluster").Items("voters").ConvertAll(voter => voter.ToString());
        return effect switch
        {
            ClusterEffect.RestartNodes restart => restart
                .Pods.Where(pod => !WasReplaced(step, $"kubernetes/Pod/{key.Namespace}/{pod}"))
                .Select(pod => $"{pod} did not restart")
                .FirstOrDefault(),
            ClusterEffect.ResizeNodes resize => resize
                .Pods.Select(pod => FindUnwritten(step, ObjectName.Of(pod.Pod.Key)))
                .FirstOrDefault(found => found is not null),
            ClusterEffect.ScaleNodes { Role: "brokers" } scale => Compare(
                "the number of brokers",
                scale.To,
                step.After.Get($"{server}/cluster").Items("brokers").Count
            ),
            ClusterEffect.ChangeVoters change
                when change.ToAdd.Any(id => !voters.Contains($"{id}"))
                    || change.ToRemove.Except(change.ToAdd).Any(id => voters.Contains($"{id}")) =>
                $"the voters are {string.Join(", ", voters)}",
            ClusterEffect.Reconfigure reconfigure => reconfigure
                .Changes.Select(change =>
                    Compare(
                        change.Name,
                        change.After,
                        step.After.Get($"{server}/broker/{change.Broker?.ToString() ?? "default"}")
                            .TextAt("config", change.Name)
                    )
                )
                .FirstOrDefault(found => found is not null),
            ClusterEffect.ExpandVolumes expand => expand
                .Pvcs.Select(volume =>
                    Compare(
                        volume.Pvc.Name,
                        volume.Desired,
                        step.After.Get(ObjectName.Of(volume.Pvc)).TextAt("spec", "resources", "requests", "storage")
                    )
                )
                .FirstOrDefault(found => found is not null),
            // The plan announces a second stage, which can move the same replicas again.
            ClusterEffect.MovePartitions { Scaling: { RebalancesAfterDrain: true } scaling } => step
                .After.Under($"{server}/topic/")
                .SelectMany(topic => topic.Value.Items("replicas"))
                .Any(replicas => replicas.Items().Exists(broker => scaling.Leaving.Contains(broker.GetInt32())))
                ? "a removed broker still has replicas"
                : null,
            ClusterEffect.MovePartitions { Plan: { } plan, IsEstimate: false } moves
                when moves.AssumedRacks.All(broker =>
                    step.After.Get($"{server}/cluster").TextAt("racks", $"{broker.Key}") == broker.Value
                ) => FindUnmoved(name => step.After.Get($"{server}/topic/{name}"), plan),
            _ => null,
        };
    }

    private static string? FindMissing(Func<string, JsonElement> topic, TopicEffect effect) =>
        effect switch
        {
            TopicEffect.CreateTopic create when !topic(create.Topic).Exists() => "the topic does not exist",
            TopicEffect.CreateTopic { Partitions: { } count } create
                when topic(create.Topic).Number("partitions") != count => "it has another number of partitions",
            TopicEffect.CreateTopic create => FindOtherValue(topic(create.Topic), create.Config!),
            TopicEffect.AlterTopicConfig alter => FindOtherValue(topic(alter.Topic), alter.Changes),
            TopicEffect.AddPartitions add => Compare("partitions", add.To, topic(add.Topic).TextAt("partitions")),
            TopicEffect.ChangeReplication change => Compare(
                "replicationFactor",
                change.To,
                topic(change.Topic).TextAt("replicationFactor")
            ) ?? (change.Plan is null ? null : FindUnmoved(topic, change.Plan)),
            TopicEffect.DeleteTopic delete when topic(delete.Topic).Exists() => "the topic still exists",
            _ => null,
        };

    private static string? FindMissing(Func<string, JsonElement> principal, UserEffect effect)
    {
        return effect switch
        {
            UserEffect.AlterAcls alter => alter
                .Added.Where(acl => !HasAcl(alter.User, acl.ToString()))
                .Select(acl => $"{acl} is absent")
                .Concat(alter.Removed.Where(acl => HasAcl(alter.User, acl.ToString())).Select(acl => $"{acl} remains"))
                .FirstOrDefault(),
            UserEffect.RevokeAccess revoke when revoke.Acls.Any(acl => HasAcl(revoke.User, acl.ToString())) =>
                "an ACL remains",
            UserEffect.TakePassword take when principal(take.User).Items("mechanisms").Count > 0 =>
                "the password remains",
            UserEffect.SetQuotas set => Compare(
                "producer_byte_rate",
                set.Limits.ProducerByteRate,
                principal(set.User).TextAt("quotas", "producer_byte_rate")
            )
                ?? Compare(
                    "consumer_byte_rate",
                    set.Limits.ConsumerByteRate,
                    principal(set.User).TextAt("quotas", "consumer_byte_rate")
                ),
            _ => null,
        };

        bool HasAcl(string user, string acl) => principal(user).Items("acls").Exists(live => live.ValueEquals(acl));
    }

    /// <summary>A snapshot lacks the ends of partitions, so only explicit offsets are compared.</summary>
    private static string? FindMissing(StepRecord step, string name, OffsetReset reset)
    {
        if (!step.Writes.Any(write => write.Target == name && WriteMatching.OperationOf(write) == "set-group-offsets"))
            return "no offsets were written";

        var differences =
            from topic in reset.Topics
            from offset in topic.Offsets ?? new Dictionary<string, long>()
            let partition = $"{topic.Name}-{offset.Key}"
            select Compare(partition, offset.Value, step.After.Get(name).TextAt("offsets", partition));
        return differences.FirstOrDefault(found => found is not null);
    }

    private static string? FindMissing(Func<string, JsonElement> connector, ConnectorEffect effect) =>
        effect switch
        {
            ConnectorEffect.CreateConnector create when !connector(create.Connector).Exists() =>
                "the connector does not exist",
            ConnectorEffect.ConfigureConnector configure => FindOtherValue(
                connector(configure.Connector),
                // The reference to a mirror's Secret names a revision, which a plan cannot know.
                configure.Config.Where(setting => !setting.Value.Contains(":revision-", StringComparison.Ordinal))!
            ),
            ConnectorEffect.SetConnectorState set => Compare(
                "the state",
                set.State.ToString().ToUpperInvariant(),
                connector(set.Connector).TextAt("state")?.ToUpperInvariant()
            ),
            ConnectorEffect.DeleteConnector delete when connector(delete.Connector).Exists() =>
                "the connector still exists",
            _ => null,
        };

    private static string? FindMissing(StepRecord step, string? server, SchemaEffect effect) =>
        effect switch
        {
            SchemaEffect.RegisterSchema register
                when !step.After.Get($"{server}/subject/{register.Subject}").Exists() => "the subject does not exist",
            SchemaEffect.SetCompatibility { Level: { } level } set => Compare(
                "the level",
                level.ToString().ToUpperInvariant(),
                step.After.Get(set.Subject is null ? $"{server}/config" : $"{server}/subject/{set.Subject}")
                    .TextAt("compatibility")
                    ?.Replace("_", "", StringComparison.Ordinal)
                    .ToUpperInvariant()
            ),
            SchemaEffect.DeleteSubject delete
                when step.After.Get($"{server}/subject/{delete.Subject}").Exists()
                    && !WasReferenced(step, delete.Subject) => "the subject still exists",
            _ => null,
        };

    /// <summary>A registry keeps a subject that soft-deleted schemas reference, as the plan warns.</summary>
    private static bool WasReferenced(StepRecord step, string subject) =>
        step.History.Any(earlier =>
            earlier.Active.Keys.Any(key =>
                earlier.Active[key].Items("spec", "references").Exists(other => other.TextAt("subject") == subject)
            )
        );

    private static string? FindUnmoved(Func<string, JsonElement> topic, MovePlan plan) =>
        plan
            .Moves.Select(move =>
                Compare(
                    $"the placement of {move.Topic}-{move.Partition}",
                    string.Join(',', move.To.Order()),
                    string.Join(
                        ',',
                        topic(move.Topic)
                            .Items("replicas")
                            .ElementAtOrDefault(move.Partition)
                            .Items()
                            .Select(broker => broker.GetInt32())
                            .Order()
                    )
                )
            )
            .FirstOrDefault(found => found is not null);

    private static string? FindOtherValue(JsonElement live, IEnumerable<KeyValuePair<string, string?>> config) =>
        config
            .Select(setting => Compare(setting.Key, setting.Value, live.TextAt("config", setting.Key)))
            .FirstOrDefault(found => found is not null);

    private static string? Compare(string what, object? planned, object? actual) =>
        planned?.ToString() == actual?.ToString() ? null : $"{what} is {actual ?? "absent"}";
}
