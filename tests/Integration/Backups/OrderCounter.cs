namespace GitOpsKafka.Tests.Integration.Backups;

/// <summary>Two instances of the Kafka Streams application in <c>OrderCounter.java</c>. Disposing kills them.</summary>
internal sealed class OrderCounter : IAsyncDisposable
{
    public const string Group = "counter";
    public const string Input = "orders";
    public const string Output = "counted-orders";
    public const string Repartition = "counter-counts-repartition";

    private const string ClassPathVariable = "KAFKA_STREAMS_CLASSPATH";

    private readonly TempFolder _folder = new("streams");
    private readonly ChildProcess[] _instances;

    /// <summary>With different commit intervals, one instance often commits behind the other's transaction.</summary>
    public OrderCounter(string bootstrap) => _instances = [Start(bootstrap, 100), Start(bootstrap, 1500)];

    public static string? SkipReason =>
        TestDependencies.Current.KafkaSkipReason
        ?? (
            FindClassPath() is null
                ? $"The Kafka distribution has no kafka-streams jar. Set {ClassPathVariable}."
                : null
        );

    public void AssertRunning() =>
        Assert.All(_instances, instance => Assert.False(instance.HasExited, instance.ReadLogTail()));

    public async ValueTask DisposeAsync()
    {
        foreach (var instance in _instances)
            await instance.DisposeAsync();
        _folder.Dispose();
    }

    public static string? FindClassPath()
    {
        if (Environment.GetEnvironmentVariable(ClassPathVariable) is { Length: > 0 } classPath)
            return classPath;
        var kafka = TestDependencies.Current.Kafka();
        var libraries = Path.Combine(kafka.Home, "libs");
        return File.Exists(Path.Combine(libraries, $"kafka-streams-{kafka.Version}.jar"))
            ? Path.Combine(libraries, "*")
            : null;
    }

    private ChildProcess Start(string bootstrap, int commitIntervalMs)
    {
        var name = $"counter-{commitIntervalMs}";
        string[] arguments =
        [
            "-Xmx256m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            FindClassPath()!,
            Path.Combine(Checkout.Root, "tests", "Integration", "Backups", "OrderCounter.java"),
            $"application.id={Group}",
            $"bootstrap.servers={bootstrap}",
            $"state.dir={_folder.CreateFolder(name)}",
            $"commit.interval.ms={commitIntervalMs}",
            "repartition.purge.interval.ms=5000",
            "transaction.timeout.ms=60000",
            "heartbeat.interval.ms=500",
        ];
        return ChildProcess.Start(name, TestDependencies.Current.Kafka().Java, arguments, _folder.File($"{name}.log"));
    }
}
