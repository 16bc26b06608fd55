using GitOpsKafka.Core.Planning.FollowUps;
using GitOpsKafka.Core.Planning.Outlines;

namespace GitOpsKafka.Core.Planning;

/// <summary>
/// Formats a plan as lines of text. Each change has one block with its deltas, its effects in order, and its risks. The
/// first line of a block starts with <c>+</c> for create, <c>~</c> for update or restore, <c>-</c> for delete, <c>!</c>
/// for blocked, or <c>*</c> for outstanding. Values that may be secrets are redacted. Pure: equal plans produce equal
/// lines.
/// </summary>
public static class PlanPrinter
{
    internal const int MaxValueLength = 128;

    /// <summary>Leaves room for one entry of a list, such as an ACL with all its operations.</summary>
    private const int MaxObjectLength = 320;

    /// <summary>
    /// Returns the blocks, separated by empty lines and without a summary. An empty plan has no lines.
    /// </summary>
    /// <param name="describe">Returns further remarks about a change, without indentation.</param>
    /// <param name="outline">Returns the effects to print.</param>
    public static IEnumerable<PlanLine> Print(
        Plan plan,
        Func<Change, IEnumerable<string>> describe,
        Func<Change, ChangeOutline> outline
    ) =>
        plan
            .Changes.Select(change =>
                PrintBlock(change, outline(change)).Concat(describe(change).Select(remark => Remark(remark)))
            )
            .Concat(plan.Outstanding.Select(Print))
            .SelectMany((block, index) => index == 0 ? block : block.Prepend(new PlanLine("")));

    /// <summary>Returns one block for each resource that has follow-ups, each after an empty line.</summary>
    public static IEnumerable<PlanLine> Print(IEnumerable<FollowUp> followUps) =>
        followUps
            .GroupBy(followUp => followUp.Resource)
            .SelectMany(same =>
                same.Select(followUp => Remark(followUp.Describe(), PlanLineKind.Detail))
                    .Prepend(new PlanLine($"> as needed for {same.Key}"))
                    .Prepend(new PlanLine(""))
            );

    public static IEnumerable<PlanLine> PrintBlock(Change change, ChangeOutline outline) =>
        [
            new(Headline(change), StyleOf(change).Kind),
            .. outline.Fields.Select(delta => new PlanLine("    " + Print(delta))),
            .. PrintEffects(change, outline),
            .. PrintRemarks(change),
        ];

    /// <summary>Returns the first line of a block, such as <c>~ update KafkaCluster/streaming/orders</c>.</summary>
    public static string Headline(Change change) =>
        $"{StyleOf(change).Symbol} {OperationName(change.Operation)} {change.Key}";

    /// <summary>Returns the operation in lowercase, such as <c>create</c>, <c>update</c> or <c>delete</c>.</summary>
    public static string OperationName(ChangeOperation operation) => operation.ToString().ToLowerInvariant();

    /// <summary>
    /// Returns text such as <c>spec.brokers.replicas: 3 → 5</c>. A long value is truncated, and a multiline value is
    /// replaced by its line count.
    /// </summary>
    public static string Print(FieldDelta delta)
    {
        var redacted = Redaction.Of(delta);
        return $"{redacted.Path}: {Print(redacted.Before)} → {Print(redacted.After)}";
    }

    /// <summary>Returns one line that counts the changes by operation.</summary>
    public static string Summary(Plan plan)
    {
        if (plan.Outstanding.IsEmpty)
            return plan.IsEmpty ? "no changes: the live state matches the desired state" : SummarizeChanges(plan);
        var outstanding = $"{plan.Outstanding.Length} outstanding";
        return plan.IsEmpty ? outstanding : $"{SummarizeChanges(plan)}; {outstanding}";
    }

    private static IEnumerable<PlanLine> Print(OutstandingWork work)
    {
        yield return new PlanLine($"* outstanding {work.Key}", PlanLineKind.Update);
        if (!work.Effects.IsEmpty)
            yield return Remark("effects");
        foreach (var (index, effect) in work.Effects.Index())
            yield return Remark($"  {index + 1}. {effect.Describe()}");
        var state = work.State.ToString().ToLowerInvariant();
        yield return Remark(work.Reason is null ? state : $"{state}: {work.Message} [{work.Reason}]");
    }

