using System.Diagnostics;
using Confluent.Kafka;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>Runs the command-line client kcat with a librdkafka configuration.</summary>
/// <param name="cluster">
/// The cluster whose Service names the client resolves, as a pod does, or null for an external client.
/// </param>
internal sealed class Kcat(ClientConfig client, string topic, NodeCluster? cluster = null)
{
    /// <summary>
    /// The arguments that make kcat produce like other clients. Without -E, kcat exits whenever it has no connection,
    /// which can happen briefly during a rolling restart. Reading the topic still detects lost records. With sparse
    /// connections, kcat requests a producer id from the same broker forever:
    /// https://github.com/confluentinc/librdkafka/issues/3848.
    /// </summary>
    private static readonly string[] ProducerArguments =
    [
        "-P",
        "-E",
        "-X",
        "acks=all",
        "-X",
        "enable.idempotence=true",
        "-X",
        "enable.sparse.connections=false",
    ];

    /// <summary>How long a newly elected leader may withhold acknowledged records.</summary>
    private static readonly TimeSpan MaxHighWatermarkLag = TimeSpan.FromSeconds(20);

    /// <summary>
    /// Waits until the leaders of a new topic's three partitions, and therefore all brokers, know the topic. Before
    /// librdkafka 2.10, a client that reaches a broker without the topic after a broker with it assumes that the topic
    /// was deleted, and drops its pending records: https://github.com/confluentinc/librdkafka/issues/4904.
    /// </summary>
    public Task WaitForTopicAsync() =>
        Eventually.TrueAsync(
            async () =>
                await RunToolAsync([
                    TestDependencies.Current.Kcat!,
                    "-Q",
                    .. Enumerable.Range(0, 3).SelectMany(partition => new[] { "-t", $"{topic}:{partition}:-1" }),
                    .. Settings(),
                ])
                    is { ExitCode: 0 },
            $"all brokers to know {topic}"
        );

    /// <summary>Produces records with acks=all, consumes them, and asserts that they match.</summary>
    public async Task AssertRoundTripAsync(int count)
    {
        var sent = Enumerable.Range(0, count).Select(number => $"kcat {number}").ToList();
        await WriteAsync(sent);

        Assert.Equal(sent.Order(StringComparer.Ordinal), (await ReadAsync(count)).Order(StringComparer.Ordinal));
    }

    /// <summary>Produces the records. All in-sync replicas acknowledge each record, and it is stored once.</summary>
    public async Task WriteAsync(IReadOnlyList<string> records)
    {
        using var folder = new TempFolder("kcat");
        await File.WriteAllLinesAsync(folder.File("records"), records);
        await RunAsync([.. ProducerArguments, "-l", folder.File("records")]);
    }

    /// <summary>Produces a record every 20 ms from one client until <paramref name="action"/> completes.</summary>
    /// <returns>The produced records, all of which were acknowledged by all in-sync replicas.</returns>
    public async Task<IReadOnlyList<string>> WriteWhileAsync(Func<Task> action)
    {
        const string Script =
            "n=0; while [ -e \"$1/go\" ]; do echo \"steady $n\"; n=$((n + 1)); sleep 0.02; "
            + "done | tee \"$1/written\" | { shift; exec \"$@\"; }";
        using var folder = new TempFolder("kcat");
        await File.WriteAllTextAsync(folder.File("go"), "");
        var writing = RunCheckedAsync(["sh", "-c", Script, "sh", folder.Path, .. CommandLine(ProducerArguments)]);
        try
        {
            await action();
        }
        finally
        {
            File.Delete(folder.File("go"));
        }

        await writing;
        return await File.ReadAllLinesAsync(folder.File("written"));
    }

