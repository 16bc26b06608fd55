using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Support.Generated.Model.Oracles;

/// <summary>Finds what an object has lost in a step. It uses none of the product's ratings.</summary>
internal static class Losses
{
    /// <summary>Kafka's default for <c>retention.ms</c>, which is seven days.</summary>
    private const long DefaultRetentionMs = 604_800_000;

    public static IEnumerable<Loss> Of(StepRecord step, string name) =>
        FindLosses(step, name, step.Before.Get(name), step.After.Get(name));

    private static IEnumerable<Loss> FindLosses(StepRecord step, string name, JsonElement before, JsonElement after) =>
        ObjectName.Parse(name).Sort switch
        {
            "topic" when WriteMatching.IsCanaryTopic(name) => [],
            "topic" => FindTopicLosses(step, name, before, after),
            "principal" => FindAccessLosses(before, after),
            "group" when before.Entries("offsets").Keys.Except(after.Entries("offsets").Keys).Any() =>
            [
                new Loss(RiskClass.SkippedRecords, "a group lost a position"),
            ],
            "group" when WasMovedAhead(step, name) => [new Loss(RiskClass.SkippedRecords, "a group was moved ahead")],
            "connector" when before.TextAt("state") == "Running" && after.TextAt("state") is "Paused" or "Stopped" =>
            [
                new Loss(RiskClass.Availability, "a connector was halted"),
            ],
            "connector" or "subject" when !after.Exists() =>
            [
                new Loss(RiskClass.Availability, "a connector or subject was deleted"),
            ],
            "PersistentVolumeClaim" when !after.Exists() || EffectResults.WasReplaced(step, name) =>
            [
                new Loss(RiskClass.DataLoss, "a volume was deleted"),
            ],
            "Secret" when IsPasswordReplaced(before, after) && IsCurrentSecret(step, name) =>
            [
                new Loss(RiskClass.AccessLoss, "a password was replaced"),
            ],
            "Pod" when EffectResults.WasReplaced(step, name) && !IsOfBackup(step, name) =>
            [
                new Loss(RiskClass.Restart, "a node restarted"),
            ],
            _ => [],
        };

    private static bool WasMovedAhead(StepRecord step, string group) =>
        step.Writes.Any(write => write.HadEffect && write.Target == group)
        && step.Before.Get(group)
            .Entries("offsets")
            .Keys.Any(partition =>
                step.After.Get(group).Number("offsets", partition) > step.Before.Get(group).Number("offsets", partition)
            );

    private static bool IsOfBackup(StepRecord step, string pod) =>
        WriteMatching.OwnersOf(step, pod).Any(owner => owner.Kind is "KafkaBackup" or "KafkaRestore");

    private static bool IsCurrentSecret(StepRecord step, string secret) =>
        WriteMatching
            .OwnersInKubernetes(step.Before, secret)
            .Any(user =>
                step.Before.Get(ObjectName.Of(user)).TextAt("status", "secret") == ObjectName.Parse(secret).Name
            );

    /// <summary>A graceful rotation keeps the previous password valid.</summary>
    private static bool IsPasswordReplaced(JsonElement before, JsonElement after) =>
        before.Items("metadata", "ownerReferences").Exists(owner => owner.TextAt("kind") == "KafkaUser")
        && before.TextAt("data", "password") is { } old
        && after.TextAt("data", "password") is { } current
        && old != current
        && !after.Field("metadata", "annotations", "gitopskafka.io/previous-user-name").Exists();

