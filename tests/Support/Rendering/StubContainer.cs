using System.Diagnostics;

namespace GitOpsKafka.Tests.Support.Rendering;

/// <summary>
/// Simulates the container of a node without Kafka. It runs the rendered start script in a temporary folder, with stub
/// programs that record their arguments.
/// </summary>
internal sealed class StubContainer : IDisposable
{
    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory("node-");

    /// <summary>Creates the container's folders, configuration files and stub programs.</summary>
    /// <param name="formatCommands">Shell commands that the stub of <c>kafka-storage.sh</c> runs.</param>
    public StubContainer(string name, IDictionary<string, string> config, string formatCommands = "")
    {
        Name = name;
        foreach (var folder in (string[])["etc/kafka-config", "run/kafka", "opt/kafka/bin", "dev"])
            _root.CreateSubdirectory(folder);
        foreach (var (file, text) in config)
            File.WriteAllText(Resolve($"etc/kafka-config/{file}"), RebasePaths(text));
        var logDirs = config
            .Values.SelectMany(text => text.Split('\n'))
            .Where(line => line.StartsWith("log.dirs=/", StringComparison.Ordinal));
        foreach (var logDir in logDirs.SelectMany(line => line.Split('=', ',').Skip(1)))
            Directory.CreateDirectory(Path.GetDirectoryName(HostPath(logDir))!);
        WriteProgram(
            "kafka-storage.sh",
            formatCommands
                + "\nfor folder in $(sed -n 's|^log.dirs=||p' \"$5\" | tr ',' ' '); "
                + "do touch \"$folder/meta.properties\"; done"
        );
        // Most tests are about other parts of the script, so this stub is not among the calls.
        WriteScript("kafka-metadata-quorum.sh", "echo 'HighWatermark: 7'");
        foreach (
            var program in (string[])["kafka-server-start.sh", "zookeeper-server-start.sh", "connect-distributed.sh"]
        )
            WriteProgram(
                program,
                $"echo \"$KAFKA_HEAP_OPTS|$KAFKA_LOG4J_OPTS|$EXTRA_ARGS|$KAFKA_OPTS\" > {Resolve("options")}"
            );
    }

    /// <summary>The id of the first node of this node's role.</summary>
    public int IdOffset { get; init; } = 1000;

    /// <summary>
    /// The space-separated names of the values that the start script waits for, such as <c>rack</c> and
    /// <c>advertised</c>.
    /// </summary>
    public string RequiredFacts { get; init; } = "";

    /// <summary>The IP address of the Kubernetes node that the pod runs on.</summary>
    public string HostIp { get; set; } = "10.0.0.1";

    public string FormatArguments { get; init; } = "--no-initial-controllers";

    private string Name { get; }

    /// <summary>Additional environment variables of the container.</summary>
    public Dictionary<string, string> Variables { get; } = new(StringComparer.Ordinal);

    /// <summary>
    /// The programs that the script ran, one entry per call, with their arguments. Paths appear as they would in a pod.
    /// </summary>
    public string[] Calls =>
        File.Exists(Resolve("calls"))
            ?
            [
                .. File.ReadAllLines(Resolve("calls"))
                    .Select(line => line.Replace(_root.FullName, "", StringComparison.Ordinal)),
            ]
            : [];

    /// <summary>
    /// The options that the server got from its environment, separated by <c>|</c>: heap, logging, extra arguments and
    /// other JVM options.
    /// </summary>
    public string ServerOptions =>
        File.ReadAllText(Resolve("options")).Trim().Replace(_root.FullName, "", StringComparison.Ordinal);

    public string ServerProperties =>
        File.ReadAllText(Resolve("run/kafka/server.properties")).Replace(_root.FullName, "", StringComparison.Ordinal);

    public string Read(string path) => File.ReadAllText(Resolve(path.TrimStart('/')));

    /// <summary>Returns the location on this machine of a path in the container.</summary>
    public string HostPath(string path) => Resolve(path.TrimStart('/'));

    public bool Exists(string path) => Path.Exists(Resolve(path.TrimStart('/')));

    public void Write(string path, string text = "")
    {
        Directory.CreateDirectory(Path.GetDirectoryName(Resolve(path.TrimStart('/')))!);
        File.WriteAllText(Resolve(path.TrimStart('/')), text);
    }

    /// <summary>Runs the start script and returns its exit code.</summary>
    public async Task<int> RunAsync()
    {
        using var shell = Start();
        await shell.WaitForExitAsync();
        return shell.ExitCode;
    }

    /// <summary>Starts the start script. The caller must wait for the process and dispose it.</summary>
    public Process Start()
    {
        var shell = new ProcessStartInfo("/bin/sh", Resolve("etc/kafka-config/start.sh"))
        {
            Environment =
            {
                ["POD_NAME"] = Name,
                ["NODE_ID_OFFSET"] = $"{IdOffset}",
                ["CLUSTER_ID"] = "cluster",
                ["FORMAT_ARGUMENTS"] = FormatArguments,
                ["FACTS"] = RequiredFacts,
                ["FACTS_STORE"] = Resolve("var/lib/kafka/data-0/facts"),
                ["HOST_IP"] = HostIp,
                ["HEAP_OPTIONS"] = "-Xms256m -Xmx256m",
                ["METRICS_JAR"] = Resolve("opt/kafka/libs/jmx_prometheus_javaagent-*.jar"),
                ["LOGGING_OPTIONS"] = "-Dlog4j2.configurationFile=x",
                ["PATH"] = $"{Resolve("opt/kafka/bin")}:{Environment.GetEnvironmentVariable("PATH")}",
            },
        };
        foreach (var (name, value) in Variables)
            shell.Environment[name] = value;
        return Process.Start(shell)!;
    }

    public void Dispose() => _root.Delete(recursive: true);

    private string Resolve(string path) => Path.Combine(_root.FullName, path);

    /// <summary>
    /// Adds a program to the <c>PATH</c> that records its arguments and then runs the shell commands.
    /// </summary>
    public void WriteProgram(string name, string commands) =>
        WriteScript(name, $"echo \"{name} $*\" >> {Resolve("calls")}\n{commands}");

    private void WriteScript(string name, string commands)
    {
        var file = Resolve($"opt/kafka/bin/{name}");
        File.WriteAllText(file, $"#!/bin/sh\n{commands}\n");
        if (!OperatingSystem.IsWindows())
            File.SetUnixFileMode(file, UnixFileMode.UserRead | UnixFileMode.UserExecute);
    }

    private string RebasePaths(string text) =>
        new[]
        {
            "/dev/termination-log",
            "/etc/kafka-config",
            "/etc/kafka-certs",
            "/etc/kafka-facts",
            "/run/kafka",
            "/opt/kafka",
            "/var/lib/kafka",
        }.Aggregate(text, (rebased, folder) =>
            rebased.Replace(folder, _root.FullName + folder, StringComparison.Ordinal)
        );
}
