using System.Net;
using GitOpsKafka.Core.Planning.Outlines;

namespace GitOpsKafka.Cli.Output;

/// <summary>
/// Formats a plan as a pull request comment: a summary, the changes that need attention, and a collapsible section for
/// each change. Values that may be secrets are redacted. Pure.
/// </summary>
internal static class PlanMarkdown
{
    /// <summary>
    /// The maximum size in UTF-8. GitHub accepts 65,536 characters, and a CI job may add its own header or footer.
    /// </summary>
    internal const int MaxBytes = 60_000;

    private const int MaxAttentionBytes = 20_000;
    private const int MaxOutstandingBytes = 5_000;
    private const int MaxNoteBytes = 200;
    private const int MaxFields = 30;
    private const int MaxRemarks = 30;
    private const string Title = "## GitOpsKafka plan\n\n";

    /// <param name="describe">Returns further remarks about a change.</param>
    /// <param name="outline">Returns the effects to print. By default, all effects are listed.</param>
    public static string Of(
        Plan plan,
        Commit commit,
        PlanNotices notices,
        Func<Change, IEnumerable<string>> describe,
        Func<Change, ChangeOutline>? outline = null
    )
    {
        outline ??= ChangeOutline.Detailed;
        var source = MarkdownText.Span(commit.Source.ToString());
        var text = new StringBuilder($"{Title}Source {source}: **{notices.Summarize(plan)}**\n");
        // The sort is stable, so changes of equal rank stay in apply order.
        var changes = plan
            .Changes.OrderByDescending(change => change.Blocked is not null)
            .ThenByDescending(change => change.Risk)
            .ToList();
        List<string> attention =
        [
            .. notices.Notes.Select(note => $"- **Note:** {MarkdownText.Span(note)}\n"),
            .. notices.Unknown.Select(server => $"- **Unknown:** {MarkdownText.Span(server)}\n"),
            .. notices.Denials.Select(denial => $"- **The webhook will deny** {MarkdownText.Span(denial)}\n"),
            .. notices.Rejections.Select(rejection =>
                $"- **{Capitalize(rejection.Server)} will reject** {MarkdownText.Span(rejection.Text)}\n"
            ),
            .. changes
                .Where(change => LabelOf(change) is not null)
                .Select(change => AttentionItem(change, outline(change), describe)),
            .. from change in changes
            let remark = notices.RemarkOf(change)
            where remark is not null && LabelOf(change) is null
            select $"- **Note:** {MarkdownText.Span($"{change.Key}: {remark}")}\n",
            .. notices.Unchecked.Select(risk => $"- **Not checked:** {MarkdownText.Span(risk)}\n"),
            .. notices.ListedWarnings.Select(warning => $"- **Warning:** {MarkdownText.Span(warning)}\n"),
        ];
        text.Append(Section("Needs attention", attention, attention.Count, "item", MaxAttentionBytes));
        if (notices.WarningCount is { } count)
            text.Append('\n').Append(count).Append('\n');
        var work = plan.Outstanding.Select(OutstandingItem);
        var outstanding = Section("Outstanding", work, plan.Outstanding.Length, "earlier change", MaxOutstandingBytes);
        var available = MaxBytes - Encoding.UTF8.GetByteCount(text.ToString() + outstanding);
        var details = changes.Select(change => Details(change, outline(change), describe));
        return text.Append(Section("Changes", details, changes.Count, "change", available))
            .Append(outstanding)
            .ToString();
    }

    /// <summary>Formats the problems of manifests that cannot be planned.</summary>
    public static string OfErrors(IReadOnlyList<string> problems)
    {
        var header = Title + "**The manifests have errors, so the commit would be rejected.**\n";
        var items = problems.Select(problem => $"- {MarkdownText.Span(problem)}\n");
        return header + Section("Problems", items, problems.Count, "problem", MaxBytes - header.Length);
    }