    /// <summary>
    /// Runs one producer and one member of a group until <paramref name="action"/> completes. Asserts that the member
    /// has received every record, and that the topic still has each record exactly once.
    /// </summary>
    /// <returns>The number of records.</returns>
    public async Task<int> AssertServedWhileAsync(string group, Func<Task> action)
    {
        using var folder = new TempFolder("kcat");
        var received = folder.File("received");
        string[] command =
        [
            "sh",
            "-c",
            "file=$1; shift; exec \"$@\" > \"$file\"",
            "sh",
            received,
            .. GroupCommandLine(group, "-E", "-u"),
        ];
        var inCluster = cluster?.WithClusterDns(command) ?? command;
        await using var member = ChildProcess.Start("kcat", inCluster[0], inCluster.Skip(1), folder.File("log"));

        var written = await WriteWhileAsync(action);

        Assert.Equal(
            written.Order(StringComparer.Ordinal),
            (await ReadAsync(written.Count)).Order(StringComparer.Ordinal)
        );
        await member.WaitUntilAsync(
            async token => !written.Except(await File.ReadAllLinesAsync(received, token), StringComparer.Ordinal).Any(),
            TimeSpan.FromMinutes(2),
            CancellationToken.None
        );
        return written.Count;
    }

    /// <summary>
    /// Reads all records of the topic. The high watermark of a new leader can lag behind what the previous leader
    /// acknowledged (KIP-207), and kcat stops there. The method therefore reads again while records are missing: late
    /// records then appear, and lost records do not. It also reads again if kcat fails, because kcat gives up after one
    /// connection, and kube-proxy routes to a dead broker for a moment after Kubernetes has reported it as not ready.
    /// </summary>
    /// <param name="expected">The expected number of records.</param>
    public async Task<IReadOnlyList<string>> ReadAsync(int expected)
    {
        var started = Stopwatch.GetTimestamp();
        while (true)
        {
            var isLastAttempt = Stopwatch.GetElapsedTime(started) > MaxHighWatermarkLag;
            var run = await RunToolAsync(CommandLine("-C", "-e"));
            if (run.ExitCode != 0 && !isLastAttempt)
                continue;
            var records = run.EnsureSuccess().Output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
            if (records.Length >= expected || isLastAttempt)
                return records;
        }
    }

    /// <summary>Reads the records after the positions of a group, and commits the new positions.</summary>
    public async Task<IReadOnlyList<string>> ReadAsGroupAsync(string group) =>
        (await RunCheckedAsync(GroupCommandLine(group, "-e"))).Split('\n', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Returns whether the client gets no metadata.</summary>
    public async Task<bool> IsRefusedAsync() => (await RunToolAsync(CommandLine("-L"))).ExitCode != 0;

    /// <summary>Returns whether each partition has the given number of in-sync replicas.</summary>
    public async Task<bool> IsInSyncAsync(int replicas) =>
        (await RunToolAsync(CommandLine("-L"))).Output.Split("isrs: ") is [_, _, ..] parts
        && parts.Skip(1).All(part => part.Split('\n')[0].Split(',').Length == replicas);

    private Task<string> RunAsync(params string[] arguments) => RunCheckedAsync(CommandLine(arguments));

    private string[] CommandLine(params string[] arguments) =>
        [TestDependencies.Current.Kcat!, .. arguments, "-t", topic, .. Settings()];

    private string[] GroupCommandLine(string group, params string[] arguments) =>
        [
            TestDependencies.Current.Kcat!,
            .. Settings(),
            "-X",
            "auto.offset.reset=earliest",
            .. arguments,
            "-G",
            group,
            topic,
        ];

    private IEnumerable<string> Settings() =>
        client.SelectMany(setting => new[] { "-X", $"{setting.Key}={setting.Value}" });

    private async Task<string> RunCheckedAsync(string[] commandLine) =>
        (await RunToolAsync(commandLine)).EnsureSuccess().Output;

    private Task<ToolRun> RunToolAsync(string[] commandLine)
    {
        var fullCommandLine = cluster?.WithClusterDns(commandLine) ?? commandLine;
        return ToolRun.RunAsync(fullCommandLine[0], fullCommandLine.Skip(1), CancellationToken.None);
    }
}
