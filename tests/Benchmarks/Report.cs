namespace GitOpsKafka.Benchmarks;

/// <summary>
/// The results of a benchmark. They include the load average before and after the run, because results from a busy
/// machine are unreliable. Not thread-safe.
/// </summary>
internal sealed class Report(string name, BenchmarkOptions options)
{
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web) { WriteIndented = true };

    private readonly List<Row> _rows = [];
    private readonly string _loadBefore = ReadLoadAverage();

    public Row Add(string label, double value, string unit, string note = "")
    {
        var row = new Row(label, value, unit, note);
        _rows.Add(row);
        Console.WriteLine(FormatRow(row, label.Length));
        return row;
    }

    /// <summary>Adds the ratio of two rows, which must have the same unit.</summary>
    public void AddRatio(string label, Row numerator, Row denominator) =>
        Add(label, numerator.Value / denominator.Value, "times", $"{numerator.What} / {denominator.What}");

    public void Print()
    {
        var width = _rows.Max(row => row.What.Length);
        Console.WriteLine($"\n{name}: {options}");
        foreach (var row in _rows)
            Console.WriteLine(FormatRow(row, width));
        Console.WriteLine(
            $"{Environment.ProcessorCount} CPUs, load average {_loadBefore} before, {ReadLoadAverage()} after"
        );
    }

    /// <summary>Writes the report as JSON.</summary>
    /// <returns>The path of the file.</returns>
    public string Write()
    {
        var folder = Directory.CreateDirectory(Path.Combine(Checkout.Root, "artifacts", "bench")).FullName;
        var file = Path.Combine(folder, $"{name}.json");
        File.WriteAllText(
            file,
            JsonSerializer.Serialize(
                new
                {
                    benchmark = name,
                    at = TimeProvider.System.GetUtcNow(),
                    options,
                    processors = Environment.ProcessorCount,
                    runtime = Environment.Version.ToString(),
                    loadBefore = _loadBefore,
                    loadAfter = ReadLoadAverage(),
                    rows = _rows,
                },
                Json
            ) + "\n"
        );
        return file;
    }

    private static string FormatRow(Row row, int width) =>
        $"  {row.What.PadRight(width)}  {FormatNumber(row.Value), 12} {row.Unit, -10} {row.Note}".TrimEnd();

    private static string FormatNumber(double value) =>
        Math.Abs(value) switch
        {
            0 => "0",
            < 1 => value.ToString("0.0000"),
            < 100 => value.ToString("0.00"),
            _ => value.ToString("#,##0"),
        };

    /// <summary>Returns the load averages of the last 1, 5 and 15 minutes.</summary>
    private static string ReadLoadAverage() =>
        File.Exists("/proc/loadavg")
            ? string.Join(' ', File.ReadAllText("/proc/loadavg").Split(' ').Take(3))
            : "unknown";
}
