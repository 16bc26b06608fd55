using System.Globalization;
using Confluent.Kafka;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// A real Kafka node that combines broker and controller in one process, on reserved loopback ports. It keeps its ports
/// and data when a test stops, kills, restarts or upgrades it. Not thread-safe.
/// </summary>
public sealed class KafkaBroker : IAsyncDisposable
{
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan StopGracePeriod = TimeSpan.FromSeconds(30);

    private readonly TempFolder _folder;
    private readonly string _host;
    private readonly LoopbackPort _port;
    private readonly LoopbackPort _controllerPort;
    private ChildProcess? _process;

    internal KafkaBroker(
        KafkaDistribution distribution,
        int nodeId,
        string host,
        LoopbackPort port,
        LoopbackPort controllerPort
    )
    {
        _host = host;
        _folder = new TempFolder($"kafka-{nodeId}");
        _port = port;
        _controllerPort = controllerPort;
        NodeId = nodeId;
        Distribution = distribution;
    }

    /// <summary>The <c>node.id</c>, starting at 1.</summary>
    public int NodeId { get; }

    /// <summary>The Kafka version that the node runs. To upgrade the node, set this while it is stopped.</summary>
    public KafkaDistribution Distribution { get; set; }

    /// <summary>Additional JVM options, such as an agent. Set them while the node is stopped.</summary>
    public IReadOnlyList<string> JavaOptions { get; set; } = [];

    /// <summary>Additional folders or archives with classes, such as a policy. Set them while the node is stopped.</summary>
    public IReadOnlyList<string> ClassPath { get; set; } = [];

    /// <summary>The HOST:PORT of the client listener, which uses neither authentication nor TLS.</summary>
    public string BootstrapServers => $"{_host}:{_port}";

    /// <summary>The 127.0.0.1:PORT of the controller listener.</summary>
    public string ControllerAddress => _controllerPort.Address;

    /// <summary>Whether the process is running.</summary>
    public bool IsRunning => _process is { HasExited: false };

    /// <summary>The folder in <c>log.dirs</c>.</summary>
    public string DataFolder => _folder.File("data");

    /// <summary>The file with the output of the process.</summary>
    public string LogFile => _folder.File("kafka.log");

    /// <summary>
    /// The path of server.properties. To change the configuration, edit the file while the node is stopped.
    /// </summary>
    public string SettingsFile => _folder.File("server.properties");

    /// <summary>
    /// Formats and starts a single node, which takes about 5 s. Each key in <paramref name="settings"/> overrides the
    /// default of the harness. Clients reach the node at <paramref name="host"/>, which must be an address of this
    /// machine.
    /// </summary>
    /// <exception cref="InvalidOperationException">
    /// Kafka is not installed; see <see cref="TestDependencies.KafkaSkipReason"/>.
    /// </exception>
    /// <exception cref="ChildProcessException">The node failed. The message includes the end of its log.</exception>
    public static async Task<KafkaBroker> StartNewAsync(
        CancellationToken cancellationToken,
        KafkaDistribution? distribution = null,
        IReadOnlyDictionary<string, string>? settings = null,
        string host = LoopbackPort.Host
    )
    {
        var cluster = await KafkaBrokers.StartAsync(1, cancellationToken, distribution, settings, host);
        return cluster.Nodes[0];
    }

    /// <summary>
    /// Formats a single node like <see cref="StartNewAsync"/> but does not start it, so that a test can first edit
    /// <see cref="SettingsFile"/> or <see cref="JavaOptions"/>.
    /// </summary>
    public static async Task<KafkaBroker> FormatNewAsync(
        CancellationToken cancellationToken,
        KafkaDistribution? distribution = null,
        IReadOnlyDictionary<string, string>? settings = null,
        string host = LoopbackPort.Host
    )
    {
        var cluster = await KafkaBrokers.FormatAsync(1, distribution, settings, host, cancellationToken);
        return cluster.Nodes[0];
    }

    /// <summary>
    /// Starts the node with its existing ports and data, and waits until it responds to metadata requests. Does nothing
    /// if it is already running.
    /// </summary>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        if (IsRunning)
        {
            return;
        }

        if (_process is not null)
        {
            await _process.DisposeAsync();
        }

