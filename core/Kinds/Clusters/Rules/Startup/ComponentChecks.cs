using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Clusters.Rules.Startup;

/// <summary>
/// Checks of values that Kafka's configuration classes accept, but with which the socket server, the Raft client or the
/// log cleaner fails to start. <c>StartupFailureTests</c> confirms an example of each on a real node.
/// </summary>
internal static class ComponentChecks
{
    private const string DedupeBuffer = "log.cleaner.dedupe.buffer.size";
    private const string IoBuffer = "log.cleaner.io.buffer.size";
    private const string LoadFactor = "log.cleaner.io.buffer.load.factor";

    /// <summary>The size of an entry in the cleaner's offset map: an MD5 hash and an offset.</summary>
    private const int EntryBytes = 24;

    /// <summary>The heap that kafka-server-start.sh gives a node without <c>jvm.heap</c>.</summary>
    private const long DefaultHeap = 1L << 30;

    /// <summary>The sum of Kafka's defaults for the cleaner's buffers, rounded up.</summary>
    private const long DefaultBuffers = 129L << 20;

    public static IEnumerable<StartupCheck> All =>
        [
            SocketBuffer("socket.send.buffer.bytes"),
            SocketBuffer("socket.receive.buffer.bytes"),
            StartupCheck.Minimum("max.connections", 1),
            StartupCheck.Minimum("controller.socket.timeout.ms", 1),
            StartupCheck.Minimum("socket.connection.setup.timeout.ms", 0),
            StartupCheck.Minimum("socket.connection.setup.timeout.max.ms", 0),
            StartupCheck.Minimum("request.timeout.ms", 0),
            // The request that registers a broker has a few hundred bytes, depending on its listeners.
            StartupCheck.Minimum("socket.request.max.bytes", 1024),
            new([LoadFactor], CheckOffsetMapCapacity) { Releases = ReleaseRange.Before(4, 1) },
            .. KRaftChecks.Select(check => check.When(config => !config.UsesZooKeeper)),
        ];

    private static IEnumerable<StartupCheck> KRaftChecks =>
        [
            StartupCheck.Minimum("initial.broker.registration.timeout.ms", 1),
            StartupCheck.Minimum("server.max.startup.time.ms", 1),
            StartupCheck.Minimum("broker.heartbeat.interval.ms", 1),
            StartupCheck.Minimum("controller.quorum.election.timeout.ms", 0),
            StartupCheck.Minimum("controller.quorum.fetch.timeout.ms", 0),
            StartupCheck.Minimum("controller.quorum.request.timeout.ms", 0),
            StartupCheck.Minimum("metadata.log.segment.ms", 1),
            StartupCheck.AtMost("metadata.log.segment.min.bytes", "metadata.log.segment.bytes"),
        ];

    /// <summary>Checks the buffers that the log cleaner allocates on the heap while a broker starts.</summary>
    public static Finding[] CheckCleanerFitsHeap(KafkaCluster cluster)
    {
        var pool = NodeGroup
            .BrokerPools(cluster)
            .MinBy(pool => (pool.Role.Replicas == 0, pool.Role.Jvm?.Heap?.Value ?? DefaultHeap))!;
        var heap = pool.Role.Jvm?.Heap?.Value ?? DefaultHeap;
        var settings = cluster.Settings();
        if (heap > DefaultBuffers && !settings.IsSet(DedupeBuffer) && !settings.IsSet(IoBuffer))
            return [];
        var config = new BrokerConfig(cluster);
        if (
            settings.IsFalse("log.cleaner.enable")
            || config.Number("log.cleaner.threads") is not (> 0 and var threads)
            || config.Number(DedupeBuffer) is not { } dedupe
            || config.Number(IoBuffer) is not { } io
        )
        {
            return [];
        }

        // Each thread uses at most 2 GiB of the deduplication buffer.
        var needed = Math.Min(dedupe, threads * int.MaxValue) + io;
        if (needed < heap)
            return [];
        var name = io > dedupe ? IoBuffer : DedupeBuffer;
        var size = pool.Role.Jvm?.Heap?.ToString() ?? "1Gi";
        var detail =
            $"the log cleaner's buffers do not fit in the brokers' heap of {size}; "
            + $"lower this value or raise {pool.Path}.jvm.heap";
        return [config.Invalid(name, detail)];
    }

    private static Finding? CheckOffsetMapCapacity(BrokerConfig config)
    {
        if (
            !config.IsTrue("log.cleaner.enable")
            || config.Number("log.cleaner.threads") is not (> 0 and var threads)
            || !double.TryParse(config.Text(LoadFactor), CultureInfo.InvariantCulture, out var factor)
        )
        {
            return null;
        }

        var entries = config.Number(DedupeBuffer) / threads / EntryBytes;
        return entries * factor <= 1
            ? config.Invalid(LoadFactor, "leaves the log cleaner no room for a key; use a value such as 0.9")
            : null;
    }

    private static StartupCheck SocketBuffer(string name) =>
        new([name], config =>
            config.Number(name) is 0 or < -1
                ? config.Invalid(name, "must be at least 1, or -1 for the default of the operating system")
                : null
        );
}
