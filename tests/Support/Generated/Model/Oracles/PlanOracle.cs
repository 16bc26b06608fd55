using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Security;
using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Support.Generated.Model.Oracles;

/// <summary>
/// Checks that what happens after a push is what <c>plan</c> said, in both directions: each planned effect takes place,
/// and each write and restart was planned. <see cref="RiskOracle"/> checks the risks.
/// </summary>
internal static class PlanOracle
{
    public static IEnumerable<Failure> Check(StepRecord step)
    {
        if (step.Preview is not { } preview)
            return [];
        if (step.IsRejected)
            return preview.Rejections.IsEmpty ? [new Failure("plan: a rejection was not predicted", "")] : [];
        return
        [
            .. CheckPredictedRejections(step, preview),
            .. CheckPlannedEffects(step, preview),
            .. CheckWrites(step, preview),
            .. CheckValues(step, preview),
            .. CheckRestarts(step, preview),
        ];
    }

    private static IEnumerable<Failure> CheckPredictedRejections(StepRecord step, PlanPreview preview)
    {
        if (!preview.Rejections.IsEmpty && step.Problems.IsEmpty)
            yield return new Failure("plan: a predicted rejection did not happen", preview.Rejections[0]);
    }

    /// <summary>A change that fails or waits is incomplete, and the oracle for the state of rest checks it.</summary>
    private static IEnumerable<Failure> CheckPlannedEffects(StepRecord step, PlanPreview preview) =>
        from change in PlannedWork.Allowed(preview)
        where !IsIncomplete(step, change.Key)
        from effect in change.Effects
        where !IsTemporaryStop(change, effect)
        let missing = EffectResults.FindMissing(step, change.Key, effect)
        where missing is not null
        select new Failure(
            $"plan: {effect.GetType().Name} of a {change.Key.Kind} did not happen",
            $"{change.Key}: {effect.Describe()}, but {missing}"
        );

    /// <summary>A connector is stopped only while its offsets change.</summary>
    private static bool IsTemporaryStop(Change change, Effect effect) =>
        effect is ConnectorEffect.SetConnectorState
        && !ReferenceEquals(effect, change.Effects.OfType<ConnectorEffect.SetConnectorState>().Last());

    private static bool IsIncomplete(StepRecord step, ResourceKey key) =>
        step.IsReported(key)
        && (
            step.PlanAtRest.Plan.Outstanding.Any(work => work.Key == key)
            || step.PlanAtRest.Plan.Changes.Any(change => change.Key == key)
        );

    private static IEnumerable<Failure> CheckWrites(StepRecord step, PlanPreview preview)
    {
        foreach (var write in step.Writes.Where(write => write.HadEffect && !ReportingWrites.Contain(write)))
        {
            var owners = WriteMatching.OwnersOf(step, write.Target);
            if (
                ExpectedEffects(preview, owners).Any(effect => Predicts(effect, write))
                || FollowUpOracle.Announces(step, write, owners)
            )
                continue;
            var blocked = preview.Plan.Changes.FirstOrDefault(change =>
                owners.Contains(change.Key) && change.Effects.Any(effect => Predicts(effect, write))
            );
            var category = WriteMatching.CategoryOf(write);
            yield return blocked is null
                ? new Failure($"plan: {category} was not planned", $"{write}")
                : new Failure(
                    $"plan: {category} was shown as blocked or denied",
                    $"{write}, despite {blocked.Blocked?.Code ?? "a denial"}"
                );
        }
    }

    private static IEnumerable<Effect> ExpectedEffects(PlanPreview preview, HashSet<ResourceKey> owners) =>
        PlannedWork
            .Possible(preview)
            .Where(change => owners.Contains(change.Key))
            .SelectMany(change => change.Effects)
            .Concat(preview.Plan.Outstanding.Where(work => owners.Contains(work.Key)).SelectMany(work => work.Effects));

    private static bool Predicts(Effect effect, PlatformWrite write)
    {
        var name = ObjectName.Parse(write.Target);
        if (!name.IsKubernetes)
            return WriteMatching.IsDescribedBy(write, effect.Describe());
        return effect switch
        {
            Effect.ApplyObject apply => write.Verb != "delete" && ObjectName.Of(apply.Desired.Key) == write.Target,
            Effect.ReplaceObject replace => ObjectName.Of(replace.Desired.Key) == write.Target,
            Effect.DeleteObject delete => ObjectName.Of(delete.Key) == write.Target,
            UserEffect.DeleteSecret former => (name.Sort, name.Name, write.Verb) == ("Secret", former.Secret, "delete"),
            ClusterEffect.ResizeNodes resize => write.Verb == "update"
                && resize.Pods.Any(pod => ObjectName.Of(pod.Pod.Key) == write.Target),
            ClusterEffect.RestartNodes restart => name.Sort == "Pod" && restart.Pods.Contains(name.Name),
            ClusterEffect.ConvertSecurity or ClusterEffect.SplitNodes => name.Sort == "Pod"
                ? effect.ListRestartedPods().Contains(name.Name)
                : write.Verb == "update" && name.Sort is "ConfigMap" or "StatefulSet" or "Service" or "NetworkPolicy",
            ClusterEffect.EndBrokers end => (
                write.Verb == "update" && ObjectName.Of(end.StatefulSet.Key) == write.Target
            ) || FollowsRemoval(end, write),
            ClusterEffect.RetireVolumes retire => FollowsRetirement(retire, write),
            ClusterEffect.ExpandVolumes expand => write.Verb == "update"
                && expand.Pvcs.Any(volume => ObjectName.Of(volume.Pvc) == write.Target),
            _ => false,
        };
    }

