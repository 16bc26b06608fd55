namespace GitOpsKafka.Tests.Support.Generated.Model.Chains.Moves;

/// <summary>The moves that add, remove, rename and move manifests.</summary>
internal static class StructureMoves
{
    /// <summary>Adds a topic, user, subject or connector by copying a manifest.</summary>
    public static Chain? Add(Chain chain, Dice dice)
    {
        if (chain.Pick(dice, HasObject) is not { } model)
            return null;
        var key = ResourceKey.Of(model.Key.Kind, model.Key.Namespace, $"{model.Key.Name}-{dice.Between(10, 99)}");
        var copy = model.WithKey(key).WithObjectOfItsOwn() with { Id = key.ToString() };
        return chain.Change(chain.Draft.With(copy), $"add {key}", copy);
    }

    /// <summary>Removes a manifest together with those that depend on it.</summary>
    public static Chain? Remove(Chain chain, Dice dice) => Remove(chain, PickRemovable(chain, dice));

    public static Chain? RemoveAndRestore(Chain chain, Dice dice)
    {
        var target = PickRemovable(chain, dice);
        var removed = chain.Draft.WithDependents(target);
        return Remove(chain, target)
            .Later(dice.Between(1, 2), "removal", later =>
                later.Change(
                    removed.Aggregate(later.Draft, (tree, manifest) => tree.With(manifest)),
                    $"restore {target.Key}",
                    target
                )
            );
    }

    /// <summary>Renames a resource. Its object keeps its name in the server.</summary>
    public static Chain? Rename(Chain chain, Dice dice)
    {
        var anyKind = dice.Chance(0.3);
        var target = chain.Pick(dice, manifest => anyKind ? IsRenamable(manifest) : HasObject(manifest));
        if (target is null || IsSpared(chain, target, dice))
            return null;
        var key = chain.Draft.NextKey(target.Key);
        return chain.Change(chain.Draft.Relocate(target, key), $"rename {target.Key} to {key.Name}", target);
    }

    /// <summary>Renames a resource together with its object, which replaces that object.</summary>
    public static Chain? RenameObject(Chain chain, Dice dice)
    {
        if (chain.Pick(dice, HasObject) is not { } target)
            return null;
        var key = chain.Draft.NextKey(target.Key);
        var draft = chain.Draft.Relocate(target, key);
        return chain.Change(
            draft.With(draft.Find(key)!.WithObjectOfItsOwn()),
            $"rename {target.Key} and its object to {key.Name}",
            target
        );
    }

    /// <summary>Moves a resource to a team or back to its parent. The same commit adds a missing grant.</summary>
    public static Chain? MoveToTeam(Chain chain, Dice dice)
    {
        if (chain.Pick(dice, manifest => manifest.Kind.Parent is { AcceptsNamespace: true }) is not { } target)
            return null;
        if (chain.Draft.Find(target.Parent) is not { } parent)
            return null;
        string[] namespaces = [.. ChainPlatforms.Teams.Append(parent.Key.Namespace).Except([target.Key.Namespace])];
        var key = ResourceKey.Of(target.Key.Kind, dice.OneOf<string>(namespaces), target.Key.Name);
        var draft = chain.Draft.Relocate(target, key);
        if (key.Namespace != parent.Key.Namespace)
            draft = draft.WithGranted(draft.Find(target.Id)!);
        return chain.Change(draft, $"move {target.Key} to {key.Namespace}", target);
    }

    /// <summary>Moves a server to another namespace, with its children from the same namespace.</summary>
    public static Chain? MoveParent(Chain chain, Dice dice)
    {
        if (chain.Pick(dice, manifest => manifest.Parent is null) is not { } target || IsSpared(chain, target, dice))
            return null;
        var other = target.Key.Namespace == ChainPlatforms.Home ? ChainPlatforms.SecondHome : ChainPlatforms.Home;
        var draft = chain.Draft.Relocate(target, ResourceKey.Of(target.Key.Kind, other, target.Key.Name));
        return chain.Change(draft, $"move {target.Key} with its children to {other}", target);
    }

