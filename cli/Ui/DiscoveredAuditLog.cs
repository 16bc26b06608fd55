using GitOpsKafka.Cli.Audit;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Clients.PortForwarding;
using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Queries.History;

namespace GitOpsKafka.Cli.Ui;

/// <summary>
/// Finds the event topic for the console as the audit commands do. A failure does not stop the console, whose history
/// pages show the message. Thread-safe.
/// </summary>
internal sealed class DiscoveredAuditLog(
    AuditLogOptions options,
    CliServices services,
    KubernetesAccess kubernetes,
    PortForwarder? forwarder
)
{
    private readonly ConcurrentDictionary<string, bool> _warnings = new(StringComparer.Ordinal);
    private volatile string? _checkpointNamespace;

    public AuditIndexOptions CreateIndexOptions() =>
        new() { FindTopicAsync = FindTopicAsync, ReadCheckpointAsync = ReadCheckpointAsync };

    private async Task<EventTopicTarget> FindTopicAsync(CancellationToken cancellationToken)
    {
        try
        {
            var (target, @namespace, checkpointNamespace) = await options.FindTopicAsync(
                new Lazy<KubernetesAccess>(kubernetes),
                WarnOnce,
                cancellationToken
            );
            _checkpointNamespace = checkpointNamespace;
            if (forwarder is not null)
            {
                forwarder.SearchNamespace = @namespace;
                await forwarder.CheckBootstrapServersAsync(target.Bootstrap, cancellationToken);
            }

            return target with
            {
                Forwarder = forwarder,
            };
        }
        catch (Exception failure) when (failure is not OperationCanceledException)
        {
            var reason = FailureMessages.Describe(failure);
            WarnOnce($"the console cannot show the audit log: {reason}");
            throw new AuditLogException(AuditLogFailure.TopicUnreadable, reason, failure);
        }
    }

    private Task<CheckpointEvidence> ReadCheckpointAsync(CancellationToken cancellationToken) =>
        _checkpointNamespace is { } @namespace
            ? CheckpointEvidence.ReadAsync(kubernetes.Api, @namespace, cancellationToken)
            : Task.FromResult(new CheckpointEvidence(null, "the topic is not known to belong to an installation"));

    /// <summary>The search is repeated after each failure.</summary>
    private void WarnOnce(string warning)
    {
        if (_warnings.TryAdd(warning, true))
            services.Console.Warn(warning);
    }
}
