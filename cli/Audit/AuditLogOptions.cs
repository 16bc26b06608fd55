using System.CommandLine;
using GitOpsKafka.Adapters.Hosting;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Network;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Queries.Sources;
using GitOpsKafka.Standalone.Demo.Remote;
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
    private readonly Option<string?> _config = KafkaProperties.CreateOption();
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

    /// <summary>Adds the flags except <c>--file</c>, for a command that follows the event topic.</summary>
    /// <remarks>That command has its own flags for Kubernetes and port forwarding.</remarks>
    public void AddTopicFlagsTo(Command command)
    {
        foreach (var option in new Option[] { _bootstrap, _topic, _config, _installNamespace })
            command.Add(option);
    }

    /// <summary>Opens the export, or else the given event topic, or else the event topic of the installation.</summary>
    /// <exception cref="CommandException">No audit log is specified, and no installation is found.</exception>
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
            var (target, @namespace, checkpointNamespace) = await FindTopicAsync(
                parsed,
                services,
                kubernetes,
                services.Console.Warn,
                cancellationToken
            );
            if (forwarder is not null)
            {
                forwarder.SearchNamespace = @namespace;
                await forwarder.CheckBootstrapServersAsync(target.Bootstrap, cancellationToken);
            }

            return new OpenAuditLog(services.AuditLog(target with { Forwarder = forwarder }), Close)
            {
                ReadCheckpointAsync = checkpointNamespace is null
                    ? null
                    : token => ReadCheckpointAsync(kubernetes, checkpointNamespace, @namespace is null, token),
            };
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

    /// <param name="isOptional">Whether the command must also work without access to Kubernetes.</param>
    private static async Task<CheckpointEvidence> ReadCheckpointAsync(
        Lazy<KubernetesAccess> kubernetes,
        string @namespace,
        bool isOptional,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await CheckpointEvidence.ReadAsync(kubernetes.Value.Api, @namespace, cancellationToken);
        }
        catch (Exception failure)
            when (isOptional && failure is KubernetesApiException or KubeConfigException or YamlException)
        {
            return new CheckpointEvidence(null, FailureMessages.Describe(failure));
        }
    }

    /// <summary>Returns the event topic. Flags take precedence over the configuration of the installation.</summary>
    /// <returns>
    /// Also the namespace of the installation, or null if the bootstrap servers are given, and the namespace of the
    /// audit checkpoint, or null if the topic is not known to belong to an installation.
    /// </returns>
    public async Task<(EventTopicTarget Target, string? Namespace, string? CheckpointNamespace)> FindTopicAsync(
        ParseResult parsed,
        CliServices services,
        Lazy<KubernetesAccess> kubernetes,
        Action<string> warn,
        CancellationToken cancellationToken
    )
    {
        var properties = parsed.GetValue(_config) is { } config ? KafkaProperties.Read(config, services) : [];
        var topic = parsed.GetValue(_topic) ?? services.Variable(TopicVariable);
        var bootstrap = parsed.GetValue(_bootstrap)
            ?? services.Variable(BootstrapVariable)
            ?? properties.GetValueOrDefault(KafkaProperties.BootstrapServers);
        var installNamespace = parsed.GetValue(_installNamespace);
        var localTopics = new LocalEventTopics(services);
        if (!string.IsNullOrEmpty(bootstrap))
        {
            if (localTopics.FindByAddress(bootstrap) is { } local)
                return (ApplyFlags(local, topic, properties), null, installNamespace);

            // The installation is not queried here, so another topic than the default may not be its event topic.
            var given = new EventTopicTarget(bootstrap, topic ?? DefaultTopic, properties);
            return (given, null, given.Topic == DefaultTopic ? installNamespace : null);
        }

        var (worker, runTopic) = await FindWorkerAsync(kubernetes, localTopics, installNamespace, cancellationToken);
        if (runTopic is not null)
            return (ApplyFlags(runTopic, topic, properties), null, installNamespace);
        var api = kubernetes.Value.Api;
        var found = worker is null
            ? ApplyFlags(await DemoClient.Find(api)!.FindEventTopicAsync(cancellationToken), topic, properties)
            : await new EventTopicDiscovery(api, warn).DiscoverAsync(worker, properties, cancellationToken);
        var @namespace = worker?.Key.Namespace ?? ResourceLocator.InstallationNamespace;
        var target = found with { Topic = topic ?? found.Topic };
        return (target, @namespace, target.Topic == found.Topic ? @namespace : null);
    }

    private static EventTopicTarget ApplyFlags(
        EventTopicTarget found,
        string? topic,
        Dictionary<string, string> properties
    )
    {
        foreach (var (name, value) in found.ClientProperties)
            properties.TryAdd(name, value);
        return found with { Topic = topic ?? found.Topic, ClientProperties = properties };
    }

    /// <returns>
    /// The worker's StatefulSet, or else the embedded event topic of <c>run</c>. Both are null for the demo.
    /// </returns>
    private async Task<(KubeObject? Worker, EventTopicTarget? RunTopic)> FindWorkerAsync(
        Lazy<KubernetesAccess> kubernetes,
        LocalEventTopics localTopics,
        string? @namespace,
        CancellationToken cancellationToken
    )
    {
        var flags = _file.Parents.Any() ? "--bootstrap-servers or --file" : "--bootstrap-servers";
        var unspecified = $"no audit log is specified; pass {flags}, or set {BootstrapVariable}";
        try
        {
            if (DemoClient.Find(kubernetes.Value.Api) is not null)
                return (null, null);
            if (await WorkerSearch.FindAsync(kubernetes.Value.Api, @namespace, cancellationToken) is { } worker)
                return (worker, null);
            var runNamespace = @namespace ?? ResourceLocator.InstallationNamespace;
            if (await localTopics.FindRunAsync(kubernetes.Value.Api, runNamespace, cancellationToken) is { } topic)
                return (null, topic);
        }
        catch (Exception failure) when (failure is KubeConfigException or YamlException or KubernetesApiException)
        {
            throw new CommandException(
                $"{unspecified}. The search for an installation failed: {FailureMessages.Describe(failure)}",
                failure
            );
        }

        var place = @namespace is null ? "this Kubernetes cluster" : $"the namespace {@namespace}";
        throw new CommandException($"{unspecified}. GitOpsKafka is not installed in {place}");
    }
}
