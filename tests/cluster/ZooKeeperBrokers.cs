namespace GitOpsKafka.TestCluster;

/// <summary>A ZooKeeper server and Kafka 3.9 brokers with ids from 1, on loopback. Not thread-safe.</summary>
public sealed class ZooKeeperBrokers : IAsyncDisposable
{
    public const string Version = "3.9.2";

    private readonly TempFolder _folder = new("zookeeper");
    private readonly List<LoopbackPort> _ports = [];

    /// <summary>ZooKeeper, followed by the brokers.</summary>
    private readonly List<ChildProcess> _servers = [];

    private ZooKeeperBrokers() { }

    public string BootstrapServers => string.Join(',', _ports.Skip(1).Select(port => port.Address));

    public static async Task<ZooKeeperBrokers> StartAsync(int count)
    {
        var cluster = new ZooKeeperBrokers();
        try
        {
            await cluster.StartServerAsync(
                "org.apache.zookeeper.server.ZooKeeperServerMain",
                cluster.ZooKeeperProperties
            );
            for (var started = 0; started < count; started++)
                await cluster.StartServerAsync("kafka.Kafka", cluster.BrokerProperties);
            return cluster;
        }
        catch
        {
            await cluster.DisposeAsync();
            throw;
        }
    }

    /// <summary>Sends SIGTERM to a broker for a controlled shutdown.</summary>
    /// <returns>Whether the broker exited in time.</returns>
    public Task<bool> StopBrokerAsync(int id) => _servers[id].StopAsync(TimeSpan.FromSeconds(60), default);

    public async ValueTask DisposeAsync()
    {
        foreach (var server in _servers)
            await server.DisposeAsync();
        foreach (var port in _ports)
            port.Dispose();
        _folder.Dispose();
    }

    private string[] ZooKeeperProperties(LoopbackPort port) =>
        [
            $"dataDir={_folder.CreateFolder("zookeeper")}",
            $"clientPortAddress={LoopbackPort.Host}",
            $"clientPort={port}",
            "admin.enableServer=false",
        ];

    private string[] BrokerProperties(LoopbackPort port) =>
        [
            $"broker.id={_servers.Count}",
            $"log.dirs={_folder.CreateFolder($"kafka-{_servers.Count}")}",
            $"listeners=PLAINTEXT://{port.Address}",
            $"zookeeper.connect={_ports[0].Address}",
            "offsets.topic.num.partitions=1",
            "offsets.topic.replication.factor=1",
            "log.cleaner.enable=false",
        ];

    private async Task StartServerAsync(string mainClass, Func<LoopbackPort, string[]> properties)
    {
        var kafka = TestDependencies.Current.Kafka(Version);
        var port = LoopbackPort.Reserve();
        _ports.Add(port);
        var file = _folder.File($"server-{_servers.Count}.properties");
        await File.WriteAllLinesAsync(file, properties(port));
        string[] arguments = ["-Xmx256m", "-XX:TieredStopAtLevel=1", "-cp", $"{kafka.Home}/libs/*", mainClass, file];
        var server = ChildProcess.Start(mainClass, kafka.Java, arguments, _folder.File($"server-{_servers.Count}.log"));
        _servers.Add(server);
        await server.WaitUntilAsync(port.IsListeningAsync, TimeSpan.FromSeconds(120), default);
    }
}
