using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Planning.FollowUps;
using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.Support.Generated.Model.Oracles;

/// <summary>
/// Reads the follow-ups of a plan as its reviewer does. One that names no object would cover many writes, so the servers
/// must confirm that the plan could not know them.
/// </summary>
internal static class FollowUpOracle
{
    /// <summary>Returns whether a follow-up of the plan announces a write.</summary>
    /// <param name="owners">The resources that declare or own the written object.</param>
    public static bool Announces(StepRecord step, PlatformWrite write, HashSet<ResourceKey> owners) =>
        step.Preview!.FollowUps.Any(followUp => Announces(step, followUp, write, owners));

    private static bool Announces(StepRecord step, FollowUp followUp, PlatformWrite write, HashSet<ResourceKey> owners)
    {
        var name = ObjectName.Parse(write.Target);
        var isListed = followUp.Objects.Any(key => ObjectName.Of(key) == write.Target);
        var isOwn = owners.Contains(followUp.Resource);
        var isGenerated = isOwn && name is { IsKubernetes: true, Resource: null };
        return followUp.Action switch
        {
            FollowUpAction.Write => isListed && write.Verb != "delete",
            FollowUpAction.Update => isListed && write.Verb == "update" && KeepsPassword(step, write.Target),
            FollowUpAction.Delete => isListed && write.Verb == "delete",
            FollowUpAction.Generate => isGenerated
                && write.Verb != "delete"
                && HasUnsettledInput(step, followUp.Resource),
            FollowUpAction.CleanUp => isGenerated
                && write.Verb == "delete"
                && step.After.Get(ObjectName.Of(followUp.Resource)).TextAt("status", "phase") == "Completed",
            FollowUpAction.Request => isOwn && !name.IsKubernetes && IsRequested(step, followUp, write, owners),
            _ => isOwn && !name.IsKubernetes && write.Verb != "delete" && IsUnknown(step, followUp.Resource, name),
        };
    }

    private static bool IsRequested(
        StepRecord step,
        FollowUp followUp,
        PlatformWrite write,
        HashSet<ResourceKey> owners
    )
    {
        if (followUp.Summary.StartsWith("rebalance", StringComparison.Ordinal))
            return AutomaticRebalances.Contain(step, write, owners);
        var name = ObjectName.Parse(write.Target);
        return WriteMatching.IsDescribedBy(write, followUp.Summary)
            || (
                write.Verb != "delete"
                && followUp.Summary.StartsWith($"maintain {name.Sort} {name.Name} ", StringComparison.Ordinal)
            );
    }

    private static bool KeepsPassword(StepRecord step, string name) =>
        step.Before.Get(name).TextAt("data", "password") is not { } old
        || step.After.Get(name).TextAt("data", "password") is not { } current
        || old == current;

    /// <summary>
    /// Returns whether a resource that the objects are rendered from was not ready. A backup or a restore also reads the
    /// ports of its cluster, and its registries, while they change.
    /// </summary>
    private static bool HasUnsettledInput(StepRecord step, ResourceKey key) =>
        step.Active.ReferencesOf(key).Any(other => !step.Before.Get(ObjectName.Of(other)).HasCondition("Ready"))
        || (
            key.Kind is "KafkaBackup" or "KafkaRestore"
            && step.Preview!.Plan.Changes.Any(change =>
                change.Key.Kind == "SchemaRegistry" || change.Effects.OfType<ClusterEffect.ConvertSecurity>().Any()
            )
        );

    /// <summary>Returns whether no ready resource connected the plan to a server, or the resource waited for something.</summary>
    private static bool IsUnknown(StepRecord step, ResourceKey key, ObjectName name)
    {
        var live = ResourceSet.Of(step.Before);
        var isConnected = step
            .Active.Keys.Where(server => step.Active.ServerOf(server) == $"{name.System}/{name.Scope}")
            .All(server => live.ServerOf(server) == step.Active.ServerOf(server) && live[server].HasCondition("Ready"));
        return !isConnected
            || step.IsImpaired
            || step.Preview!.Plan.Changes.Any(change => change.Key == key && change.Blocked is not null)
            || step.Preview.Plan.Outstanding.Any(work => work.Key == key);
    }
}
