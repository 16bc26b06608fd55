using System.Globalization;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// Tiered storage for real brokers, with the plugin in <c>FolderStorage.java</c>. It keeps segments in a folder, and a
/// test can make its reads slow. Not thread-safe.
/// </summary>
public sealed class TieredStorage : IDisposable
{
    private readonly TempFolder _folder = new("tiered-storage");

    private TieredStorage() => Folder = _folder.CreateFolder("segments");

    /// <summary>The configuration of a topic whose closed segments leave the broker's disk within seconds.</summary>
    public static IReadOnlyDictionary<string, string> TopicSettings { get; } =
        new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["remote.storage.enable"] = "true",
            ["local.retention.ms"] = "100",
            ["segment.bytes"] = "1048576",
        };

    /// <summary>The plugin.</summary>
    public string JarFile => _folder.File("folder-storage.jar");

    /// <summary>The folder with the remote segments.</summary>
    public string Folder { get; }

    /// <summary>The configuration that gives a <see cref="KafkaBroker"/> this storage.</summary>
    public Dictionary<string, string> BrokerSettings => SettingsFor(JarFile, Folder, "PLAINTEXT");

    /// <summary>Compiles the plugin.</summary>
    public static async Task<TieredStorage> CreateAsync(KafkaDistribution kafka, CancellationToken cancellationToken)
    {
        var storage = new TieredStorage();
        await JavaPlugin.CompileAsync(kafka, "FolderStorage.java", storage.JarFile, cancellationToken);
        return storage;
    }

    /// <summary>Returns the configuration for a broker that has the plugin and its folder at other paths.</summary>
    /// <param name="listener">The listener through which the broker reaches its topic of segment metadata.</param>
    public static Dictionary<string, string> SettingsFor(string jarFile, string folder, string listener) =>
        new(StringComparer.Ordinal)
        {
            ["remote.log.storage.system.enable"] = "true",
            ["remote.log.storage.manager.class.name"] = "gitopskafka.tests.FolderStorage",
            ["remote.log.storage.manager.class.path"] = jarFile,
            ["remote.log.metadata.manager.listener.name"] = listener,
            ["remote.log.manager.task.interval.ms"] = "300",
            ["rsm.config.folder"] = folder,
            ["rlmm.config.remote.log.metadata.topic.replication.factor"] = "1",
            ["rlmm.config.remote.log.metadata.topic.num.partitions"] = "1",
            ["rlmm.config.remote.log.metadata.topic.min.isr"] = "1",
            ["log.initial.task.delay.ms"] = "300",
            ["log.retention.check.interval.ms"] = "300",
        };

    /// <summary>Returns the offset below which a broker has a partition's records only in the remote storage.</summary>
    /// <param name="dataFolder">The broker's <see cref="KafkaBroker.DataFolder"/>.</param>
    public static long LocalLogStart(string dataFolder, string topic, int partition) =>
        Directory
            .GetFiles(Path.Combine(dataFolder, $"{topic}-{partition}"), "*.log")
            .Select(file => long.Parse(Path.GetFileNameWithoutExtension(file), CultureInfo.InvariantCulture))
            .DefaultIfEmpty()
            .Min();

    /// <summary>
    /// Delays each later read of a segment. Beyond the broker's <c>remote.fetch.max.wait.ms</c>, which is 500 by
    /// default, a fetch returns no records and no error.
    /// </summary>
    public void SetReadDelay(TimeSpan delay)
    {
        var draft = _folder.File("read-delay-ms");
        File.WriteAllText(draft, delay.TotalMilliseconds.ToString("0", CultureInfo.InvariantCulture));
        File.Move(draft, Path.Combine(Folder, "read-delay-ms"), overwrite: true);
    }

    /// <summary>Makes the next reads of one topic time out. Calls for different topics may run concurrently.</summary>
    public void StallReads(string topic, int count)
    {
        var stalls = Directory.CreateDirectory(Path.Combine(Folder, "stalls", topic));
        for (var stall = 0; stall < count; stall++)
            File.WriteAllText(Path.Combine(stalls.FullName, Path.GetRandomFileName()), "");
    }

    /// <summary>Ends the effect of <see cref="StallReads"/>.</summary>
    /// <returns>The number of stalls that no read has used.</returns>
    public int CancelStalls(string topic)
    {
        var unused = Directory.GetFiles(Path.Combine(Folder, "stalls", topic));
        Array.ForEach(unused, File.Delete);
        return unused.Length;
    }

    /// <inheritdoc/>
    public void Dispose() => _folder.Dispose();
}
