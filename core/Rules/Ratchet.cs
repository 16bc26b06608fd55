using System.Text.RegularExpressions;

namespace GitOpsKafka.Core.Rules;

/// <summary>Implements validation ratcheting: a violation that already existed does not deny an update. Pure.</summary>
internal static partial class Ratchet
{
    /// <summary>Downgrades each denial that the old object also had to a warning.</summary>
    /// <param name="violations">The violations of the transition and of the new object.</param>
    /// <param name="oldViolations">The violations of the old object.</param>
    public static IEnumerable<Violation> DowngradeExisting(
        IReadOnlyCollection<Violation> violations,
        IEnumerable<Violation> oldViolations
    )
    {
        var oldDenials = oldViolations.Where(IsDenial).ToHashSet();
        var moved = oldDenials.Except(violations).CountBy(Fingerprint).ToDictionary();
        return
        [
            .. violations.Select(violation =>
                IsDenial(violation) && (oldDenials.Contains(violation) || TryConsume(moved, Fingerprint(violation)))
                    ? violation with
                    {
                        Severity = Severity.Warn,
                    }
                    : violation
            ),
        ];
    }

    private static bool IsDenial(Violation violation) => violation.Severity == Severity.Deny;

    /// <summary>
    /// Each old violation excuses only one new violation, so an invalid value that is copied to a second list item is
    /// denied.
    /// </summary>
    private static bool TryConsume(Dictionary<string, int> remaining, string fingerprint)
    {
        if (remaining.GetValueOrDefault(fingerprint) == 0)
            return false;
        remaining[fingerprint]--;
        return true;
    }

    /// <summary>
    /// Identifies a violation without its list indexes, because they shift when an earlier item is added or removed.
    /// </summary>
    private static string Fingerprint(Violation violation) =>
        $"{ListIndex().Replace(violation.ToString(), "[]")} {violation.HiddenValueHash}";

    [GeneratedRegex(@"\[[0-9]+\]")]
    private static partial Regex ListIndex();
}
