using System.Collections.Concurrent;
using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using System.Text;

namespace GitOpsKafka.TestCluster;

/// <summary>
/// Provides class data archives for the Kafka servers and tools of the tests. An archive halves the CPU time that a JVM
/// needs to start. The archives are created once per installation, and kept with the cached dependencies. Thread-safe.
/// See https://docs.oracle.com/en/java/javase/17/vm/class-data-sharing.html.
/// </summary>
public static class KafkaClassArchives
{
    private const string ServerArchive = "server.jsa";
    private const string ToolArchive = "tool.jsa";

    /// <summary>
    /// The JVM ignores an archive that does not match its class path, but it would print a warning to standard output,
    /// which the tests parse.
    /// </summary>
    private const string NoWarnings = "-Xlog:disable";

    private static readonly ConcurrentDictionary<KafkaDistribution, Lazy<Task>> Creations = new();

    /// <summary>Returns the JVM options that load the archive of a server, or none if it does not exist.</summary>
    public static IReadOnlyList<string> ServerOptions(KafkaDistribution kafka) => LoadOptions(kafka, ServerArchive);

    /// <summary>
    /// Returns the JVM options that load the archive of the scripts in <c>bin</c>, or none if it does not exist.
    /// </summary>
    public static IReadOnlyList<string> ToolOptions(KafkaDistribution kafka) => LoadOptions(kafka, ToolArchive);

    /// <summary>Creates the archives, unless they exist or there is no cache folder.</summary>
    [SuppressMessage("Usage", "VSTHRD011", Justification = "No caller blocks on the task.")]
    internal static Task EnsureAsync(KafkaDistribution kafka) =>
        Creations.GetOrAdd(kafka, static key => new Lazy<Task>(() => CreateAsync(key))).Value;

    private static string[] LoadOptions(KafkaDistribution kafka, string archive)
    {
        if (FolderOf(kafka) is not { } folder || !File.Exists(Path.Combine(folder, archive)))
        {
            return [];
        }

        return [$"-XX:SharedArchiveFile={Path.Combine(folder, archive)}", NoWarnings];
    }

    /// <summary>Formats, starts and stops one node. Each JVM writes the classes that it loaded when it exits.</summary>
    private static async Task CreateAsync(KafkaDistribution kafka)
    {
        if (FolderOf(kafka) is not { } folder || Directory.Exists(folder))
        {
            return;
        }

        var draft = Directory.CreateDirectory($"{folder}.{Environment.ProcessId}").FullName;
        try
        {
            var recordingTools = kafka with { ToolJavaOptions = [RecordOption(draft, ToolArchive)] };
            await using var brokers = await KafkaBrokers.FormatWithoutArchivesAsync(recordingTools);
            var node = brokers.Nodes[0];
            node.JavaOptions = [RecordOption(draft, ServerArchive)];
            await node.StartAsync(CancellationToken.None);
            await node.StopAsync(TimeSpan.FromMinutes(3), CancellationToken.None);
            Directory.Move(draft, folder);
        }
        catch (IOException) when (Directory.Exists(folder))
        {
            // Another test host has created the same archives in the meantime.
        }
        catch (ChildProcessException exception)
        {
            // Some JVMs cannot write archives. If Kafka itself is broken, the test that starts a node reports that.
            await Console.Error.WriteLineAsync($"Kafka runs without class data archives: {exception.Message}");
        }
        finally
        {
            if (Directory.Exists(draft))
            {
                Directory.Delete(draft, recursive: true);
            }
        }
    }

    private static string RecordOption(string folder, string archive) =>
        $"-XX:ArchiveClassesAtExit={Path.Combine(folder, archive)}";

    /// <summary>
    /// Returns the folder of the archives, or null if there is no usable cache folder. An archive is valid for only one
    /// JVM build and one set of jars, so the name depends on both.
    /// </summary>
    private static string? FolderOf(KafkaDistribution kafka)
    {
        // Kafka's scripts split the JVM options at spaces.
        if (TestDependencies.Current.CacheFolder is not { } cache || cache.Contains(' ', StringComparison.Ordinal))
        {
            return null;
        }

        var java = File.ResolveLinkTarget(kafka.Java, returnFinalTarget: true)?.FullName ?? kafka.Java;
        var libs = Path.Combine(kafka.Home, "libs");
        var identity = $"{java} {File.GetLastWriteTimeUtc(java):O} {libs} {Directory.GetLastWriteTimeUtc(libs):O}";
        var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(identity)))[..12];
        return Path.Combine(cache, $"class-archives-{kafka.Version}-{hash}");
    }
}
