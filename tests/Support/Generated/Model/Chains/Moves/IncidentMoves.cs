namespace GitOpsKafka.Tests.Support.Generated.Model.Chains.Moves;

/// <summary>The moves that happen outside Git: kubectl commands and outages.</summary>
internal static class IncidentMoves
{
    private const string SuspendAnnotation = "gitopskafka.io/suspend";

    public static Chain? Suspend(Chain chain, Dice dice) =>
        PickCommitted(chain, dice) is { } target ? Suspend(chain, target, dice.Between(2, 3)) : null;

    /// <summary>Deletes a resource that Git still declares.</summary>
    public static Chain? DeleteDeclared(Chain chain, Dice dice) =>
        PickCommitted(chain, dice) is { } target ? Delete(chain, target) : null;

    /// <summary>
    /// Deletes a resource that Git no longer declares, as a user does if its deletion is blocked. Most predecessors are
    /// gone by then, so the move often creates one, by renaming a resource while it is suspended.
    /// </summary>
    public static Chain? DeletePredecessor(Chain chain, Dice dice)
    {
        if (dice.Chance(0.5) && dice.Pick(chain.Predecessors, manifest => manifest.Id) is { } predecessor)
            return Delete(chain, predecessor);
        if (PickCommitted(chain, dice) is not { NameField: not null } target)
            return null;
        return Suspend(chain, target, commits: 2) is { } suspended ? RenameAndDelete(suspended, target) : null;
    }

    public static Chain? DeleteNamespace(Chain chain, Dice dice)
    {
        if (PickCommitted(chain, dice) is not { Key.Namespace: var name } target || chain.IsOpen("namespace"))
            return null;
        if (chain.IsOpen(NodeMoves.LostMachine))
            return null;
        return chain
            .Cause(new Incident.NamespaceDeleted(name), $"delete the namespace {name}", target)
            .Later(dice.Between(1, 2), "namespace", later =>
                later.Cause(new Incident.NamespaceCreated(name), $"create the namespace {name}")
            );
    }

    /// <summary>
    /// Makes an external server unavailable, and changes a resource on it, which is then retried during the following
    /// commits. Some of those changes are renames, which leave a predecessor that waits for its successor.
    /// </summary>
    public static Chain? StartOutage(Chain chain, Dice dice)
    {
        var target = chain.Pick(dice, manifest => chain.Draft.Find(manifest.Parent)?.Host is not null);
        if (target is null || chain.IsOpen("outage"))
            return null;
        var host = chain.Draft.Find(target.Parent)!.Host!;
        var outage = chain
            .Cause(new Incident.ServerAvailability(host, IsAvailable: false), $"{host} is unavailable", target)
            .Later(dice.Between(2, 3), "outage", later =>
                later.Cause(new Incident.ServerAvailability(host, IsAvailable: true), $"{host} is back")
            );
        if (dice.Chance(0.25))
            return RenameAndDelete(outage, target);
        var editSeed = dice.Random.Next();
        return EditMoves
            .Edit(outage, target, dice)
            ?.Later(1, "other team", later => EditOtherTeam(later, target.Key.Namespace, new Dice(editSeed)));
    }

    private static Chain? Suspend(Chain chain, Manifest target, int commits)
    {
        var key = target.Key;
        if (chain.IsOpen($"suspension of {key}"))
            return null;
        return chain
            .Cause(new Incident.ResourceAnnotated(key, SuspendAnnotation, "true"), $"suspend {key}", target)
            .Later(commits, $"suspension of {key}", later =>
                later.Cause(new Incident.ResourceAnnotated(key, SuspendAnnotation, null), $"resume {key}")
            );
    }

    private static Chain RenameAndDelete(Chain chain, Manifest target)
    {
        var key = chain.Draft.NextKey(target.Key);
        return chain
            .Change(chain.Draft.Relocate(target, key), $"rename {target.Key} to {key.Name}")
            .Later(1, "predecessor", later => Delete(later, target));
    }

    private static Chain EditOtherTeam(Chain chain, string ownNamespace, Dice dice) =>
        dice.Pick(chain.Draft.Manifests.Where(other => other.Key.Namespace != ownNamespace), other => other.Id)
            is { } target
            ? EditMoves.Edit(chain, target, dice) ?? chain
            : chain;

    private static Chain Delete(Chain chain, Manifest target) =>
        chain.Cause(new Incident.ResourceDeleted(target.Key), $"kubectl delete {target.Key}", target);

    /// <summary>The incidents of a step precede its commit, so they concern the resources of the last commit.</summary>
    private static Manifest? PickCommitted(Chain chain, Dice dice) =>
        chain.Pick(dice, manifest => chain.Commits[^1].Find(manifest.Key) is not null);
}
