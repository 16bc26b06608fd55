namespace GitOpsKafka.Tests.Support.Generated.Model.Fields;

/// <summary>Searches the baselines for an installation in which a field can be edited, and scripts the edits.</summary>
/// <param name="validate">Validates a commit as <see cref="EditValidator.Check"/> does.</param>
internal sealed class FieldScripter(FieldValues values, Func<ManifestSet?, ManifestSet, EditResult> validate)
{
    /// <summary>The number of proposed values after which the search for a valid one ends.</summary>
    private const int MaxAttempts = 12;

    public static FieldScripter Default { get; } = new(FieldValues.Default, EditValidator.Check);

    /// <summary>
    /// Returns a script for each baseline that a hint names and that covers the field. If there is none, returns a
    /// script for the first baseline that covers the field. The result is empty if the field is not covered.
    /// </summary>
    public List<FieldScript> Script(SpecField field)
    {
        var hinted = HintedBaselines(field).ToList();
        List<FieldScript> scripts =
        [
            .. hinted.Select(baseline => Script(field, baseline, [Prepare(field, baseline)])).OfType<FieldScript>(),
        ];
        if (scripts.Count > 0)
            return scripts;
        var found = hinted
            .Union(BaselinesOf(field))
            .Select(baseline => Script(field, baseline, WithVariants(field, Prepare(field, baseline))));
        return [.. found.OfType<FieldScript>().Take(1)];
    }

    /// <summary>Returns a script that sets an exempt field and reverts, or null if the rule accepts it.</summary>
    public FieldScript? ScriptRejection(SpecField field, string rule)
    {
        var baseline = HintedBaselines(field).Concat(BaselinesOf(field)).First();
        var subject = baseline.SubjectOf(field.Kind)!;
        var before = field.Read(baseline.Manifests.Get(subject));
        var prepared = Prepare(field, baseline);
        foreach (var value in values.Of(field, field.Read(prepared)).Take(MaxAttempts))
        {
            var edited = baseline.Manifests.With(With(prepared, field, value));
            var messages = validate(baseline.Manifests, edited).Messages;
            if (!messages.Any(message => message.EndsWith($"[{rule}]", StringComparison.Ordinal)))
                continue;
            var edit = FieldSteps.Of(field, subject, before, value, edited);
            var revert = new HistoryStep($"Revert {field.Path} of {subject}", baseline.Manifests.ToFiles());
            return new FieldScript(field, baseline, baseline.Manifests, [edit, revert], IsOneWay: false);
        }

        return null;
    }

    /// <summary>Returns why the first value of a field is not accepted, for the author of a hint.</summary>
    public string Explain(SpecField field)
    {
        if (HintedBaselines(field).Concat(BaselinesOf(field)).FirstOrDefault() is not { } baseline)
            return $"no baseline has a {field.Kind} among its subjects";
        var manifest = Prepare(field, baseline);
        if (values.Of(field, field.Read(manifest)).FirstOrDefault() is not { } value)
            return "no other value satisfies the schema";
        field.Write(manifest, value);
        var result = validate(baseline.Manifests, baseline.Manifests.With(manifest));
        return $"in {baseline.Name}, {value.ToJsonString()} is {result.Outcome}: {string.Join("; ", result.Messages)}";
    }

    private static IEnumerable<Baseline> BaselinesOf(SpecField field) =>
        Baselines.All.Where(baseline => baseline.SubjectOf(field.Kind) is not null);

    private IEnumerable<Baseline> HintedBaselines(SpecField field)
    {
        var names = values.HintsOf(field).LastOrDefault(hint => !hint.Baselines.IsEmpty)?.Baselines ?? [];
        return BaselinesOf(field).Where(baseline => names.Contains(baseline.Name));
    }

    private JsonObject Prepare(SpecField field, Baseline baseline)
    {
        var manifest = baseline.Manifests.Get(baseline.SubjectOf(field.Kind)!);
        values.Prepare(manifest, field);
        return manifest;
    }

