using Confluent.Kafka;
using GitOpsKafka.Core.EventClusters;
using Microsoft.Extensions.Hosting;

namespace GitOpsKafka.Clients.Bus;

/// <summary>
/// Keeps <see cref="BusConnection"/> up to date, so that a process follows a renewed certificate, a rotated CA and a
/// recreated topic without a restart. While the Secret or Kafka is unavailable, the last target stays in use.
/// </summary>
internal sealed class BusConnectionLoop(
    BusConnection connection,
    IKubernetesApi kubernetes,
    IEventTopicProbe probe,
    TimeProvider time,
    ILogger<BusConnectionLoop> logger
) : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(2);

    private string? _lastProblem;

    /// <summary>Reads the Secret and the topic id once.</summary>
    /// <returns>Why the event topic is unavailable; null if it is available.</returns>
    internal async Task<string?> RefreshAsync(CancellationToken cancellationToken)
    {
        try
        {
            var @namespace = connection.Cluster.Namespace;
            if (await EventClusterAccess.FindWriterAsync(kubernetes, @namespace, cancellationToken) is not { } endpoint)
                return $"Secret {@namespace}/{EventCluster.Name} has no client certificate yet";
            // New credentials apply even if the probe fails, because the failure may be brief.
            if (connection.Current is { } current)
                Update(endpoint, current.TopicId);
            Update(endpoint, await probe.ReadTopicIdAsync(endpoint, cancellationToken));
            return null;
        }
        catch (Exception failure) when (failure is KubernetesApiException or KafkaException)
        {
            return failure.Message;
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (true)
        {
            var problem = await RefreshAsync(stoppingToken);
            if (problem is not null && problem != _lastProblem)
                logger.EventClusterUnavailable(problem);
            _lastProblem = problem;
            await Task.Delay(problem is null ? Interval : RetryDelay, time, stoppingToken);
        }
    }

    private void Update(BusEndpoint endpoint, string topicId)
    {
        if (connection.Current is { } current && current.TopicId == topicId && endpoint.IsSameAs(current.Endpoint))
            return;
        connection.Update(new BusTarget(endpoint, topicId));
        logger.BusTargetChanged(endpoint.BootstrapServers, topicId);
    }
}
