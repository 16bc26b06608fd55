using System.ComponentModel.DataAnnotations;

namespace GitOpsKafka.Clients.Hosting;

/// <summary>
/// Limits a <see cref="TimeSpan"/> option to an inclusive range. The limits, and the error message, use the format of
/// <see cref="GoDuration"/>.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class DurationRangeAttribute(string shortest, string longest)
    : RangeAttribute(typeof(TimeSpan), ToTimeSpanText(shortest), ToTimeSpanText(longest))
{
    public string Shortest { get; } = shortest;

    public string Longest { get; } = longest;

    public override string FormatErrorMessage(string name) =>
        $"The field {name} must be between {Shortest} and {Longest}.";

    private static string ToTimeSpanText(string limit) =>
        GoDuration.TryParse(limit)?.ToString() ?? throw new ArgumentException(GoDuration.Hint, nameof(limit));
}
