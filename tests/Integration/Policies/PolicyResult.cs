using System.Text.RegularExpressions;

namespace GitOpsKafka.Tests.Integration.Policies;

/// <summary>The rules that deny a manifest on one path, and the policy rules that only warn. Immutable.</summary>
/// <param name="Errors">Sorted rule ids, separated by spaces.</param>
/// <param name="Warnings">The same for warnings. Empty if there are errors.</param>
internal sealed partial record PolicyResult(string Errors, string Warnings)
{
    public bool IsAllowed => Errors.Length == 0;

    /// <summary>
    /// An exceeded budget is PO-08 on the cluster in a commit, and PO-07 on the topic in a single request. Only errors
    /// are traced back from the cluster to a file, so warnings about budgets are left out.
    /// </summary>
    public static PolicyResult Of(IEnumerable<string> errors, IEnumerable<string> warnings)
    {
        var denials = Join(errors.Select(rule => rule == "PO-08" ? "PO-07" : rule));
        var remarks = warnings.Where(rule => rule.StartsWith("PO-", StringComparison.Ordinal) && rule != "PO-07");
        return new PolicyResult(denials, denials.Length == 0 ? Join(remarks) : "");

        static string Join(IEnumerable<string> rules) =>
            string.Join(' ', rules.Distinct().Order(StringComparer.Ordinal));
    }

    /// <summary>Returns the ids of the rules that a message cites.</summary>
    public static IEnumerable<string> RulesIn(string message) =>
        RuleId().Matches(message).Select(match => match.Groups["id"].Value);

    [GeneratedRegex(@"\[(?<id>[A-Z]+-[0-9]+)\]", RegexOptions.ExplicitCapture)]
    private static partial Regex RuleId();
}
