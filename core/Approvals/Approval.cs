namespace GitOpsKafka.Core.Approvals;

/// <summary>
/// A value of the annotation <c>gitopskafka.io/approve</c>, such as <c>retention.ms=86400000 until 2027-02-01</c>.
/// Immutable. See decision 0091.
/// </summary>
/// <param name="Result">The approved results, separated by spaces.</param>
/// <param name="End">The first instant at which the approval no longer counts. A date includes that day in UTC.</param>
public sealed record Approval(string Result, DateTimeOffset End)
{
    /// <summary>The result of a deletion.</summary>
    public const string Deletion = "delete";

    /// <summary>The result of a deletion without its delay.</summary>
    public const string ImmediateDeletion = "delete now";

    /// <summary>Precedes the target in the result of a finalization.</summary>
    public const string FinalizationPrefix = "finalize=";

    /// <summary>The value in the result of a setting that is removed.</summary>
    private const string Default = "default";

    private const string Separator = " until ";
    private const string DateFormat = "yyyy-MM-dd";
    private const string TimeFormat = "yyyy-MM-dd'T'HH:mm:ssK";

    /// <summary>The time that a suggested approval leaves for the review of a pull request.</summary>
    private static readonly TimeSpan ReviewTime = TimeSpan.FromDays(14);

    public bool IsOnlyFinalization =>
        PartsOf(Result).All(part => part.StartsWith(FinalizationPrefix, StringComparison.Ordinal));

    /// <returns>Null if the value has no result or no valid end.</returns>
    public static Approval? Parse(string? value)
    {
        if (value?.Split(Separator, StringSplitOptions.TrimEntries) is not [{ Length: > 0 } result, var end])
            return null;
        if (TimeText.TryParseExact(end, DateFormat) is { Year: < 9999 } date)
            return new Approval(result, date.AddDays(1));
        return TimeText.TryParseExact(end, TimeFormat) is { } time ? new Approval(result, time) : null;
    }

    /// <summary>Returns the approval in the annotations of a live object, or null.</summary>
    public static Approval? Of(KubeObject live) => Parse(live.Annotation(MetadataKeys.Approve));

    /// <summary>Returns the approval in the annotations of a resource, or null.</summary>
    public static Approval? Of(Resource resource) =>
        Parse(resource.Metadata.Annotations.GetValueOrDefault(MetadataKeys.Approve));

    /// <summary>Returns the line that approves a result, for a message that must not change with the time.</summary>
    public static string LineFor(string result) => $"{MetadataKeys.Approve}: {result}{Separator}YYYY-MM-DD";

    /// <summary>Returns the value to put into a manifest.</summary>
    /// <param name="current">The value that the resource has, which cannot count again.</param>
    public static string Suggest(string result, DateTimeOffset now, string? current)
    {
        var value = Until(now + ReviewTime);
        return value == current ? Until((now + ReviewTime).AddDays(1)) : value;

        string Until(DateTimeOffset end) =>
            result + Separator + end.UtcDateTime.ToString(DateFormat, CultureInfo.InvariantCulture);
    }

    /// <summary>Returns the result that a setting has a value. A list of values loses its spaces.</summary>
    public static string OfSetting(string key, string? value) => string.Concat($"{key}={value ?? Default}".Split());

    /// <summary>Returns whether a result removes a setting, so that it does not show the new value.</summary>
    public static bool NamesDefault(string result) =>
        result.Split(' ').Any(part => part.EndsWith($"={Default}", StringComparison.Ordinal));

    /// <summary>Returns whether every part of a result is approved.</summary>
    public bool Covers(string result) => !PartsOf(result).Except(PartsOf(Result), StringComparer.Ordinal).Any();

    /// <summary>Returns whether a result is approved at a time.</summary>
    public bool Covers(string result, DateTimeOffset now) => now < End && Covers(result);

    public override string ToString() => Result + Separator + DeletionDelays.Format(End);

    private static string[] PartsOf(string result) => result.Split(' ', StringSplitOptions.RemoveEmptyEntries);
}
