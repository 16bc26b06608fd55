namespace GitOpsKafka.Queries.Topics;

/// <summary>
/// Checks the durations and sizes that a user has typed for <c>create topic</c> or into the form of the console. It
/// rejects each value that Kafka would read as much less than the user meant. Not thread-safe.
/// </summary>
public sealed class TopicSettings
{
    private const string RetentionMs = "retention.ms";
    private const string RetentionBytes = "retention.bytes";
    private const string NoLimit = "-1";

    /// <summary>Kafka's smallest segment. A lower number most likely lacks its unit.</summary>
    private const long MinPlainBytes = 1 << 20;

    private readonly Dictionary<string, string> _config = new(StringComparer.Ordinal);
    private readonly List<string> _errors = [];

    /// <summary>The valid settings, with their units.</summary>
    public IReadOnlyDictionary<string, string> Config => _config;

    /// <summary>One message for each rejected value. It starts with the name of the flag or the field.</summary>
    public IReadOnlyList<string> Errors => _errors;

    /// <summary>Adds Kafka's own keys. A plain number has the unit that its key names.</summary>
    public void AddConfig(string field, IReadOnlyDictionary<string, string> config)
    {
        foreach (var (key, text) in config)
        {
            var isPlain = ParseNumber(text) is not null;
            var problem = key.Split('.')[^1] switch
            {
                "ms" when !isPlain => CheckDuration(text),
                "bytes" when !isPlain => CheckSize(text),
                _ => null,
            };
            Add($"{field} {key}", key, text, problem);
        }
    }

    /// <param name="text">Null if the user has given none. A number needs a unit.</param>
    public void AddRetention(string field, string? text)
    {
        if (text is not null)
            Add(field, RetentionMs, text, text == NoLimit ? null : WithNoLimit(CheckDuration(text)));
    }

    /// <param name="text">Null if the user has given none. A small number needs a unit.</param>
    public void AddRetentionBytes(string field, string? text)
    {
        if (text is null)
            return;
        var isPlain = text == NoLimit || ParseNumber(text) >= MinPlainBytes;
        Add(field, RetentionBytes, text, isPlain ? null : WithNoLimit(CheckSize(text)));
    }

    private static long? ParseNumber(string text) =>
        long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var value) ? value : null;

    private static string? WithNoLimit(string? problem) => problem is null ? null : $"{problem}, or -1 for no limit";

    private static string? CheckDuration(string text) =>
        char.IsAsciiLetter(text.LastOrDefault()) && DurationText.TryParse(text) is not null
            ? null
            : "is not a duration; use a unit (d, h, m, s or ms), as in 7d or 1h30m";

    /// <summary>In a Kubernetes quantity, <c>m</c> means a thousandth, so <c>5000m</c> would be 5 bytes.</summary>
    private static string? CheckSize(string text) =>
        text is [.., 'k' or 'M' or 'G' or 'T' or 'P' or 'i'] && Quantity.TryParse(text, out var size) && size.Value >= 1
            ? null
            : "is not a size; use a unit (Ki, Mi, Gi, Ti, k, M, G or T), as in 500Mi or 10Gi";

    private void Add(string field, string key, string text, string? problem)
    {
        if (problem is not null)
            _errors.Add($"{field} {Print.Value(text)} {problem}");
        else if (!_config.TryAdd(key, text))
            _errors.Add($"{field} sets {key}, which the configuration also sets; remove one of them");
    }
}
