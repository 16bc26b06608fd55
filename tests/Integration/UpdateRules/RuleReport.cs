using System.Text.RegularExpressions;

namespace GitOpsKafka.Tests.Integration.UpdateRules;

/// <summary>The messages of the rules that a user gets for one edit. Each ends with its rule id. Immutable.</summary>
internal sealed partial record RuleReport(IReadOnlyList<string> Denials, IReadOnlyList<string> Warnings)
{
    public static RuleReport OfKubectl(ToolRun run)
    {
        // The webhook splits a long warning into several.
        var lines = run.Error.Replace("…\nWarning: …", "").Split('\n').Where(line => RuleId.IsMatch(line));
        var byWarning = lines.ToLookup(
            line => line.StartsWith("Warning: ", StringComparison.Ordinal),
            line => KubectlPrefix.Replace(line, "")
        );
        Assert.True(byWarning[false].Any() == (run.ExitCode != 0), run.Error);
        return new RuleReport([.. byWarning[false]], [.. byWarning[true]]);
    }

    /// <param name="plan">The output of <c>plan -o json</c>.</param>
    public static RuleReport OfPlan(JsonElement plan, ResourceKey resource)
    {
        var prefix = $"{resource}: ";
        return new RuleReport(Read("denials"), Read("warnings"));

        string[] Read(string field) =>
            [
                .. from message in plan.GetProperty(field).Deserialize<string[]>()!
                where message.StartsWith(prefix, StringComparison.Ordinal)
                select message[prefix.Length..],
            ];
    }

    /// <returns>Null unless the event requests or blocks a change.</returns>
    public static RuleReport? OfEvent(PlatformEvent data) =>
        data switch
        {
            PlatformEvent.ChangeRequested request => new RuleReport(request.Denials ?? [], request.Warnings ?? []),
            PlatformEvent.ChangeBlocked block => new RuleReport(block.Denials ?? [], block.Warnings ?? []),
            _ => null,
        };

    public static IEnumerable<string> RuleIdsOf(IEnumerable<string> messages) =>
        messages.Select(message => RuleId.Match(message).Groups[1].Value).Distinct().Order(StringComparer.Ordinal);

    public override string ToString() =>
        string.Join(
            '\n',
            [.. Denials.Select(text => $"denial: {text}"), .. Warnings.Select(text => $"warning: {text}")]
        );

    [GeneratedRegex(@"\[([A-Z]+-\d+)\]$")]
    private static partial Regex RuleId { get; }

    [GeneratedRegex("""^(Warning: |\* |The \w+ "[^"]+" is invalid: )""")]
    private static partial Regex KubectlPrefix { get; }
}
