namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Fits warnings into the limits of the API server: 256 characters each and 4096 in total. Source:
/// https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#response.
/// </summary>
internal static class WarningList
{
    public const int MaxWarningLength = 256;
    public const int MaxTotalLength = 4096;

    // Leaves space for "+12345 more; run gitopskafka validate to see all"
    private const int SummaryLength = 64;

    public static ImmutableArray<string> Fit(IEnumerable<string> warnings)
    {
        var all = warnings
            .Distinct(StringComparer.Ordinal)
            .Select(warning => Split(ReplaceControlCharacters(warning)).ToArray())
            .ToArray();
        if (all.Sum(pieces => pieces.Sum(piece => piece.Length)) <= MaxTotalLength)
            return [.. all.SelectMany(pieces => pieces)];
        var remaining = MaxTotalLength - SummaryLength;
        var kept = all.TakeWhile(pieces => (remaining -= pieces.Sum(piece => piece.Length)) >= 0).ToArray();
        return
        [
            .. kept.SelectMany(pieces => pieces),
            $"+{all.Length - kept.Length} more; run gitopskafka validate to see all",
        ];
    }

    /// <summary>
    /// Replaces control characters, because a warning is sent in an HTTP header, which cannot contain line breaks.
    /// </summary>
    private static string ReplaceControlCharacters(string warning) =>
        string.Concat(warning.Select(c => char.IsControl(c) ? ' ' : c));

    /// <summary>Splits a long warning into several warnings, at word boundaries where possible.</summary>
    private static IEnumerable<string> Split(string warning)
    {
        while (warning.Length > MaxWarningLength)
        {
            var end = warning.LastIndexOf(' ', MaxWarningLength - 1);
            if (end < MaxWarningLength / 2)
                end = char.IsHighSurrogate(warning[MaxWarningLength - 2]) ? MaxWarningLength - 2 : MaxWarningLength - 1;
            yield return $"{warning[..end]}…";
            warning = $"…{warning[end..]}";
        }

        yield return warning;
    }
}
