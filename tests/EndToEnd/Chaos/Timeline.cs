namespace GitOpsKafka.Tests.EndToEnd.Chaos;

/// <summary>
/// Prints what happens in a chaos run. Each line is also appended to a file immediately, so that it survives an
/// interrupted run. Thread-safe.
/// </summary>
internal sealed class Timeline(string file, ITestOutputHelper output)
{
    private readonly Lock _gate = new();

    public static string Format(TimeSpan duration) =>
        string.Create(CultureInfo.InvariantCulture, $"{duration.TotalSeconds:0.0} s");

    /// <summary>Formats a time in UTC, as the logs of the pods do.</summary>
    public static string Format(DateTimeOffset time) =>
        time.UtcDateTime.ToString("HH:mm:ss.f", CultureInfo.InvariantCulture);

    public void Add(string category, string text)
    {
        var line = $"{Format(DateTimeOffset.UtcNow)}  {category, -8}  {text}";
        lock (_gate)
        {
            File.AppendAllText(file, line + "\n");
            output.WriteLine(line);
        }
    }
}