    private static string SummarizeChanges(Plan plan)
    {
        var allowed = plan.Changes.Where(change => change.Blocked is null || change.IsScheduled).ToList();
        var parts = Enum.GetValues<ChangeOperation>()
            .Select(operation =>
                (Count: allowed.Count(change => change.Operation == operation), Word: OperationName(operation))
            )
            .Where(part => part.Count > 0)
            .Select(part => $"{part.Count} to {part.Word}")
            .ToList();
        var blocked = plan.Changes.Length - allowed.Count;
        var restarts = allowed.SelectMany(change => change.Effects).Sum(effect => effect.CountRestarts());
        var nodes = allowed.Sum(change =>
            change.Effects.SelectMany(effect => effect.ListRestartedPods()).Distinct(StringComparer.Ordinal).Count()
        );
        var delayed = allowed.Count(change => change.IsScheduled);
        return string.Join(", ", parts.Concat(blocked > 0 ? [$"{blocked} blocked"] : []))
            + (delayed > 0 ? $"; {delayed} delayed" : "")
            + (nodes > 0 ? $"; {Rules.Print.Count(nodes, "node")} to restart" : "")
            + (restarts > nodes ? $", with up to {restarts} restarts in total" : "");
    }

    private static (char Symbol, PlanLineKind Kind) StyleOf(Change change) =>
        change switch
        {
            { Blocked: not null, IsScheduled: false } => ('!', PlanLineKind.Danger),
            { Operation: ChangeOperation.Create } => ('+', PlanLineKind.Creation),
            { Operation: ChangeOperation.Delete } => ('-', PlanLineKind.Danger),
            _ => ('~', PlanLineKind.Update),
        };

    private static PlanLine Remark(string text, PlanLineKind kind = PlanLineKind.Plain) => new("  " + text, kind);

    private static IEnumerable<PlanLine> PrintEffects(Change change, ChangeOutline outline)
    {
        if (!outline.Effects.IsEmpty)
            yield return Remark(
                change.Blocked is null || change.IsScheduled ? "effects" : "effects if it were allowed"
            );
        foreach (var (index, effect) in outline.Effects.Index())
            yield return Remark($"  {index + 1}. {effect}");
        if (outline.GeneratedObjects is { } counts)
            yield return Remark($"generated objects: {counts} (listed with --details)", PlanLineKind.Detail);
    }

    private static IEnumerable<PlanLine> PrintRemarks(Change change)
    {
        foreach (var hazard in change.Hazards)
            yield return Remark($"risk: {hazard}", PlanLineKind.Danger);
        if (DescribeCause(change) is { } cause)
            yield return Remark(cause);
        if (change.Desired is { Location.Length: > 0 } desired)
            yield return Remark($"from {desired.Location}", PlanLineKind.Detail);
        if (change.Blocked is { } blocked)
        {
            var (state, kind) = change.IsScheduled ? ("delayed", PlanLineKind.Plain) : ("blocked", PlanLineKind.Danger);
            yield return Remark($"{state}: {blocked.Explanation} [{blocked.Code}]", kind);
        }
    }

    private static string? DescribeCause(Change change)
    {
        var origin = change.Desired is { IsUnmanaged: false } ? "requested" : "not managed by Git: applied";
        return change.Cause switch
        {
            Cause.FromKubectl { Reason: { } reason } => $"requested by a worker, because {reason}",
            Cause.FromKubectl kubectl => $"{origin} by {List(kubectl.Managers)}",
            Cause.FromDrift drift => $"drift: changed by {List(drift.Managers)}",
            _ => null,
        };

        static string List(IReadOnlyList<string> managers) =>
            managers.Count == 0 ? "an unknown client" : string.Join(", ", managers);
    }

    /// <summary>Formats one value of a field, which the caller must have redacted.</summary>
    public static string Print(JsonElement? value) =>
        value switch
        {
            null => "absent",
            { ValueKind: JsonValueKind.String } text => Print(text.GetString()!),
            { ValueKind: JsonValueKind.Object } entry => Rules.Print.Truncate(ToReadableJson(entry), MaxObjectLength),
            { } other => Rules.Print.Truncate(ToReadableJson(other), MaxValueLength),
        };

    private static string Print(string text) =>
        text.AsSpan().TrimEnd('\n').Count('\n') is > 0 and var lineBreaks
            ? $"text of {lineBreaks + 1} lines"
            : Rules.Print.Value(text);

    /// <summary>The default encoder writes quotes and other punctuation as Unicode escapes.</summary>
    private static string ToReadableJson(JsonElement value)
    {
        var json = value.GetRawText();
        return json.Contains(@"\u", StringComparison.Ordinal)
            ? JsonSerializer.Serialize(value, ResourceJson.RelaxedEscaping)
            : json;
    }
}
