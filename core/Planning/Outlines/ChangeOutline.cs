namespace GitOpsKafka.Core.Planning.Outlines;

/// <summary>The fields and effects of a change as a plan prints them. Immutable.</summary>
/// <param name="Fields">The differences to print, which the printer must still redact.</param>
/// <param name="Effects">One line for each listed effect, in execution order.</param>
/// <param name="GeneratedObjects">Counts the other effects, as in <c>2 to update</c>; null if there are none.</param>
public sealed record ChangeOutline(
    ImmutableArray<FieldDelta> Fields,
    ImmutableArray<string> Effects,
    string? GeneratedObjects
)
{
    /// <summary>Lists every effect as the audit log describes it.</summary>
    public static ChangeOutline Detailed(Change change) =>
        new(LongValues.Narrow(change), [.. change.Effects.Select(effect => effect.Describe())], null);

    /// <summary>
    /// Only counts the writes of generated objects that are known to follow from the manifest, and names the edited
    /// fields as the cause of a restart. Every other effect keeps its line, including each deletion.
    /// </summary>
    public static ChangeOutline Brief(Change change, ObservedState observed)
    {
        if (FollowsOtherChange(change, observed))
            return OfFollower(change);

        // The write of the resource itself repeats the headline and the fields, if there are any.
        var repeatsHeadline = ManifestRisks.FindApply(change) is { Exists: false } or { Deltas.IsEmpty: false };
        var effects = change.Effects.Skip(repeatsHeadline ? 1 : 0).ToList();
        var hasRestart = effects.Exists(effect => effect is IRestartEffect);
        var edit =
            repeatsHeadline && (hasRestart || ObjectWrite.In(effects).Any())
                ? EditAttribution.Of(change, observed)
                : null;
        var lines = new List<string>();
        var counted = new List<ObjectWrite>();
        foreach (var effect in effects)
        {
            if (effect is IRestartEffect restart)
                lines.Add(DescribeRestart([.. effect.ListRestartedPods()], edit?.Explain(restart) ?? restart.Reasons));
            else if (ObjectWrite.Of(effect) is not { } write || !effect.Hazards.IsEmpty)
                lines.Add(effect.Describe());
            else if (change.Operation == ChangeOperation.Create && effect is Effect.ApplyObject { Exists: false })
                counted.Add(write);
            else if (edit is null)
                lines.Add(effect.Describe());
            else if (DescribeNotableWrite(write, edit, hasRestart) is { } line)
                lines.Add(line);
            else
                counted.Add(write);
        }

        return new ChangeOutline(LongValues.Narrow(change), [.. lines], CountWrites(counted));
    }

    /// <summary>Returns whether pods restart only because of <see cref="CommittedInputs"/>.</summary>
    private static bool FollowsOtherChange(Change change, ObservedState observed) =>
        change is { Operation: ChangeOperation.Update, Blocked: null, Desired: { } desired }
        && ResourceKinds.Get(change.Key.Kind).Parent is not null
        && change.Effects.Any(effect => effect is IRestartEffect)
        && change.Effects.All(effect => effect is IRestartEffect or Effect.ApplyObject { Hazards.IsEmpty: true })
        && Planner.PlanOne(desired, change.Cause.Commit, observed) is null;

    /// <summary>Omits the fields, which all belong to generated objects.</summary>
    private static ChangeOutline OfFollower(Change change)
    {
        var restarts = change
            .Effects.Where(effect => effect is IRestartEffect)
            .Select(effect => DescribeRestart([.. effect.ListRestartedPods()], ["a change of a referenced resource"]));
        return new ChangeOutline([], [.. restarts], CountWrites([.. ObjectWrite.In(change.Effects)]));
    }

    private static string? CountWrites(List<ObjectWrite> writes)
    {
        var counts = writes
            .CountBy(item => item.Verb, StringComparer.Ordinal)
            .Select(count => $"{count.Value} to {count.Key}");
        return writes.Count == 0 ? null : string.Join(", ", counts);
    }

    /// <returns>Null if the edit and the other effects explain the write.</returns>
    private static string? DescribeNotableWrite(ObjectWrite write, EditAttribution edit, bool hasRestart)
    {
        // The fields of an edit do not include the drift that the same change reverts.
        if (ObjectWrite.In(edit.WithoutEdit).FirstOrDefault(other => other.Key == write.Key) is { } pending)
        {
            if (pending.Deltas.IsEmpty)
                return $"{write.Verb} {write.Key}, which is missing";
            if (write.Paths.Where(pending.Overlaps).ToList() is [_, ..] paths)
                return $"{write.Verb} {write.Key}, which already differs: {string.Join(", ", paths)}";
        }

        // Not every kind has an effect for the restart that follows.
        return !hasRestart && write.TemplateDeltas.Any() ? $"update the pod template of {write.Key}" : null;
    }

    /// <summary>Returns text such as <c>restart 3 nodes because of spec.version: orders-brokers-{0,1,2}</c>.</summary>
    private static string DescribeRestart(List<string> pods, IEnumerable<string> reasons)
    {
        var names = pods.GroupBy(pod => pod[..(pod.LastIndexOf('-') + 1)], StringComparer.Ordinal)
            .Select(role => Abbreviate(role.Key, [.. role]));
        var cause = string.Join(", ", reasons.DefaultIfEmpty("an outdated pod template"));
        return $"restart {Print.Count(pods.Count, "node")} because of {cause}: {string.Join(", ", names)}";
    }

    private static string Abbreviate(string prefix, List<string> pods) =>
        pods.Count == 1 ? pods[0] : prefix + "{" + string.Join(',', pods.Select(pod => pod[prefix.Length..])) + "}";
}
