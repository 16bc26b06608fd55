namespace GitOpsKafka.TestCluster;

/// <summary>An Apache Kafka installation: a folder that contains bin and libs. Immutable.</summary>
/// <param name="Version">The Kafka version, such as 4.3.1.</param>
/// <param name="Home">The installation folder.</param>
/// <param name="Java">The path of the java executable, version 17 or later.</param>
public sealed record KafkaDistribution(Version Version, string Home, string Java)
{
    /// <summary>The JVM options that replace the class data archive of the tools, or null to load it.</summary>
    internal IReadOnlyList<string>? ToolJavaOptions { get; init; }

    /// <summary>
    /// The value of KAFKA_JVM_PERFORMANCE_OPTS for the scripts in <c>bin</c>. A process of a test runs for seconds, so
    /// it uses only the fast JIT tier.
    /// </summary>
    public string PerformanceOptions =>
        "-XX:+UseSerialGC -XX:TieredStopAtLevel=1 "
        + string.Join(' ', ToolJavaOptions ?? KafkaClassArchives.ToolOptions(this));

    /// <summary>Runs one of Kafka's command-line tools, such as <c>kafka-features.sh</c>.</summary>
    public Task<ToolRun> RunToolAsync(
        string script,
        string? input,
        CancellationToken cancellationToken,
        params IEnumerable<string> arguments
    ) =>
        ToolRun.RunAsync(
            Path.Combine(Home, "bin", script),
            arguments,
            cancellationToken,
            new Dictionary<string, string?>(StringComparer.Ordinal)
            {
                ["KAFKA_HEAP_OPTS"] = "-Xmx128m",
                ["KAFKA_JVM_PERFORMANCE_OPTS"] = PerformanceOptions,
                ["LOG_DIR"] = Path.GetTempPath(),
                ["PATH"] = Path.GetDirectoryName(Java) + ":" + Environment.GetEnvironmentVariable("PATH"),
            },
            input: input
        );
}