    private FieldScript? Script(SpecField field, Baseline baseline, IEnumerable<JsonObject> contexts)
    {
        var subject = baseline.SubjectOf(field.Kind)!;
        foreach (var manifest in contexts.SelectMany(Starts))
        {
            var installation = baseline.Manifests.With(manifest);
            if (validate(null, installation) is not { Outcome: EditOutcome.Accepted, MissingReferences: 0 })
                continue;
            var walk = Walk(field, subject, installation);
            if (!walk.IsCovering)
                continue;
            var isOneWay = walk.IsOneWay || values.HintsOf(field).Any(hint => hint.IsOneWay);
            return new FieldScript(field, baseline, installation, [.. walk.Finish()], isOneWay);
        }

        return null;

        // An immutable field, or one that a rule requires, must already be set in the installation.
        IEnumerable<JsonObject> Starts(JsonObject context) =>
            values.Of(field, field.Read(context)).Take(3).Select(value => With(context, field, value)).Prepend(context);
    }

    /// <summary>
    /// Returns the manifest, and then its variants that differ in one choice near the field or in one sibling.
    /// A rule often allows a field only for one type, or only together with another field.
    /// </summary>
    private IEnumerable<JsonObject> WithVariants(SpecField field, JsonObject manifest)
    {
        var choices = field.Ancestors.Reverse().SelectMany(ancestor => ancestor.Children).Where(near => near.IsChoice);
        var siblings = field.Parent!.Children.Where(sibling => !sibling.IsChoice);
        return choices
            .Concat(siblings)
            .Where(other => other != field)
            .SelectMany(other =>
                values
                    .Of(other, other.Read(manifest))
                    .Take(other.IsChoice ? MaxAttempts : 1)
                    .Select(value => With(manifest, other, value))
            )
            .Prepend(manifest);
    }

    /// <summary>Sets and changes the field, empties it, and removes it.</summary>
    private FieldWalk Walk(SpecField field, ResourceKey subject, ManifestSet installation)
    {
        var walk = new FieldWalk(field, subject, installation, validate);
        var installed = walk.Value;
        // With only one other value, a change must start from the explicit default.
        if (installed is null && field.Default is not null && values.Of(field, null).Take(2).Count() == 1)
            walk.Try(field.Default);

        var lastValue = Change(field, walk, CountChanges(field, isAbsent: installed is null)) ?? installed;
        if (lastValue is null)
            return walk;
        // A direct revert tests the rule. Later, it would start from the absent field, which the rule may allow.
        if (walk.IsOneWay && installed is not null)
            walk.Try(installed);
        else if (field.Shape == FieldShape.ObjectList && walk.Value is JsonArray { Count: > 1 } items)
            walk.Try(new JsonArray([.. items.Skip(1).Select(item => item!.DeepClone())]));

        if (FieldSteps.EmptyValueOf(field) is { } empty && walk.Try(empty) == EditOutcome.Accepted)
            walk.Try(lastValue);
        if (!field.IsRequired)
        {
            if (field.MeansTheSame(walk.Value, null) && !field.MeansTheSame(lastValue, null))
                walk.Try(lastValue);
            walk.Try(null);
        }

        // A rule requires this object, so only a change is left.
        if (!walk.IsCovering && field.Shape == FieldShape.Object)
            Change(field, walk, remaining: 1);
        return walk;
    }

    /// <returns>The last accepted value other than the default, or null if there is none.</returns>
    private JsonNode? Change(SpecField field, FieldWalk walk, int remaining)
    {
        List<JsonNode?> tried = [walk.Value ?? field.Default];
        JsonNode? lastValue = null;
        for (var attempt = 0; attempt < MaxAttempts && remaining > 0; attempt++)
        {
            var value = values
                .Of(field, walk.Value)
                .FirstOrDefault(candidate => !tried.Exists(other => JsonNode.DeepEquals(other, candidate)));
            if (value is null)
                break;
            tried.Add(value);
            var outcome = walk.Try(value);
            if (outcome == EditOutcome.Denied && walk.Value is null)
                break;
            if (outcome != EditOutcome.Invalid)
                remaining--;
            if (outcome == EditOutcome.Accepted && !field.MeansTheSame(value, null))
                lastValue = value;
        }

        return lastValue;
    }

    /// <summary>Every choice and every hinted value is used. The fields of an object change it.</summary>
    private int CountChanges(SpecField field, bool isAbsent)
    {
        if (field.IsChoice || !values.HintedValuesOf(field).IsEmpty)
            return MaxAttempts;
        return (isAbsent ? 1 : 0) + (field.Shape == FieldShape.Object ? 0 : 1);
    }

    private static JsonObject With(JsonObject manifest, SpecField field, JsonNode value)
    {
        var copy = manifest.DeepClone().AsObject();
        field.Write(copy, value);
        return copy;
    }
}
