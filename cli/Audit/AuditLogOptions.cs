using System.CommandLine;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Queries.Audit;

namespace GitOpsKafka.Cli.Audit;

/// <summary>The flags that select the audit log to read.</summary>
internal sealed class AuditLogOptions
{
    private const string BootstrapVariable = "GITOPSKAFKA_BOOTSTRAP_SERVERS";
    private const string TopicVariable = "GITOPSKAFKA_TOPIC";
    private const string DefaultTopic = "gitopskafka.changes";

    private readonly Option<string?> _bootstrap = CommonOptions.Text(
        SharedSwitches.BootstrapServers.WithNote($"Defaults to ${BootstrapVariable}.")
    );
    private readonly Option<string?> _topic = CommonOptions.Text(
        SharedSwitches.Topic.WithNote($"Defaults to ${TopicVariable}, or else {DefaultTopic}.")
    );
    private readonly Option<string?> _config = CommonOptions.Text(
        "--kafka-config",
        "Path to a file of librdkafka properties, such as security.protocol and sasl.*, with one name=value per line.",
        "FILE"
    );
    private readonly Option<string?> _file = CommonOptions.Text(
        "--file",
        "Read an exported audit log instead of the event topic.",
        "FILE",
        "-f"
    );

    /// <summary>Adds the flags to the command and all its subcommands.</summary>
    public void AddTo(Command command)
    {
        foreach (var option in new Option[] { _bootstrap, _topic, _config, _file })
        {
            option.Recursive = true;
            command.Add(option);
        }
    }

    /// <exception cref="CliException">Neither bootstrap servers nor a file are specified.</exception>
    public IAuditLogSource Open(ParseResult parsed, CliServices services)
    {
        if (parsed.GetValue(_file) is { } file)
            return new FileAuditLogSource(services.FullPath(file));
        var properties = parsed.GetValue(_config) is { } config ? ReadProperties(config, services) : [];
        var bootstrap = parsed.GetValue(_bootstrap)
            ?? services.Variable(BootstrapVariable)
            ?? properties.GetValueOrDefault(KafkaProperties.BootstrapServers);
        return string.IsNullOrEmpty(bootstrap)
            ? throw new CliException(
                $"no audit log is specified; pass --bootstrap-servers or --file, or set {BootstrapVariable}"
            )
            : services.AuditLog(
                new EventTopicTarget(
                    bootstrap,
                    parsed.GetValue(_topic) ?? services.Variable(TopicVariable) ?? DefaultTopic,
                    properties
                )
            );
    }

    private static Dictionary<string, string> ReadProperties(string path, CliServices services)
    {
        var fullPath = services.FullPath(path);
        return File.Exists(fullPath)
            ? KafkaProperties.Parse(path, File.ReadAllText(fullPath))
            : throw new CliException($"--kafka-config {path}: no such file");
    }
}