    /// <summary>Moves a manifest and those that depend on it into one file, which must change nothing.</summary>
    public static Chain? MoveFile(Chain chain, Dice dice)
    {
        var target = chain.Pick(dice, _ => true)!;
        var file = $"shared/part-{dice.Between(1, 2)}.yaml";
        var draft = chain
            .Draft.WithDependents(target)
            .Aggregate(chain.Draft, (tree, manifest) => tree.With(manifest with { File = file }));
        return chain.Change(draft, $"move {target.Key} with its dependents to {file}", target);
    }

    /// <summary>
    /// Declares an object again, through a second resource for the same external server. A later commit removes one of
    /// the two declarations.
    /// </summary>
    public static Chain? Duplicate(Chain chain, Dice dice)
    {
        if (
            chain.Pick(dice, child => HasObject(child) && chain.Draft.Find(child.Parent)?.Host is not null)
            is not { } target
        )
            return null;
        var parent = chain.Draft.Find(target.Parent)!;
        var home = dice.OneOf(parent.Key.Namespace, ChainPlatforms.SecondHome);
        var twinKey = chain.Draft.NextKey(ResourceKey.Of(parent.Key.Kind, home, parent.Key.Name));
        var twin = parent.WithKey(twinKey) with { Id = twinKey.ToString() };
        if (dice.Chance(0.4))
            twin = twin.EditSpec(spec => spec["mode"] = "Observe");
        // Validation compares addresses. With another port, only the cluster ID shows that the cluster is the same.
        if (chain.Scope == ChainScope.Simulator && parent.Host == ExternalHosts.Kafka)
            twin = twin.EditSpec(spec => spec["connection"]!["bootstrapServers"] = $"{ExternalHosts.Kafka}:9094");

        var copyKey = chain.Draft.NextKey(ResourceKey.Of(target.Key.Kind, home, target.Key.Name));
        var copy = target.PinName().WithKey(copyKey).WithReference(target.Kind.Parent!, twinKey);
        copy = copy with { Id = copyKey.ToString() };
        var loser = dice.OneOf(target.Id, copy.Id, twin.Id);
        return chain
            .Change(chain.Draft.With(twin).With(copy), $"declare {target.Key} again as {copyKey} on {twinKey}", target)
            .Later(dice.Between(1, 2), "duplicate", later =>
                later.Draft.Find(loser) is { } removed ? Remove(later, removed) : later
            );
    }

    public static Chain Remove(Chain chain, Manifest target)
    {
        var removed = chain.Draft.WithDependents(target);
        var note = removed.Count == 1 ? $"remove {target.Key}" : $"remove {target.Key} with its dependents";
        return chain.Change(removed.Aggregate(chain.Draft, (tree, manifest) => tree.Without(manifest)), note, target);
    }

    /// <summary>Servers are rarely picked, because their removal leaves little for the later moves.</summary>
    private static Manifest PickRemovable(Chain chain, Dice dice)
    {
        var anyKind = dice.Chance(0.3);
        return chain.Pick(dice, manifest => anyKind || manifest.Parent is not null) ?? chain.Draft.Manifests[0];
    }

    /// <summary>
    /// A KafkaCluster with another key is a new cluster. That is slow to simulate, and it would end the repair of a
    /// lost machine, so most such moves are skipped.
    /// </summary>
    private static bool IsSpared(Chain chain, Manifest manifest, Dice dice) =>
        manifest.Key.Kind == "KafkaCluster" && (chain.IsOpen(NodeMoves.LostMachine) || dice.Chance(0.7));

    private static bool HasObject(Manifest manifest) => manifest.NameField is not null;

    /// <summary>The KafkaConnect of a mirror lists a Secret with the mirror's name, which is not a reference.</summary>
    private static bool IsRenamable(Manifest manifest) => manifest.Key.Kind != "KafkaMirror";
}
