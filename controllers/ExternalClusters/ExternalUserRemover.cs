using GitOpsKafka.Controllers.Users;
using GitOpsKafka.Platform.Kinds.ExternalClusters;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Observation;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.ExternalClusters;

/// <summary>
/// Removes what a terminating KafkaUser manages from its external cluster, if the cluster allows deletion: the ACLs,
/// the declared quotas, and the password if the resource has one. Thread-safe.
/// </summary>
internal sealed class ExternalUserRemover(
    ExternalClusterReader clusters,
    IKafkaAdminProvider kafka,
    RecentRejections rejections
)
{
    /// <exception cref="KafkaAdminException">Kafka rejected the removal or did not respond.</exception>
    public async Task RemoveAsync(KubeObject live, ResourceKey cluster, CancellationToken cancellationToken)
    {
        if (
            ResourceJson.TryRead<KafkaUser>(live.Json) is not { } user
            || (await clusters.FindAsync(cluster, cancellationToken))?.MayDeleteUser(user) != true
        )
            return;

        await rejections.RunAsync(live, () => RemoveAsync(kafka.For(cluster), user, cancellationToken));
    }

    private static async Task RemoveAsync(IKafkaAdmin admin, KafkaUser user, CancellationToken cancellationToken)
    {
        var name = user.Status!.UserName!;
        var listing = await admin.ListUsersAsync(name, cancellationToken);
        if (listing.FailureOfRemoval(declaresQuotas: user.Spec.Quotas is not null) is { } failure)
            throw failure;

        var view = listing.ViewOf(name);
        if (user.Status.Secret is not null)
            await admin.RemovePasswordAsync(name, cancellationToken);
        await UserWriter.RemoveAclsAsync(admin, name, view, user, cancellationToken);
        if (user.Spec.Quotas is { } declared && Without(view.Quotas, declared) is var kept && kept != view.Quotas)
            await admin.SetQuotaAsync(new QuotaEntity { User = new QuotaName(name) }, kept, cancellationToken);
    }

    private static QuotaLimits Without(QuotaLimits limits, UserQuotas declared) =>
        limits with
        {
            ProducerByteRate = declared.ProducerByteRate is null ? limits.ProducerByteRate : null,
            ConsumerByteRate = declared.ConsumerByteRate is null ? limits.ConsumerByteRate : null,
            RequestPercentage = declared.RequestPercentage is null ? limits.RequestPercentage : null,
            ControllerMutationRate = declared.ControllerMutationRate is null ? limits.ControllerMutationRate : null,
        };
}