    /// <summary>Returns a heading with the whole items that fit, and a note that counts the others.</summary>
    private static string Section(string heading, IEnumerable<string> items, int count, string noun, int maxBytes)
    {
        if (count == 0)
            return "";
        var text = new StringBuilder($"\n### {heading}\n\n");
        var bytes = text.Length + MaxNoteBytes;
        var omitted = count;
        foreach (var item in items)
        {
            bytes += Encoding.UTF8.GetByteCount(item);
            if (bytes > maxBytes)
                break;
            text.Append(item);
            omitted--;
        }

        if (omitted == 0)
            return text.ToString();
        return $"{text}\n> **Truncated:** {Print.Count(omitted, noun)} did not fit into a comment. "
            + "Run `gitopskafka plan` for the full output.\n";
    }

    /// <returns>Null for a change that needs no attention.</returns>
    private static string? LabelOf(Change change) =>
        change switch
        {
            { Blocked: not null, IsScheduled: false } => "Blocked",
            { Risk: RiskClass.Safe } => null,
            _ => Capitalize(string.Join(", ", change.Hazards.Reverse().Select(hazard => Hazard.NameOf(hazard.Risk)))),
        };

    private static string Capitalize(string text) => char.ToUpperInvariant(text[0]) + text[1..];

    private static string AttentionItem(
        Change change,
        ChangeOutline outline,
        Func<Change, IEnumerable<string>> describe
    )
    {
        var operation = PlanPrinter.OperationName(change.Operation);
        var headline = $"- **{LabelOf(change)}:** {operation} {MarkdownText.Span(change.Key.ToString())}\n";
        var remarks = change.Hazards.Reverse().Select(hazard => hazard.Cause).OfType<string>().Concat(describe(change));
        if (change.Blocked is { } block)
            remarks = remarks.Prepend($"[{block.Code}] {block.Explanation}");
        var lines = Limit(remarks, 5);
        // The headline of a deletion already says what happens.
        if (change is { Blocked: null, Operation: not ChangeOperation.Delete })
            lines.InsertRange(0, Limit(outline.Effects, 5));
        return headline + string.Concat(lines.Select(line => $"  - {MarkdownText.Span(line)}\n"));
    }

    private static string OutstandingItem(OutstandingWork work)
    {
        var reason = work.Reason is null ? "" : $": {MarkdownText.Span($"[{work.Reason}] {work.Message}")}";
        return $"- **{work.State}** {MarkdownText.Span(work.Key.ToString())}{reason}\n";
    }

    private static string Details(Change change, ChangeOutline outline, Func<Change, IEnumerable<string>> describe)
    {
        var label = LabelOf(change) is { } risk ? $" <b>{risk}</b>" : "";
        var headline = WebUtility.HtmlEncode(PlanPrinter.Headline(change));
        var text = new StringBuilder($"<details><summary><code>{headline}</code>{label}</summary>\n\n");
        if (!outline.Fields.IsEmpty)
        {
            var diff = outline.Fields.Take(MaxFields).SelectMany(DiffLines);
            if (outline.Fields.Length > MaxFields)
                diff = diff.Append($"  … and {Print.Count(outline.Fields.Length - MaxFields, "more field")}");
            text.Append(MarkdownText.Block("diff", diff)).Append('\n');
        }

        // The text form without its headline and fields has the effects, the risk and the location.
        List<string> remarks =
        [
            .. Limit(
                PlanPrinter.PrintBlock(change, outline with { Fields = [] }).Skip(1).Select(line => line.Text),
                MaxRemarks
            ),
            .. Limit(describe(change), MaxRemarks).Select(remark => "  " + remark),
        ];
        if (remarks.Count > 0)
            text.Append(MarkdownText.Block("text", remarks)).Append('\n');
        return text.Append("</details>\n\n").ToString();
    }

    private static IEnumerable<string> DiffLines(FieldDelta delta)
    {
        var redacted = Redaction.Of(delta);
        if (redacted.Before is not null)
            yield return $"- {redacted.Path}: {PlanPrinter.Print(redacted.Before)}";
        if (redacted.After is not null)
            yield return $"+ {redacted.Path}: {PlanPrinter.Print(redacted.After)}";
    }

    private static List<string> Limit(IEnumerable<string> lines, int maxCount)
    {
        var all = lines.ToList();
        if (all.Count <= maxCount)
            return all;
        return [.. all.Take(maxCount), $"  … and {Print.Count(all.Count - maxCount, "more line")}"];
    }
}