        var logging = KafkaNodeConfiguration.LoggingFor(Distribution.Version);
        await File.WriteAllTextAsync(_folder.File(logging.File), logging.Text, cancellationToken);
        // Run java directly instead of the start script, so that the parent-death signal and SIGTERM reach the JVM.
        string[] arguments =
        [
            // A test node runs for about a minute, so use only the fast JIT tier. That shortens the startup by a third.
            "-Xms128m",
            "-Xmx384m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:-UsePerfData",
            "-Djava.awt.headless=true",
            logging.Option + _folder.File(logging.File),
            $"-Dkafka.logs.dir={_folder.CreateFolder("logs")}",
            .. KafkaClassArchives.ServerOptions(Distribution),
            .. JavaOptions,
            "-cp",
            string.Join(Path.PathSeparator, [Path.Combine(Distribution.Home, "libs", "*"), .. ClassPath]),
            "kafka.Kafka",
            SettingsFile,
        ];
        _process = ChildProcess.Start(
            $"kafka {Distribution.Version} node {NodeId}",
            Distribution.Java,
            arguments,
            LogFile
        );
        await _process.WaitUntilAsync(IsReadyAsync, StartTimeout, cancellationToken);
    }

    /// <summary>
    /// Sends SIGTERM for a controlled shutdown, in which the node first transfers the leadership of its partitions.
    /// </summary>
    public Task StopAsync(CancellationToken cancellationToken) => StopAsync(StopGracePeriod, cancellationToken);

    /// <inheritdoc cref="StopAsync(CancellationToken)"/>
    internal async Task StopAsync(TimeSpan gracePeriod, CancellationToken cancellationToken)
    {
        if (_process is not null && !await _process.StopAsync(gracePeriod, cancellationToken))
        {
            throw new ChildProcessException(
                $"Kafka node {NodeId} did not stop within {gracePeriod.TotalSeconds:0} s and was killed.\n"
                    + $"{_process.ReadLogTail()}"
            );
        }
    }

    /// <inheritdoc cref="ChildProcess.Freeze"/>
    public void Freeze() => _process?.Freeze();

    /// <inheritdoc cref="ChildProcess.Thaw"/>
    public void Thaw() => _process?.Thaw();

    /// <summary>Sends SIGKILL to the node.</summary>
    public Task KillAsync() => _process?.KillAsync() ?? Task.CompletedTask;

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
        {
            await _process.DisposeAsync();
        }

        _port.Dispose();
        _controllerPort.Dispose();
        _folder.Dispose();
    }

    /// <summary>
    /// Writes the node's configuration and formats its data folder as a member of <paramref name="voters"/>, a
    /// comma-separated list of id@host:port:directory.
    /// </summary>
    internal async Task FormatAsync(
        int nodes,
        string clusterId,
        string controllers,
        string voters,
        IReadOnlyDictionary<string, string>? settings,
        CancellationToken cancellationToken
    )
    {
        var properties = KafkaNodeConfiguration.For(
            NodeId,
            nodes,
            _host,
            _port,
            _controllerPort,
            controllers,
            DataFolder
        );
        foreach (var (key, value) in settings ?? new Dictionary<string, string>(StringComparer.Ordinal))
        {
            properties[key] = value;
        }

        await File.WriteAllLinesAsync(
            SettingsFile,
            properties.Select(pair => $"{pair.Key}={pair.Value}"),
            cancellationToken
        );
        _ = (
            await Distribution.RunToolAsync(
                "kafka-storage.sh",
                null,
                cancellationToken,
                "format",
                "--config",
                SettingsFile,
                "--cluster-id",
                clusterId,
                "--initial-controllers",
                voters
            )
        ).EnsureSuccess();
    }

    private async Task<bool> IsReadyAsync(CancellationToken cancellationToken)
    {
        if (!await _port.IsListeningAsync(cancellationToken))
        {
            return false;
        }

        // librdkafka blocks until its timeout, so call it on a dedicated thread.
        return await Task.Factory.StartNew(
            IsInMetadata,
            cancellationToken,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default
        );
    }

    private bool IsInMetadata()
    {
        using var admin = new AdminClientBuilder(new AdminClientConfig { BootstrapServers = BootstrapServers })
            .SetLogHandler((_, _) => { })
            .SetErrorHandler((_, _) => { })
            .Build();
        try
        {
            return admin.GetMetadata(TimeSpan.FromSeconds(2)).Brokers.Exists(broker => broker.BrokerId == NodeId);
        }
        catch (KafkaException)
        {
            return false; // The broker listens before it is unfenced.
        }
    }
}
