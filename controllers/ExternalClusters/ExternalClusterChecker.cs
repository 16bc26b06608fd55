using GitOpsKafka.Controllers.Clusters.Monitoring;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.ExternalClusters;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Controllers.ExternalClusters;

/// <summary>Connects to an external cluster and reports the result in its status. Thread-safe.</summary>
internal sealed class ExternalClusterChecker(
    ExternalClusterReader reader,
    IKafkaAdminProvider kafka,
    SlaEvaluator sla,
    StatusWriter status,
    KubernetesEventRecorder events,
    ILogger<ExternalClusterChecker> logger
)
{
    /// <summary>Any name shows whether Kafka answers a request for users.</summary>
    private const string ProbedUser = MetadataKeys.FieldManager;

    /// <param name="checksAccess">Whether to also check which requests Kafka allows.</param>
    public async Task CheckAsync(KubeObject live, bool checksAccess, CancellationToken cancellationToken)
    {
        var cluster = ResourceJson.Read<ExternalKafkaCluster>(live.Json);
        var next = await ObserveAsync(live, cluster, checksAccess, cancellationToken);
        var serviceLevel = await sla.EvaluateAsync(live, cluster, cancellationToken);
        next = next.WithServiceLevel(cluster, serviceLevel, sla.GetStatus(live.Uid), status.Now);
        try
        {
            // The precondition keeps an outdated cache from replacing the pinned ID.
            if (await status.WriteIfUnchangedAsync(live, next, cancellationToken))
                await ReportTransitionAsync(live, cluster, next, cancellationToken);
        }
        catch (KubernetesApiException failure)
        {
            logger.StatusUpdateFailed(failure, live.ToString());
        }
    }

    private async Task<ExternalKafkaClusterStatus> ObserveAsync(
        KubeObject live,
        ExternalKafkaCluster cluster,
        bool checksAccess,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var admin = kafka.For(cluster.Key);
            var connection = await reader.ResolveAsync(cluster, cancellationToken);
            var view = await admin.DescribeClusterAsync(cancellationToken);
            var access = checksAccess ? await CheckAccessAsync(admin, cancellationToken) : null;
            return ExternalClusterStatus.Connected(live, connection, view, access, status.Now);
        }
        catch (KafkaAdminException failure)
        {
            return ExternalClusterStatus.Failed(live, failure, status.Now);
        }
    }

    private static async Task<AccessCheck> CheckAccessAsync(IKafkaAdmin admin, CancellationToken cancellationToken)
    {
        var users = await admin.ListUsersAsync(ProbedUser, cancellationToken);
        try
        {
            var isSet = await admin.HasBrokerConfigAsync(ExternalClusterStatus.AllowEveryoneSetting, cancellationToken);
            return new AccessCheck(users, isSet);
        }
        catch (KafkaAdminException rejection) when (rejection.IsRejection)
        {
            // Managed services and minimal ACLs hide the configuration of the brokers. The spec decides then.
            return new AccessCheck(users, SetsAllowEveryone: false);
        }
    }

    private async Task ReportTransitionAsync(
        KubeObject live,
        ExternalKafkaCluster cluster,
        ExternalKafkaClusterStatus next,
        CancellationToken cancellationToken
    )
    {
        var ready = next.Conditions.First(condition => condition.Type == "Ready");
        if (cluster.Status?.Conditions.FirstOrDefault(condition => condition.Type == "Ready")?.Reason == ready.Reason)
            return;

        var isFailing = ready.Status != "True";
        logger.ConnectionChanged(
            isFailing ? LogLevel.Warning : LogLevel.Information,
            cluster.Key,
            ready.Reason,
            ready.Message
        );
        await events.RecordAsync(live, ready.Reason, ready.Message, isWarning: isFailing, cancellationToken);
    }
}
