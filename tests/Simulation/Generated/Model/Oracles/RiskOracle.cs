using System.Text.Json;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Tests.Simulation.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Simulation.Generated.Model.Oracles;

/// <summary>
/// Checks that the plan named the risk of everything that was lost, and that nothing is ever deleted that Git declares
/// both before and after a step. It derives the losses from the servers, and uses none of the product's ratings.
/// </summary>
internal static class RiskOracle
{
    /// <summary>Kafka's default for <c>retention.ms</c>, which is seven days.</summary>
    private const long DefaultRetentionMs = 604_800_000;

    public static IEnumerable<Failure> Check(StepRecord step) => CheckRisks(step).Concat(CheckDeclaredObjects(step));

    private static IEnumerable<Failure> CheckRisks(StepRecord step)
    {
        if (step.Preview is not { } preview || step.IsRejected)
            yield break;
        var named = PlannedWork
            .Possible(preview)
            .SelectMany(change => change.Effects)
            .SelectMany(effect => effect.Hazards)
            .Select(hazard => hazard.Risk)
            .ToHashSet();
        foreach (var (name, before) in step.Before.Objects)
        {
            foreach (var loss in FindLosses(step, name, before, step.After.Get(name)))
            {
                var isNamed = preview.Risk != "safe" && named.Any(risk => risk >= loss.Risk);
                // The plan of an earlier commit named the risks of the work that it left outstanding.
                if (
                    !isNamed
                    && !WriteMatching.OwnersOf(step, name).Overlaps(preview.Plan.Outstanding.Select(work => work.Key))
                )
                    yield return new Failure(
                        $"risk: {loss.What} without the risk {loss.Risk}",
                        $"{name} {loss.Detail}; the plan said {preview.Risk}"
                    );
            }
        }
    }

    private static IEnumerable<Loss> FindLosses(StepRecord step, string name, JsonElement before, JsonElement after) =>
        ObjectName.Parse(name).Sort switch
        {
            "topic"
                when step.Writes.Any(write =>
                    write.Target == name && BackgroundWrites.Explain(step, write) is not null
                ) => [],
            "topic" => FindTopicLosses(step, name, before, after),
            "principal" => FindAccessLosses(before, after),
            "group" when before.Entries("offsets").Keys.Except(after.Entries("offsets").Keys).Any() =>
            [
                new Loss(RiskClass.SkippedRecords, "a group lost a position"),
            ],
            "connector" or "subject" when !after.Exists() =>
            [
                new Loss(RiskClass.Availability, "a connector or subject was deleted"),
            ],
            "PersistentVolumeClaim" when !after.Exists() || EffectResults.WasReplaced(step, name) =>
            [
                new Loss(RiskClass.DataLoss, "a volume was deleted"),
            ],
            "Secret" when IsPasswordReplaced(before, after) =>
            [
                new Loss(RiskClass.AccessLoss, "a password was replaced"),
            ],
            "Pod" when EffectResults.IsKafkaNode(before) && EffectResults.WasReplaced(step, name) =>
            [
                new Loss(RiskClass.Restart, "a node restarted"),
            ],
            _ => [],
        };

    /// <summary>A graceful rotation keeps the previous password valid.</summary>
    private static bool IsPasswordReplaced(JsonElement before, JsonElement after) =>
        before.Items("metadata", "ownerReferences").Exists(owner => owner.Text("kind") == "KafkaUser")
        && before.Text("data", "password") is { } old
        && after.Text("data", "password") is { } current
        && old != current
        && !after.Field("metadata", "annotations", "gitopskafka.io/previous-user-name").Exists();

    private static IEnumerable<Loss> FindTopicLosses(
        StepRecord step,
        string name,
        JsonElement before,
        JsonElement after
    )
    {
        if (after.Text("id") != before.Text("id"))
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
    }

    private static IEnumerable<Failure> CheckDeclaredObjects(StepRecord step)
    {
        foreach (var name in step.Active.Keys.SelectMany(step.Active.ObjectsOf).Distinct())
        {
            var owners = step.Active.Declaring(name).ToList();
            var earlierOwners = step.PreviousActive.Declaring(name).ToList();
            var (before, after) = (step.Before.Get(name), step.After.Get(name));
            if (
                earlierOwners.Count == 0
                || !before.Exists()
                || owners.Exists(owner => WasDestroyedByIncident(step, owner))
            )
                continue;
            var sort = ObjectName.Parse(name).Sort;
            var writes = step.Writes.Where(write => write.Target == name && write.HadEffect).ToList();
            if (sort != "principal")
            {
                if (
                    writes.Exists(write => write.Verb == "delete")
                    || !after.Exists()
                    || after.Text("id") != before.Text("id")
                )
                    yield return new Failure($"risk: a declared {sort} was deleted", name);
                continue;
            }

            // A removal whose result is not in the snapshot was undone, so the principal lacked access in between.
            var keepsAcls = !AclsOf(before).Except(AclsOf(after)).Any();
            var keepsPassword = after.Items("mechanisms").Count > 0;
            var undone = writes.Find(write =>
                WriteMatching.OperationOf(write) is var operation
                && ((operation == "remove-acls" && keepsAcls) || (operation == "remove-password" && keepsPassword))
            );
            if (undone is not null)
                yield return new Failure("risk: a declared principal briefly lost access", $"{undone}");
            var declaredAcls = step.Active[owners[0]].Items("spec", "acls");
            if (declaredAcls.Count > 0 && AclsOf(before).Count > 0 && AclsOf(after).Count == 0 && owners.Count == 1)
                yield return new Failure("risk: a declared principal lost all its ACLs", name);
        }
    }

    /// <summary>
    /// Returns whether an administrator deleted the resource itself, or the server that it belongs to.
    /// </summary>
    private static bool WasDestroyedByIncident(StepRecord step, ResourceKey owner)
    {
        var affected = step
            .Active.ReferencesOf(owner)
            .Where(key => !key.Kind.StartsWith("External", StringComparison.Ordinal))
            .Append(owner)
            .ToList();
        return step.Incidents.Any(incident =>
            incident switch
            {
                Incident.ResourceDeleted deleted => affected.Contains(deleted.Resource),
                Incident.NamespaceDeleted deleted => affected.Exists(key => key.Namespace == deleted.Namespace),
                _ => false,
            }
        );
    }

    private static List<string> AclsOf(JsonElement principal) =>
        principal.Items("acls").ConvertAll(acl => acl.ToString());

    /// <param name="Risk">The least severe risk that accounts for the loss.</param>
    private sealed record Loss(RiskClass Risk, string What, string Detail = "");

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
            var policy = own.Text("cleanup.policy") ?? defaults.Text("log.cleanup.policy") ?? "delete";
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
