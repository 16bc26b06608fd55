namespace GitOpsKafka.Core.Planning.Outlines;

/// <summary>
/// Separates what the edit of a spec causes from what a change would do anyway, such as reverting drift. It runs the
/// planner on variants of the spec, because a table of fields would have to follow every renderer. Immutable.
/// </summary>
/// <param name="WithoutEdit">The effects that the previous spec has.</param>
/// <param name="WithEdit">The effects that the new spec has without the other changes of the commit.</param>
/// <param name="RestartingFields">The paths of the edited fields that restart pods.</param>
internal sealed record EditAttribution(
    IReadOnlyList<Effect> WithoutEdit,
    IReadOnlyList<Effect> WithEdit,
    IReadOnlyList<string> RestartingFields
)
{
    /// <returns>Null if the change is not an edit, or if one of its two specs cannot be planned by itself.</returns>
    public static EditAttribution? Of(Change change, ObservedState observed)
    {
        if (
            change is not { Operation: ChangeOperation.Update, Desired: { } desired }
            || ManifestRisks.FindPreviousVersion(change, observed) is not { } previous
        )
            return null;
        var before = previous.ToNode()["spec"];
        var after = desired.Manifest.ToNode()["spec"];
        var withoutEdit = PlanSpec(before, change, observed);
        var withEdit = PlanSpec(after, change, observed);
        if (withoutEdit is null || withEdit is null)
            return null;

        // Each field costs up to two plans, and only the line of a restart names the fields.
        if (!change.Effects.Any(effect => effect is IRestartEffect))
            return new EditAttribution(withoutEdit, withEdit, []);
        var fields = new List<string>();
        foreach (var edited in EditedField.Of(change.Deltas, before, after))
        {
            // A field that is valid only together with another edit cannot be ruled out.
            var restarts = true;
            if (PlanSpec(edited.Copy(before, after), change, observed) is { } reverted)
                restarts = AddsRestartCause(withEdit, reverted);
            else if (PlanSpec(edited.Copy(after, before), change, observed) is { } alone)
                restarts = AddsRestartCause(alone, withoutEdit);
            if (restarts)
                fields.Add(edited.Path);
        }

        return new EditAttribution(withoutEdit, withEdit, fields);
    }

    /// <summary>Returns the edited fields that cause a restart, followed by its reasons that are no edit.</summary>
    public IEnumerable<string> Explain(IRestartEffect restart)
    {
        if (RestartingFields.Count == 0)
            return restart.Reasons;
        var explained = ReasonsIn(WithEdit).Except(ReasonsIn(WithoutEdit), StringComparer.Ordinal);
        return RestartingFields.Union(
            restart.Reasons.Except(explained, StringComparer.Ordinal),
            StringComparer.Ordinal
        );
    }

    /// <returns>Null if the spec is invalid, and so may not be renderable, or if a block hides its effects.</returns>
    private static List<Effect>? PlanSpec(JsonNode? spec, Change change, ObservedState observed)
    {
        var kind = ResourceKinds.Get(change.Key.Kind);
        var json = change.Desired!.Manifest.ToNode();
        json["spec"] = spec?.DeepClone();
        var manifest = KubeObject.Of(kind.Type, json);
        if (!JsonManifest.Check(kind, manifest.Json).IsEmpty)
            return null;
        var variant = Autoscaling.AdoptLiveReplicas(
            DesiredResource.FromManifest(manifest),
            observed.Find(manifest.Key)
        );
        var input = new RuleInput(null, variant.Value, new LiveRelatedResources(observed)) { IsFromGit = true };
        if (!LiveRatchet.Validate(input, observed).IsAllowed)
            return null;
        if (Planner.PlanOne(variant, change.Cause.Commit, observed) is not { } planned)
            return [];
        var effects = planned.Effects.Skip(ManifestRisks.FindApply(planned) is null ? 0 : 1).ToList();
        return planned.Blocked is not null && effects.Count == 0 ? null : effects;
    }

    private static bool AddsRestartCause(List<Effect> effects, List<Effect> others) =>
        RestartCausesIn(effects).Except(RestartCausesIn(others), StringComparer.Ordinal).Any();

    /// <summary>Includes the values, because all settings share one hash in the pod template.</summary>
    private static IEnumerable<string> RestartCausesIn(List<Effect> effects) =>
        ObjectWrite
            .In(effects)
            .SelectMany(write => write.TemplateDeltas.Select(delta => $"{write.Key}: {delta}"))
            .Concat(ReasonsIn(effects));

    private static IEnumerable<string> ReasonsIn(IEnumerable<Effect> effects) =>
        effects.OfType<IRestartEffect>().SelectMany(restart => restart.Reasons);
}
