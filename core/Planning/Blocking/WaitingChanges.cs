using System.Text.RegularExpressions;

namespace GitOpsKafka.Core.Planning.Blocking;

/// <summary>
/// Adds the values and the risks of a change to a block whose remedy applies that change, such as a suspension. The
/// block is all that the status of a resource reports about the change. Pure.
/// </summary>
internal static partial class WaitingChanges
{
    private const int MaxListedFields = 5;

    public static Change Describe(Change change)
    {
        if (change.Blocked is not { Code: PolicyGate.Paused or PolicyGate.DriftReportOnly } block)
            return change;

        var risks = string.Join(" and ", change.Hazards);
        // The explanation of reported drift already lists the fields.
        if (block.Code == PolicyGate.DriftReportOnly)
            return risks.Length == 0 ? change : With($"{block.Explanation}; applying the manifest risks {risks}");

        string?[] facts = [DescribeEdit(change), risks.Length == 0 ? null : $"risks {risks}"];
        var summary = string.Join(", and ", facts.OfType<string>());
        return summary.Length == 0 ? change : With($"the change {summary}; {block.Explanation}");

        Change With(string explanation) => change with { Blocked = block with { Explanation = explanation } };
    }

    private static string? DescribeEdit(Change change)
    {
        if (change.Operation == ChangeOperation.Delete)
            return "deletes the resource";
        if (change.Operation == ChangeOperation.Create || change.Deltas.IsEmpty)
            return null;

        return $"edits {Print.List(change.Deltas.Select(Redaction.Of).Select(Format), MaxListedFields)}";
    }

    private static string Format(FieldDelta delta) =>
        Format(delta.Before) is { } before && Format(delta.After) is { } after
            ? $"{delta.Path} ({before} → {after})"
            : delta.Path;

    /// <returns>Null for free text and for objects, which can be long or hold a secret under any key.</returns>
    private static string? Format(JsonElement? value)
    {
        if (value is not { } present)
            return "absent";
        var text = present.ValueKind == JsonValueKind.String ? present.GetString()! : present.GetRawText();
        return PlainValue().IsMatch(text) ? text : null;
    }

    /// <summary>Matches a boolean, a version, or a number with an optional unit.</summary>
    [GeneratedRegex(@"^(true|false|-?[0-9][0-9.]{0,19}([dhmskMGT]|ms|[KMGT]i)?)\z", RegexOptions.ExplicitCapture)]
    private static partial Regex PlainValue();
}
