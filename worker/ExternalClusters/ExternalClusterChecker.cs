using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Worker.Clusters.Monitoring;

namespace GitOpsKafka.Worker.ExternalClusters;

/// <summary>Connects to an external cluster and reports the result in its status. Thread-safe.</summary>
internal sealed class ExternalClusterChecker(
    IKubernetesApi kubernetes,
    IOptions<KafkaAdminOptions> options,
    IKafkaAdminProvider kafka,
    SlaEvaluator sla,
    WorkTracker work,
    ConnectionReporter reporter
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
        next = next.WithServiceLevel(cluster, serviceLevel, sla.GetStatus(live.Uid), reporter.Now);
        await reporter.ReportAsync(live, next, cancellationToken);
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
            var connection = await new ConnectionResolver(kubernetes, options.Value).ResolveAsync(
                cluster.Metadata.Namespace,
                cluster.Spec.Connection,
                cancellationToken
            );
            var view = await admin.DescribeClusterAsync(cancellationToken);
            var access = checksAccess ? await CheckAccessAsync(admin, cancellationToken) : null;
            return ExternalClusterStatus.Connected(live, connection, view, access, reporter.Now, work.Get(cluster.Key));
        }
        catch (ServerApiException failure)
        {
            return ExternalClusterStatus.Failed(live, failure, reporter.Now);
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
        catch (ServerApiException rejection) when (rejection.IsRejection)
        {
            // Managed services and minimal ACLs hide the configuration of the brokers. The spec decides then.
            return new AccessCheck(users, SetsAllowEveryone: false);
        }
    }
}