    private static IEnumerable<Loss> FindTopicLosses(
        StepRecord step,
        string name,
        JsonElement before,
        JsonElement after
    )
    {
        if (after.TextAt("id") != before.TextAt("id"))
        {
            yield return new Loss(RiskClass.DataLoss, "a topic was deleted");
            yield break;
        }

        if (after.Number("records") < before.Number("records"))
            yield return new Loss(RiskClass.DataLoss, "records were deleted");
        if (after.Number("partitions") > before.Number("partitions"))
            yield return new Loss(RiskClass.SkippedRecords, "partitions were added");
        if (after.Number("replicationFactor") < before.Number("replicationFactor"))
            yield return new Loss(RiskClass.Availability, "the replication factor was lowered");

        // Kafka deletes records only later, so the settings are checked instead of their result.
        var (old, current) = (Retention.Of(step.Before, name), Retention.Of(step.After, name));
        if (current.Milliseconds < old.Milliseconds || current.Bytes < old.Bytes)
            yield return new Loss(RiskClass.DataLoss, "the retention was lowered", $"{old} → {current}");
        if (current.IsCompacted && !old.IsCompacted)
            yield return new Loss(RiskClass.DataLoss, "compaction was enabled");
    }

    private static IEnumerable<Loss> FindAccessLosses(JsonElement before, JsonElement after)
    {
        var (old, current) = (AclsOf(before), AclsOf(after));
        foreach (var acl in old.Except(current).Where(acl => acl.StartsWith("allow", StringComparison.Ordinal)))
        {
            if (!current.Exists(other => AclText.Covers(other, acl)))
                yield return new Loss(RiskClass.AccessLoss, "a permission was removed", acl);
        }

        foreach (var acl in current.Except(old).Where(acl => acl.StartsWith("deny", StringComparison.Ordinal)))
        {
            if (!old.Exists(other => AclText.Covers(other, acl)))
                yield return new Loss(RiskClass.AccessLoss, "a denial was added", acl);
        }

        if (after.Items("mechanisms").Count < before.Items("mechanisms").Count)
            yield return new Loss(RiskClass.AccessLoss, "a password was removed");
        foreach (var quota in after.Entries("quotas").Keys)
        {
            if (before.Exists() && LimitOf(after, quota) < LimitOf(before, quota))
                yield return new Loss(RiskClass.Availability, "a quota was lowered", quota);
        }
    }

    private static double LimitOf(JsonElement principal, string quota) =>
        principal.Field("quotas", quota) is var limit && limit.Exists() ? limit.GetDouble() : double.MaxValue;

    public static List<string> AclsOf(JsonElement principal) =>
        principal.Items("acls").ConvertAll(acl => acl.ToString());

    /// <param name="Risk">The risk that a plan must name for the loss.</param>
    public sealed record Loss(RiskClass Risk, string What, string Detail = "");

    /// <summary>How much a topic keeps, from its own settings and the defaults of its cluster.</summary>
    private sealed record Retention(long Milliseconds, long Bytes, bool IsCompacted)
    {
        public static Retention Of(PlatformSnapshot snapshot, string topic)
        {
            var own = snapshot.Get(topic).Field("config");
            var server = ObjectName.Parse(topic).Scope;
            var cluster = snapshot.Get($"kubernetes/KafkaCluster/{string.Join('/', server.Split('.', 2))}");
            var defaults = cluster.Exists()
                ? cluster.Field("spec", "config")
                : snapshot.Get($"kafka/{server}/broker/default").Field("config");
            var defaultMs = defaults.Number("log.retention.ms")
                ?? (defaults.Number("log.retention.minutes") * 60_000)
                ?? (defaults.Number("log.retention.hours") * 3_600_000)
                ?? DefaultRetentionMs;
            var policy = own.TextAt("cleanup.policy") ?? defaults.TextAt("log.cleanup.policy") ?? "delete";
            var deletes = policy.Contains("delete", StringComparison.Ordinal);
            return new Retention(
                Limit(own.Number("retention.ms") ?? defaultMs),
                Limit(own.Number("retention.bytes") ?? defaults.Number("log.retention.bytes") ?? -1),
                policy.Contains("compact", StringComparison.Ordinal)
            );

            long Limit(long value) => deletes && value >= 0 ? value : long.MaxValue;
        }
    }
}
