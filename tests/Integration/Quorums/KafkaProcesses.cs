namespace GitOpsKafka.Tests.Integration.Quorums;

/// <summary>Servers on loopback that keep their port and their data when they restart. Not thread-safe.</summary>
internal sealed class KafkaProcesses(string version) : IAsyncDisposable
{
    public static readonly TimeSpan Timeout = TimeSpan.FromMinutes(4);

    private readonly Dictionary<int, LoopbackPort> _ports = [];
    private readonly Dictionary<int, ChildProcess> _running = [];

    public TempFolder Folder { get; } = new("quorum");

    /// <summary>The release of the servers that start from now on.</summary>
    public string Version { get; set; } = version;

    public KafkaDistribution Kafka => TestDependencies.Current.Kafka(Version);

    public static void Require(string version)
    {
        var reason = TestDependencies.Current.KafkaVersionSkipReason(version);
        Skip.If(reason is not null, reason);
    }

    /// <summary>
    /// Polls a condition, and tolerates the errors of servers that are starting or electing a leader.
    /// </summary>
    public static Task WaitUntilAsync(Func<Task<bool>> condition, string description) =>
        Eventually.TrueAsync(
            async () =>
            {
                try
                {
                    return await condition();
                }
                catch (ServerApiException failure) when (!failure.IsRejection)
                {
                    return false;
                }
            },
            description,
            Timeout
        );

    public LoopbackPort PortOf(int id) =>
        _ports.TryGetValue(id, out var port) ? port : _ports[id] = LoopbackPort.Reserve();

    public BrokerView ViewOf(int id) => new(id, LoopbackPort.Host, PortOf(id).Number, null);

    public string AddressesOf(params int[] ids) => string.Join(',', ids.Select(id => PortOf(id).Address));

    public string InitialVoters(params int[] ids) =>
        "--initial-controllers="
        + string.Join(',', ids.Select(id => $"{id}@{PortOf(id).Address}:DirectoryOfVoter-{id}A"));

    public Task ConfigureAsync(int id, params string[] properties) =>
        File.WriteAllLinesAsync(
            ConfigOf(id),
            [$"log.dirs={Folder.File($"data-{id}")}", "log.cleaner.dedupe.buffer.size=4194304", .. properties]
        );

    public async Task FormatAsync(int id, string clusterId, string voters = "--no-initial-controllers")
    {
        string[] arguments = ["format", $"--cluster-id={clusterId}", "--config", ConfigOf(id), voters];
        (await Kafka.RunToolAsync("kafka-storage.sh", null, default, arguments)).EnsureSuccess();
    }

    public void Launch(int id, string mainClass = "kafka.Kafka")
    {
        string[] options = ["-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", $"{Kafka.Home}/libs/*"];
        var log = Folder.File($"server-{id}.log");
        _running.Add(id, ChildProcess.Start($"server {id}", Kafka.Java, [.. options, mainClass, ConfigOf(id)], log));
    }

    /// <summary>Starts the servers that do not run yet, and waits for their ports.</summary>
    public async Task StartAsync(params int[] ids)
    {
        foreach (var id in ids.Where(id => !_running.ContainsKey(id)))
            Launch(id);
        foreach (var id in ids)
            await _running[id].WaitUntilAsync(PortOf(id).IsListeningAsync, Timeout, default);
    }

    public async Task StopAsync(int id)
    {
        await _running[id].StopAsync(TimeSpan.FromMinutes(1), default);
        await KillAsync(id);
    }

    public async Task KillAsync(params int[] ids)
    {
        foreach (var id in ids)
        {
            await _running[id].DisposeAsync();
            _running.Remove(id);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await KillAsync([.. _running.Keys]);
        foreach (var port in _ports.Values)
            port.Dispose();
        Folder.Dispose();
    }

    private string ConfigOf(int id) => Folder.File($"server-{id}.properties");
}
