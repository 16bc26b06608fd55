using System.Diagnostics;
using Confluent.Kafka;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>The command line client kcat, set up as another client is.</summary>
/// <param name="inside">The cluster in which it finds Services by name, as a pod does; null for a client outside.</param>
internal sealed class Kcat(ClientConfig client, string topic, NodeCluster? inside = null)
{
    /// <summary>
    /// As other clients do it. Without -E it ends itself whenever it has no connection left, as may be for a moment in a roll; what is lost is found by reading. And
    /// with sparse connections it asks the same broker for a producer id for ever: https://github.com/confluentinc/librdkafka/issues/3848.
    /// </summary>
    private static readonly string[] Producer = ["-P", "-E", "-X", "acks=all", "-X", "enable.idempotence=true", "-X", "enable.sparse.connections=false"];

    /// <summary>How long a leader that has just taken over may keep records back.</summary>
    private static readonly TimeSpan Lag = TimeSpan.FromSeconds(20);

    /// <summary>
    /// Waits until the leaders of a new topic's three partitions, and so all brokers, know it. Before librdkafka 2.10 a client that meets one that does not after one
    /// that does takes the topic for deleted, and drops what it has to send: https://github.com/confluentinc/librdkafka/issues/4904.
    /// </summary>
    public Task UntilTopicIsKnownAsync() => Eventually.TrueAsync(
        async () => await ToolAsync([Parts.WithNodes.Kcat!, "-Q", .. Enumerable.Range(0, 3).SelectMany(partition => new[] { "-t", $"{topic}:{partition}:-1" }), .. Settings()]) is { ExitCode: 0 },
        $"all brokers to know {topic}");

    /// <summary>Writes with acks=all, reads all of it back, and compares.</summary>
    public async Task ThroughAsync(int count)
    {
        var sent = Enumerable.Range(0, count).Select(number => $"kcat {number}").ToList();
        await WriteAsync(sent);

        Assert.Equal(sent.Order(StringComparer.Ordinal), (await ReadAsync(count)).Order(StringComparer.Ordinal));
    }

    /// <summary>Writes records, each acknowledged by all in-sync replicas and stored once.</summary>
    public async Task WriteAsync(IReadOnlyList<string> records)
    {
        using var folder = new TempFolder("kcat");
        await File.WriteAllLinesAsync(folder.File("records"), records);
        await RunAsync([.. Producer, "-l", folder.File("records")]);
    }

    /// <summary>One client that writes a record every 20 ms for as long as something else takes.</summary>
    /// <returns>What it wrote: all of that was acknowledged by all in-sync replicas.</returns>
    public async Task<IReadOnlyList<string>> WriteWhileAsync(Func<Task> other)
    {
        const string Script = "n=0; while [ -e \"$1/go\" ]; do echo \"steady $n\"; n=$((n + 1)); sleep 0.02; done | tee \"$1/written\" | { shift; exec \"$@\"; }";
        using var folder = new TempFolder("kcat");
        await File.WriteAllTextAsync(folder.File("go"), "");
        var writing = StartAsync(["sh", "-c", Script, "sh", folder.Path, .. CommandLine(Producer)]);
        try
        {
            await other();
        }
        finally
        {
            File.Delete(folder.File("go"));
        }

        await writing;
        return await File.ReadAllLinesAsync(folder.File("written"));
    }

    /// <summary>
    /// All records, from the first to the last there is. The high watermark of a new leader lags behind what the one before it has acknowledged (KIP-207), and kcat
    /// ends there: so it reads again while there are too few. What is late comes then, and what is lost does not.
    /// </summary>
    /// <param name="expected">How many there should be.</param>
    public async Task<IReadOnlyList<string>> ReadAsync(int expected)
    {
        var begun = Stopwatch.GetTimestamp();
        while (true)
        {
            var isLast = Stopwatch.GetElapsedTime(begun) > Lag;
            var records = (await RunAsync("-C", "-q", "-e")).Split('\n', StringSplitOptions.RemoveEmptyEntries);
            if (records.Length >= expected || isLast)
                return records;
        }
    }

    private Task<string> RunAsync(params string[] arguments) => StartAsync(CommandLine(arguments));

    private string[] CommandLine(params string[] arguments) => [Parts.WithNodes.Kcat!, .. arguments, "-t", topic, .. Settings()];

    private IEnumerable<string> Settings() => client.SelectMany(setting => new[] { "-X", $"{setting.Key}={setting.Value}" });

    private async Task<string> StartAsync(string[] commandLine) => (await ToolAsync(commandLine)).MustSucceed().Output;

    private Task<ToolRun> ToolAsync(string[] commandLine)
    {
        var there = inside?.Inside(commandLine) ?? commandLine;
        return ToolRun.StartAsync(there[0], there.Skip(1), CancellationToken.None);
    }
}
