namespace GitOpsKafka.Core.Kinds.Clusters.Rolling;

/// <summary>
/// The number of brokers that can restart concurrently, from <c>spec.rolling.maxUnavailable</c>. Immutable.
/// </summary>
/// <param name="Max">1 or more; <see cref="int.MaxValue"/> for a whole rack.</param>
public sealed record BatchSize(int Max)
{
    private const string Rack = "rack";

    public static BatchSize One { get; } = new(1);

    public static BatchSize WholeRack { get; } = new(int.MaxValue);

    /// <returns>Null when the text is neither a number from 1 to 1000 nor <c>rack</c>.</returns>
    public static BatchSize? TryParse(ConfigValue? text) =>
        text is null ? One
        : text.Text == Rack ? WholeRack
        : int.TryParse(text.Text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
        && number is >= 1 and <= 1000
            ? new BatchSize(number)
        : null;
}
