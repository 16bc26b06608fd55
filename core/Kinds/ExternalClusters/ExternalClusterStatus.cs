using GitOpsKafka.Core.Kinds.Clusters.Monitoring;
using GitOpsKafka.Core.Kinds.Clusters.Status.Checks;
using GitOpsKafka.Core.Sla;

namespace GitOpsKafka.Core.Kinds.ExternalClusters;

/// <summary>Computes the status of an ExternalKafkaCluster. Pure.</summary>
public static class ExternalClusterStatus
{
    /// <summary>The property with which Kafka's authorizer allows everything on a resource that has no ACL.</summary>
    public const string AllowEveryoneSetting = "allow.everyone.if.no.acl.found";

    /// <summary>Returns the status of a cluster that responded with the expected ID, and pins that ID.</summary>
    /// <param name="access">Null to keep the results of the last access check.</param>
    /// <param name="work">The last change of the resource, if it is running or has failed.</param>
    public static ExternalKafkaClusterStatus Connected(
        KubeObject live,
        ResolvedConnection connection,
        KafkaView view,
        AccessCheck? access,
        DateTimeOffset now,
        Work? work = null
    )
    {
        var cluster = ResourceJson.Read<ExternalKafkaCluster>(live.Json);
        var health = ExternalQuotas.FindHealth(cluster, live, work?.Failure)
            ?? new Health.Ready(ExternalReasons.Connected, $"connected to Kafka cluster {view.ClusterId}");
        ImmutableArray<CheckResult>? checks = access is null ? null : [CheckUsers(access.Users.Failures)];
        var status = WithHealth(live, cluster, health, checks, now);
        return status with
        {
            ClusterId = view.ClusterId,
            Brokers = view.Brokers.Length,
            Principals = OwnPrincipals.Of(connection, view.TokenSubject),
            LockoutCheck = access is null ? status.LockoutCheck : MayAllowEveryone(cluster, connection, access),
        };
    }

    /// <summary>Returns the status of a cluster that cannot be used. It keeps the pinned ID.</summary>
    public static ExternalKafkaClusterStatus Failed(KubeObject live, IRequestFailure failure, DateTimeOffset now) =>
        WithHealth(
            live,
            ResourceJson.Read<ExternalKafkaCluster>(live.Json),
            new Health.Stalled(ExternalReasons.Of(failure), failure.Message),
            live.ConditionSince(ExternalReasons.UsersReadable) is null ? null : UsersUnknown(failure),
            now
        );

    /// <summary>Returns the next status of a cluster with the results of its canary.</summary>
    /// <param name="result">Null if the cluster has no objectives.</param>
    /// <param name="figures">Null to keep the figures that the cluster reports.</param>
    public static ExternalKafkaClusterStatus WithServiceLevel(
        this ExternalKafkaClusterStatus next,
        ExternalKafkaCluster cluster,
        CheckResult? result,
        SlaStatus? figures,
        DateTimeOffset now
    )
    {
        ImmutableArray<CheckResult> checks = result is null ? [] : [result];
        var previous = cluster.Status?.Conditions ?? [];
        var generation = next.ObservedGeneration;
        return next with
        {
            Conditions = [.. next.Conditions, .. Conditions.Next(previous, checks, [SlaCheck.Type], generation, now)],
            Sla = cluster.Canary() is null ? null : figures ?? next.Sla,
        };
    }

    private static ExternalKafkaClusterStatus WithHealth(
        KubeObject live,
        ExternalKafkaCluster cluster,
        Health health,
        ImmutableArray<CheckResult>? checks,
        DateTimeOffset now
    )
    {
        var previous = cluster.Status ?? new ExternalKafkaClusterStatus();
        return previous with
        {
            ObservedGeneration = live.Generation,
            Conditions =
            [
                .. Conditions.Next(previous.Conditions, health, live.Generation, now),
                .. Conditions.Next(previous.Conditions, checks, [ExternalReasons.UsersReadable], live.Generation, now),
            ],
            Commit = live.Annotation(MetadataKeys.Commit),
        };
    }

    private static ImmutableArray<CheckResult>? UsersUnknown(IRequestFailure failure) =>
        ImmutableArray.Create(
            CheckResult.Unknown(
                ExternalReasons.UsersReadable,
                ExternalReasons.Of(failure),
                "the cluster cannot be checked"
            )
        );

    private static CheckResult CheckUsers(IEnumerable<IRequestFailure> failures) =>
        failures.FirstOrDefault() is { } first
            ? CheckResult.Unhealthy(
                ExternalReasons.UsersReadable,
                ExternalReasons.Of(first),
                string.Join("; ", failures.Select(failure => failure.Message))
            )
            : CheckResult.Healthy(
                ExternalReasons.UsersReadable,
                ExternalReasons.Authorized,
                "ACLs, SCRAM credentials and quotas can be read"
            );

    /// <summary>
    /// Kafka reports that the property is set but hides its value, so any value counts. Amazon MSK enables it by
    /// default. ACLs do not apply to an IAM principal.
    /// </summary>
    private static bool MayAllowEveryone(
        ExternalKafkaCluster cluster,
        ResolvedConnection connection,
        AccessCheck access
    ) =>
        connection.Sasl is not SaslSettings.AwsIam
        && (access.SetsAllowEveryone || cluster.Spec.Provider == KafkaProvider.AmazonMSK);
}

/// <summary>What a cluster revealed about its access control. Immutable.</summary>
/// <param name="Users">The response to a request for one user, of which only the failures matter.</param>
/// <param name="SetsAllowEveryone">Whether a broker sets <see cref="ExternalClusterStatus.AllowEveryoneSetting"/>.</param>
public sealed record AccessCheck(UserListing Users, bool SetsAllowEveryone);