    /// <summary>An empty pool is deleted, and the name of the budget depends on whether a pod is detached.</summary>
    private static bool FollowsRemoval(ClusterEffect.EndBrokers end, PlatformWrite write)
    {
        var (name, pool) = (ObjectName.Parse(write.Target), end.StatefulSet.Key.Name);
        var isEmpty = end.StatefulSet.At("spec", "replicas")?.GetInt32() == 0;
        return name.Sort == "PodDisruptionBudget"
            || (
                isEmpty
                && write.Verb == "delete"
                && (name.Sort, name.Name) is var target
                && (target == ("StatefulSet", pool) || target == ("ConfigMap", $"{pool}-config"))
            );
    }

    /// <summary>The StatefulSet is recreated without the volumes, after the ConfigMap has recorded their release.</summary>
    private static bool FollowsRetirement(ClusterEffect.RetireVolumes retire, PlatformWrite write)
    {
        var name = ObjectName.Parse(write.Target);
        return name.Sort switch
        {
            "StatefulSet" => name.Name == retire.StatefulSet,
            "ConfigMap" => write.Verb == "update" && name.Name == $"{retire.StatefulSet}-config",
            "Pod" => retire.Pods.Contains(name.Name),
            "PersistentVolumeClaim" => write.Verb == "delete"
                && retire.ReclaimPolicy == ReclaimPolicy.Delete
                && retire.Volumes.Any(id =>
                    name.Name.StartsWith($"data-{id}-{retire.StatefulSet}-", StringComparison.Ordinal)
                ),
            _ => false,
        };
    }

    /// <summary>One request can change several values, so a planned request does not account for all of them.</summary>
    private static IEnumerable<Failure> CheckValues(StepRecord step, PlanPreview preview)
    {
        var written = step.Writes.Where(write => write.HadEffect).ToLookup(write => write.Target);
        foreach (var difference in SnapshotComparison.Changes(step.Before, step.After))
        {
            if (EffectResults.WordsFor(difference) is not { } words || !written.Contains(difference.Name))
                continue;
            var owners = WriteMatching.OwnersOf(step, difference.Name);
            if (
                !ExpectedEffects(preview, owners).Any(effect => EffectResults.Lists(effect, words))
                && !written[difference.Name].Any(write => FollowUpOracle.Announces(step, write, owners))
            )
                yield return new Failure(
                    $"plan: a changed value of a {ObjectName.Parse(difference.Name).Sort} was not planned",
                    $"{difference}"
                );
        }
    }

    /// <summary>
    /// Checks that no Kafka node restarts more often than planned, regardless of which process deleted its pod.
    /// </summary>
    private static IEnumerable<Failure> CheckRestarts(StepRecord step, PlanPreview preview)
    {
        foreach (var (name, pod) in step.Before.Under("kubernetes/Pod/"))
        {
            if (!EffectResults.IsKafkaNode(pod) || !EffectResults.WasReplaced(step, name))
                continue;
            var owners = WriteMatching.OwnersOf(step, name);
            var planned = ExpectedEffects(preview, owners)
                .Sum(effect => RestartsOf(pod.TextAt("metadata", "name")!, effect));
            var deletions = step
                .Writes.Where(write => write is { Verb: "delete", HadEffect: true } && write.Target == name)
                .ToList();
            var restarts = Math.Max(1, deletions.Count);
            if (restarts > planned)
                yield return new Failure(
                    "plan: a node restarted more often than planned",
                    $"{name} restarted {restarts} times instead of {planned}"
                );
        }
    }

    private static int RestartsOf(string pod, Effect effect) =>
        effect switch
        {
            ClusterEffect.Finalize { IsProtocolUpgrade: true } => 1,
            ClusterEffect.RestartNodes or ClusterEffect.SplitNodes => effect.ListRestartedPods().Count(pod.Equals),
            ClusterEffect.ConvertSecurity conversion => SecurityText.ListLaterRestarts(conversion).Count(pod.Equals),
            ClusterEffect.RetireVolumes retire => retire
                .Pods.Concat(retire.Brokers.Where(broker => broker.IsInUse).Select(broker => broker.Pod))
                .Count(pod.Equals),
            _ => 0,
        };
}
