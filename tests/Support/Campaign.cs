namespace GitOpsKafka.Tests.Support;

/// <summary>
/// One run of a randomized fault test, with its seed and a table of results. Adding rows is not thread-safe.
/// </summary>
internal sealed class Campaign
{
    private readonly List<string[]> _rows = [];

    public Campaign(string name)
    {
        Name = name;
        Seed = int.TryParse(
            Environment.GetEnvironmentVariable("GITOPSKAFKA_SEED"),
            CultureInfo.InvariantCulture,
            out var seed
        )
            ? seed
            : Environment.TickCount;
        Random = new Random(Seed);
    }

    /// <summary>Whether the long variants of the tests are enabled.</summary>
    public static bool IsSoak { get; } = Environment.GetEnvironmentVariable("GITOPSKAFKA_SOAK") == "1";

    public string Name { get; }

    /// <summary>The random seed. Set GITOPSKAFKA_SEED to this value to repeat the same choices.</summary>
    public int Seed { get; }

    public Random Random { get; }

    public void AddRow(params object[] cells) =>
        _rows.Add([.. cells.Select(cell => Convert.ToString(cell, CultureInfo.InvariantCulture) ?? "")]);

    public override string ToString()
    {
        var text = new StringBuilder($"{Name}, seed {Seed}{(IsSoak ? ", soak" : "")}\n");
        var widths = Enumerable
            .Range(0, _rows.Count == 0 ? 0 : _rows.Max(row => row.Length))
            .Select(column => _rows.Max(row => row.Length > column ? row[column].Length : 0))
            .ToList();
        foreach (var row in _rows)
            text.AppendLine(
                "  " + string.Join("  ", row.Select((cell, column) => cell.PadRight(widths[column]))).TrimEnd()
            );
        return text.ToString();
    }
}
