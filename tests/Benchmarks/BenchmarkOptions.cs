namespace GitOpsKafka.Benchmarks;

/// <summary>The size and the number of repetitions of a benchmark. Immutable.</summary>
/// <param name="Count">The number of KafkaTopics, at least 1. The default is 1,000.</param>
/// <param name="Runs">
/// How often to repeat a measurement that takes seconds, at least 1. The report shows the median. The default is 3.
/// </param>
internal sealed record BenchmarkOptions(int Count, int Runs)
{
    public const string Usage = "--count N, --runs N, --only STAGE";

    /// <summary>The only stage to run, for a benchmark that has stages. Null runs all of them.</summary>
    public string? Stage { get; init; }

    public bool Includes(string stage) => Stage is null || Stage == stage;

    /// <summary>Returns the options as command-line arguments.</summary>
    public override string ToString() => $"--count {Count} --runs {Runs}{(Stage is null ? "" : $" --only {Stage}")}";

    /// <summary>Parses the command-line arguments.</summary>
    /// <returns>The options, or null if an argument is unknown or invalid.</returns>
    public static BenchmarkOptions? Parse(IReadOnlyList<string> args)
    {
        var options = new BenchmarkOptions(1_000, 3);
        for (var i = 0; i < args.Count; i++)
        {
            BenchmarkOptions? next = args[i] switch
            {
                "--only" => ++i < args.Count ? options with { Stage = args[i] } : null,
                "--count" => ParsePositive(args, ++i) is { } count ? options with { Count = count } : null,
                "--runs" => ParsePositive(args, ++i) is { } runs ? options with { Runs = runs } : null,
                _ => null,
            };
            if (next is null)
                return null;
            options = next;
        }

        return options;
    }

    private static int? ParsePositive(IReadOnlyList<string> args, int index) =>
        index < args.Count && int.TryParse(args[index], out var number) && number > 0 ? number : null;
}
