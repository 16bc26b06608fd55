using System.CommandLine;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Clients.Network;
using GitOpsKafka.Queries.Audit;
using k8s.Exceptions;
using YamlDotNet.Core;

namespace GitOpsKafka.Cli.Audit;

/// <summary>Opens the audit log for one <c>audit</c> command, to which it adds the flags for Kubernetes.</summary>
internal sealed class AuditLogOpener(Command command, CliServices services, AuditLogOptions options)
{
    private readonly KubernetesOptions _kubernetes = new(command, services);
    private readonly PortForwardOption _portForward = new(command);

    /// <summary>Opens the export, or else the given event topic, or else the event topic of the installation.</summary>
    /// <exception cref="CommandException">No audit log is specified, and no installation is found.</exception>
    /// <exception cref="PortForwardException">The brokers need port forwarding, which failed.</exception>
    public async Task<OpenAuditLog> OpenAsync(CancellationToken cancellationToken)
    {
        if (options.ReadFile() is { } file)
            return new OpenAuditLog(new FileAuditLogSource(services.FullPath(file)));
        var kubernetes = new Lazy<KubernetesAccess>(() => _kubernetes.Connect());
        var forwarder = services.Forwarder(() => kubernetes.Value.Api, _portForward.Read());
        try
        {
            var (target, @namespace, checkpointNamespace) = await options.FindTopicAsync(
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
}
