using GitOpsKafka.Tests.Support.Generated.Model.Comparison;
using GitOpsKafka.Tests.Support.Generated.Model.Fields;

namespace GitOpsKafka.Tests.Support.Generated.Model.Chains.Moves;

/// <summary>The moves that change fields of existing manifests.</summary>
internal static class EditMoves
{
    /// <summary>
    /// Fields that moves of their own change, or that name something outside the repository which the platform lacks.
    /// A manifest with such a value would never be applied, and would waste the rest of its chain.
    /// </summary>
    private static readonly string[] ExcludedPaths =
    [
        "spec.connection",
        "spec.clusterId",
        "spec.schemaFile",
        "spec.references",
    ];

    /// <summary>Edits one to three fields in each of one or two resources.</summary>
    public static Chain? EditFields(Chain chain, Dice dice)
    {
        var edited = chain;
        for (var resources = dice.OneOf(1, 1, 2); resources > 0; resources--)
        {
            var target = edited.Pick(dice, _ => true)!;
            for (var fields = dice.OneOf(1, 1, 2, 3); fields > 0; fields--)
                edited = Edit(edited, edited.Draft.Find(target.Id)!, dice) ?? edited;
        }

        return ReferenceEquals(edited, chain) ? null : edited;
    }

    /// <summary>Edits one to three fields of one resource, including those in <see cref="ExcludedPaths"/>.</summary>
    public static Chain? EditSubject(Chain chain, ResourceKey subject, Dice dice)
    {
        var edited = chain;
        for (var fields = dice.OneOf(1, 1, 2, 3); fields > 0; fields--)
            edited = EditField(edited, edited.Draft.Find(subject)!, dice, _ => true) ?? edited;
        return ReferenceEquals(edited, chain) ? null : edited;
    }

    /// <summary>Edits a delay, a policy or a protection, which changes what later removals do.</summary>
    public static Chain? EditDeletionFields(Chain chain, Dice dice) =>
        Edit(chain, chain.Pick(dice, _ => true)!, dice, "spec.deletion");

    /// <summary>
    /// Switches between Observe and Manage, often with an edit of a child, and later often switches back.
    /// </summary>
    public static Chain? SwitchMode(Chain chain, Dice dice)
    {
        if (chain.Pick(dice, manifest => manifest.Host is not null) is not { } server)
            return null;
        var switched = SwitchMode(chain, server);
        if (dice.Chance(0.7) && dice.Pick(switched.Draft.ChildrenOf(server), child => child.Id) is { } edited)
            switched = Edit(switched, edited, dice, dice.OneOf("spec.", "spec.config")) ?? switched;
        if (dice.Chance(0.3))
            return switched;
        return switched.Later(dice.Between(1, 2), "mode", later =>
            later.Draft.Find(server.Id) is { } current ? SwitchMode(later, current) : later
        );
    }

    public static Chain? SwitchAllowDeletion(Chain chain, Dice dice)
    {
        if (chain.Pick(dice, manifest => manifest.Host is not null) is not { } server)
            return null;
        var allows = server.Json.TextAt("spec", "allowDeletion") != "true";
        var draft = chain.Draft.With(server.EditSpec(spec => spec["allowDeletion"] = allows));
        return chain.Change(draft, $"set allowDeletion of {server.Key} to {allows}", server);
    }

    /// <summary>Edits one field whose path has the prefix, or returns null if no such edit is valid.</summary>
    public static Chain? Edit(Chain chain, Manifest target, Dice dice, string prefix = "spec.") =>
        EditField(chain, target, dice, field =>
            HasPrefix(field.Path, prefix) && !ExcludedPaths.Any(excluded => HasPrefix(field.Path, excluded))
        );

    private static Chain? EditField(Chain chain, Manifest target, Dice dice, Func<SpecField, bool> filter)
    {
        var proposed = FieldEditor.Propose(chain.Draft.ToSet(), target.Key, dice.Random, filter);
        if (proposed is null)
            return null;
        var edit = proposed.Edit;
        var draft = chain.Draft.With(target with { Json = Manifest.Of(proposed.Manifests.Get(target.Key)).Json });
        return chain.Change(
            draft,
            $"{target.Key} {edit.Path}: {edit.Before ?? "absent"} -> {edit.After ?? "absent"}",
            target
        );
    }

    private static Chain SwitchMode(Chain chain, Manifest server)
    {
        var mode = server.Json.TextAt("spec", "mode") == "Observe" ? "Manage" : "Observe";
        var draft = chain.Draft.With(server.EditSpec(spec => spec["mode"] = mode));
        return chain.Change(draft, $"switch {server.Key} to {mode}", server);
    }

    private static bool HasPrefix(string path, string prefix) => path.StartsWith(prefix, StringComparison.Ordinal);
}
