using System.Text.RegularExpressions;

namespace GitOpsKafka.Cli.Simulation.Kafka;

/// <summary>Stores the log levels of the running nodes. Guarded by the cluster's lock.</summary>
internal sealed partial class SimulatedLoggers
{
    private static readonly string[] Names =
    [
        Logging.RootLogger,
        "kafka.request.logger",
        "kafka.server.KafkaApis",
        "kafka.server.ReplicaManager",
        "org.apache.kafka.raft.KafkaRaftClient",
    ];

    private readonly Dictionary<int, ImmutableSortedDictionary<string, string>> _levels = [];

    public bool IsRunning(int node) => _levels.ContainsKey(node);

    public ImmutableSortedDictionary<string, string> Of(int node) => _levels[node];

    public bool Set(int node, IReadOnlyDictionary<string, string> levels)
    {
        _levels[node] = _levels[node].SetItems(levels);
        return true;
    }

    public void OnNodeChanged(KafkaNode node, bool isReady)
    {
        if (!isReady)
            _levels.Remove(node.Id);
        else if (!IsRunning(node.Id))
            _levels[node.Id] = Read(node.LoggingFile ?? "");
    }

    private static ImmutableSortedDictionary<string, string> Read(string file)
    {
        var declared =
            from Match match in Declaration().Matches(file)
            let name = match.Groups["name"].Success ? match.Groups["name"].Value : Logging.RootLogger
            select KeyValuePair.Create(name, Enum.Parse<LoggerLevel>(match.Groups["level"].Value, ignoreCase: true));
        return Names.ToImmutableSortedDictionary(
            name => name,
            name => Logging.EffectiveLevel(declared, name).ToString().ToUpperInvariant(),
            StringComparer.Ordinal
        );
    }

    /// <summary>Matches the level of the root or of a logger in a file of Log4j 1 or 2.</summary>
    [GeneratedRegex(
        @"(?:rootLogger=|log4j\.logger\.(?<name>\S+)=|Root:\s+level: |name: '(?<name>\S+)', level: )"
            + "(?<level>FATAL|ERROR|WARN|INFO|DEBUG|TRACE)"
    )]
    private static partial Regex Declaration();
}
