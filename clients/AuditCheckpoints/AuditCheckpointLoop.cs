using Confluent.Kafka;
using Microsoft.Extensions.Hosting;

namespace GitOpsKafka.Clients.AuditCheckpoints;

/// <summary>Signs audit checkpoints at an interval. No change waits for this loop, and no failure ends it.</summary>
internal sealed class AuditCheckpointLoop(
    AuditCheckpointSigner signer,
    IOptions<AuditCheckpointOptions> options,
    LoopSupervisor supervisor,
    TimeProvider time,
    ILogger<AuditCheckpointLoop> logger
) : BackgroundService
{
    /// <summary>
    /// The interval until the first event is signed. Before that, <c>audit verify</c> can prove nothing.
    /// </summary>
    private static readonly TimeSpan FirstInterval = TimeSpan.FromSeconds(5);

    private string? _lastProblem;

    /// <summary>Whether the last attempt ended in a failure that needs an administrator.</summary>
    private bool _isFailing;

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        options.Value.Enabled
            ? supervisor.RunAsync(nameof(AuditCheckpointLoop), RunAsync, stoppingToken)
            : Task.CompletedTask;

    private async Task RunAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            var interval = options.Value.Interval;
            if (!signer.HasAnchor && !_isFailing && interval > FirstInterval)
                interval = FirstInterval;
            await Task.Delay(interval, time, cancellationToken);
            _isFailing = true;
            try
            {
                await signer.SignAsync(cancellationToken);
                _lastProblem = null;
            }
            catch (KubernetesApiException conflict) when (conflict.IsConflict)
            {
                logger.CheckpointConflict();
            }
            catch (Exception outage) when (outage is KafkaException or KubernetesApiException { IsRejection: false })
            {
                // Outages have their own alerts. All other failures reach the supervisor, which counts them.
                if (outage.Message != _lastProblem)
                    logger.CheckpointPostponed(outage.Message);
                _lastProblem = outage.Message;
            }

            _isFailing = false;
        }
    }
}
