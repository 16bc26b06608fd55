namespace GitOpsKafka.TestCluster;

/// <summary>An Apache Kafka installation: a folder that contains bin and libs. Immutable.</summary>
/// <param name="Version">The Kafka version, such as 4.3.1.</param>
/// <param name="Home">The installation folder.</param>
/// <param name="Java">The path of the java executable, version 17 or later.</param>
public sealed record KafkaDistribution(Version Version, string Home, string Java)
{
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
                // A tool runs for about a second, so use only the fast JIT tier.
                ["KAFKA_JVM_PERFORMANCE_OPTS"] = "-XX:+UseSerialGC -XX:TieredStopAtLevel=1",
                ["LOG_DIR"] = Path.GetTempPath(),
                ["PATH"] = Path.GetDirectoryName(Java) + ":" + Environment.GetEnvironmentVariable("PATH"),
            },
            input: input
        );
}
