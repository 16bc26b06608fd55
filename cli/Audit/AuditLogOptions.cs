using System.CommandLine;
using GitOpsKafka.Cli.Demo.Remote;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Queries.Sources;
using k8s.Exceptions;
using YamlDotNet.Core;

namespace GitOpsKafka.Cli.Audit;

/// <summary>The flags that select the audit log to read.</summary>
/// <param name="hasFile">Whether to add <c>--file</c>, which a command that follows the event topic lacks.</param>
internal sealed class AuditLogOptions(Command command, CliServices services, bool hasFile)
{
    private const string BootstrapVariable = "GITOPSKAFKA_BOOTSTRAP_SERVERS";
    private const string TopicVariable = "GITOPSKAFKA_TOPIC";
    private const string DefaultTopic = BusOptions.DefaultTopic;

    private readonly Option<string?> _bootstrap = command.AddText(
        SharedSwitches.BootstrapServers.WithNote(
            $"Defaults to ${BootstrapVariable}, or else those of the installation."
        )
    );
    private readonly Option<string?> _topic = command.AddText(
        SharedSwitches.Topic.WithNote(
            $"Defaults to ${TopicVariable}, then the topic of the installation, then {DefaultTopic}."
        )
    );
    private readonly Option<string?> _config = KafkaProperties.AddOption(command);
    private readonly Option<string?>? _file = hasFile
        ? command.AddText("--file", "Read an exported audit log instead of the event topic.", "FILE", "-f")
        : null;
    private readonly Option<string?> _installNamespace = command.AddText(
        "--install-namespace",
        "The namespace of the installation. Defaults to gitopskafka, or else the only "
            + "namespace that has an installation.",
        "NAMESPACE"
    );

    /// <summary>Returns the path of the export to read, or null for the event topic.</summary>
    public string? ReadFile() => _file?.Value;

    /// <summary>Returns the event topic. Flags take precedence over the configuration of the installation.</summary>
    /// <returns>
    /// Also the namespace of the installation, or null if the bootstrap servers are given, and the namespace of the
    /// audit checkpoint, or null if the topic is not known to belong to an installation.
    /// </returns>
    public async Task<(EventTopicTarget Target, string? Namespace, string? CheckpointNamespace)> FindTopicAsync(
        Lazy<KubernetesAccess> kubernetes,
        Action<string> warn,
        CancellationToken cancellationToken
    )
    {
        var properties = _config.Value is { } config ? KafkaProperties.Read(config, services) : [];
        var topic = _topic.Value ?? services.Variable(TopicVariable);
        var bootstrap = _bootstrap.Value
            ?? services.Variable(BootstrapVariable)
            ?? properties.GetValueOrDefault(KafkaProperties.BootstrapServers);
        var installNamespace = _installNamespace.Value;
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
        var flags = hasFile ? "--bootstrap-servers or --file" : "--bootstrap-servers";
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
