using System.Globalization;
using System.Security.Cryptography;

namespace GitOpsKafka.TestCluster;

/// <summary>A Kafka cluster of combined nodes on loopback, with a dynamic quorum (KIP-853). Not thread-safe.</summary>
public sealed class KafkaBrokers : IAsyncDisposable
{
    private KafkaBrokers(string clusterId, IReadOnlyList<KafkaBroker> nodes)
    {
        ClusterId = clusterId;
        Nodes = nodes;
    }

    /// <summary>The Kafka cluster id.</summary>
    public string ClusterId { get; }

    /// <summary>The nodes, ordered by id.</summary>
    public IReadOnlyList<KafkaBroker> Nodes { get; }

    /// <summary>The addresses of all client listeners, separated by commas.</summary>
    public string BootstrapServers => string.Join(',', Nodes.Select(node => node.BootstrapServers));

    /// <summary>
    /// Formats and starts the nodes, which use 350 MiB each. Each key in <paramref name="settings"/> overrides the
    /// default of the harness.
    /// </summary>
    /// <exception cref="InvalidOperationException">
    /// Kafka is not installed; see <see cref="TestDependencies.KafkaSkipReason"/>.
    /// </exception>
    /// <exception cref="ChildProcessException">A node failed. The message includes the end of its log.</exception>
    public static async Task<KafkaBrokers> StartAsync(
        int count,
        CancellationToken cancellationToken,
        KafkaDistribution? distribution = null,
        IReadOnlyDictionary<string, string>? settings = null,
        string host = LoopbackPort.Host
    )
    {
        var brokers = await FormatAsync(count, distribution, settings, host, cancellationToken);
        try
        {
            await Task.WhenAll(brokers.Nodes.Select(node => node.StartAsync(cancellationToken)));
            return brokers;
        }
        catch
        {
            await brokers.DisposeAsync();
            throw;
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        foreach (var node in Nodes)
        {
            await node.DisposeAsync();
        }
    }

    /// <summary>
    /// Formats nodes that stand in for the pods of a KafkaCluster: they have its cluster id, and ids from 0.
    /// </summary>
    public static Task<KafkaBrokers> FormatForPodsAsync(
        int count,
        KafkaDistribution distribution,
        string clusterId,
        CancellationToken cancellationToken
    ) =>
        FormatAsync(
            Enumerable.Range(0, count),
            clusterId,
            distribution,
            settings: null,
            LoopbackPort.Host,
            cancellationToken
        );

    /// <summary>Formats nodes as <see cref="StartAsync"/> does, without starting them.</summary>
    internal static Task<KafkaBrokers> FormatAsync(
        int count,
        KafkaDistribution? distribution,
        IReadOnlyDictionary<string, string>? settings,
        string host,
        CancellationToken cancellationToken
    ) => FormatAsync(Enumerable.Range(1, count), NewId(), distribution, settings, host, cancellationToken);

    /// <summary>Formats the single node from which <see cref="KafkaClassArchives"/> creates its archives.</summary>
    internal static Task<KafkaBrokers> FormatWithoutArchivesAsync(KafkaDistribution distribution) =>
        FormatNodesAsync([1], NewId(), distribution, settings: null, LoopbackPort.Host, CancellationToken.None);

    private static async Task<KafkaBrokers> FormatAsync(
        IEnumerable<int> ids,
        string clusterId,
        KafkaDistribution? distribution,
        IReadOnlyDictionary<string, string>? settings,
        string host,
        CancellationToken cancellationToken
    )
    {
        distribution ??= TestDependencies.Current.Kafka();
        await KafkaClassArchives.EnsureAsync(distribution).WaitAsync(cancellationToken);
        return await FormatNodesAsync(ids, clusterId, distribution, settings, host, cancellationToken);
    }

    private static async Task<KafkaBrokers> FormatNodesAsync(
        IEnumerable<int> ids,
        string clusterId,
        KafkaDistribution distribution,
        IReadOnlyDictionary<string, string>? settings,
        string host,
        CancellationToken cancellationToken
    )
    {
        var nodes = ids.Select(id => new KafkaBroker(
                distribution,
                id,
                host,
                LoopbackPort.Reserve(),
                LoopbackPort.Reserve()
            ))
            .ToArray();
        var brokers = new KafkaBrokers(clusterId, nodes);
        try
        {
            var controllers = string.Join(',', nodes.Select(node => node.ControllerAddress));
            var voters = string.Join(
                ',',
                nodes.Select(node =>
                    string.Create(CultureInfo.InvariantCulture, $"{node.NodeId}@{node.ControllerAddress}:{NewId()}")
                )
            );
            await Task.WhenAll(
                nodes.Select(node =>
                    node.FormatAsync(nodes.Length, brokers.ClusterId, controllers, voters, settings, cancellationToken)
                )
            );
            return brokers;
        }
        catch
        {
            await brokers.DisposeAsync();
            throw;
        }
    }

    // A Kafka Uuid is 16 bytes in base64url without padding. The first byte is fixed because Kafka's tools parse a
    // leading dash as an option.
    private static string NewId()
    {
        var bytes = RandomNumberGenerator.GetBytes(16);
        bytes[0] = 0x40;
        return Convert.ToBase64String(bytes).TrimEnd('=').Replace('+', '-').Replace('/', '_');
    }
}
