using System.CommandLine;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Adapters.PortForwarding;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Queries.Audit;
using k8s.Exceptions;
using YamlDotNet.Core;

namespace GitOpsKafka.Cli.Audit;

/// <summary>The flags that select the audit log to read.</summary>
internal sealed class AuditLogOptions
{
    private const string BootstrapVariable = "GITOPSKAFKA_BOOTSTRAP_SERVERS";
    private const string TopicVariable = "GITOPSKAFKA_TOPIC";
    private const string DefaultTopic = EventTopicDiscovery.DefaultTopic;

    private readonly Option<string?> _bootstrap = CommonOptions.Text(
        SharedSwitches.BootstrapServers.WithNote(
            $"Defaults to ${BootstrapVariable}, or else those of the installation."
        )
    );
    private readonly Option<string?> _topic = CommonOptions.Text(
        SharedSwitches.Topic.WithNote(
            $"Defaults to ${TopicVariable}, then the topic of the installation, then {DefaultTopic}."
        )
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
    private readonly Option<string?> _installNamespace = CommonOptions.Text(
        "--install-namespace",
        "The namespace of the installation. Defaults to gitopskafka, or else the only "
            + "namespace that has an installation.",
        "NAMESPACE"
    );
    private readonly KubernetesOptions _kubernetes = new();
    private readonly PortForwardOption _portForward = new();

    /// <summary>Adds the flags to the command and all its subcommands.</summary>
    public void AddTo(Command command)
    {
        foreach (var option in new Option[] { _bootstrap, _topic, _config, _file, _installNamespace })
        {
            option.Recursive = true;
            command.Add(option);
        }

        foreach (var subcommand in command.Subcommands)
        {
            _kubernetes.AddTo(subcommand);
            _portForward.AddTo(subcommand);
        }
    }

    /// <summary>Opens the export, or else the given event topic, or else the event topic of the installation.</summary>
    /// <exception cref="CliException">No audit log is specified, and no installation is found.</exception>
    /// <exception cref="PortForwardException">The brokers need port forwarding, which failed.</exception>
    public async Task<OpenAuditLog> OpenAsync(
        ParseResult parsed,
        CliServices services,
        CancellationToken cancellationToken
    )
    {
        if (parsed.GetValue(_file) is { } file)
            return new OpenAuditLog(new FileAuditLogSource(services.FullPath(file)));
        var kubernetes = new Lazy<KubernetesAccess>(() => services.Kubernetes(_kubernetes.Read(parsed, services)));
        var forwarder = services.Forwarder(() => kubernetes.Value.Api, _portForward.Read(parsed));
        try
        {
            var (target, @namespace) = await FindTopicAsync(parsed, services, kubernetes, cancellationToken);
            if (forwarder is not null)
            {
                forwarder.SearchNamespace = @namespace;
                await forwarder.CheckBootstrapServersAsync(target.Bootstrap, cancellationToken);
            }

            return new OpenAuditLog(services.AuditLog(target with { Forwarder = forwarder }), Close);
        }
        catch
        {
            Close();
            throw;
        }

        void Close()
        {
            forwarder?.Dispose();
            if (kubernetes.IsValueCreated)
                kubernetes.Value.Dispose();
        }
    }

    /// <summary>Returns the event topic. Flags take precedence over the configuration of the installation.</summary>
    /// <returns>Also the namespace of the installation, or null if the bootstrap servers are given.</returns>
    private async Task<(EventTopicTarget Target, string? Namespace)> FindTopicAsync(
        ParseResult parsed,
        CliServices services,
        Lazy<KubernetesAccess> kubernetes,
        CancellationToken cancellationToken
    )
    {
        var properties = parsed.GetValue(_config) is { } config ? ReadProperties(config, services) : [];
        var topic = parsed.GetValue(_topic) ?? services.Variable(TopicVariable);
        var bootstrap = parsed.GetValue(_bootstrap)
            ?? services.Variable(BootstrapVariable)
            ?? properties.GetValueOrDefault(KafkaProperties.BootstrapServers);
        if (!string.IsNullOrEmpty(bootstrap))
            return (new EventTopicTarget(bootstrap, topic ?? DefaultTopic, properties), null);

        var worker = await FindWorkerAsync(kubernetes, parsed.GetValue(_installNamespace), cancellationToken);
        var discovery = new EventTopicDiscovery(kubernetes.Value.Api, services.Console.Warn);
        var found = await discovery.DiscoverAsync(worker, properties, cancellationToken);
        return (found with { Topic = topic ?? found.Topic }, worker.Key.Namespace);
    }

    private static async Task<KubeObject> FindWorkerAsync(
        Lazy<KubernetesAccess> kubernetes,
        string? @namespace,
        CancellationToken cancellationToken
    )
    {
        const string Unspecified =
            $"no audit log is specified; pass --bootstrap-servers or --file, or set {BootstrapVariable}";
        try
        {
            if (await WorkerSearch.FindAsync(kubernetes.Value.Api, @namespace, cancellationToken) is { } worker)
                return worker;
        }
        catch (Exception failure) when (failure is KubeConfigException or YamlException or KubernetesApiException)
        {
            throw new CliException(
                $"{Unspecified}. The search for an installation failed: {FailureMessages.Describe(failure)}",
                failure
            );
        }

        var place = @namespace is null ? "this Kubernetes cluster" : $"the namespace {@namespace}";
        throw new CliException($"{Unspecified}. GitOpsKafka is not installed in {place}");
    }

    private static Dictionary<string, string> ReadProperties(string path, CliServices services)
    {
        var fullPath = services.FullPath(path);
        return File.Exists(fullPath)
            ? KafkaProperties.Parse(path, File.ReadAllText(fullPath))
            : throw new CliException($"--kafka-config {path}: no such file");
    }
}
