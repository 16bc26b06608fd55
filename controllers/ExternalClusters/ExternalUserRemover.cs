using System.Collections.Concurrent;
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
internal sealed class ExternalUserRemover(ExternalClusterReader clusters, IKafkaAdminProvider kafka, TimeProvider time)
{
    /// <summary>The loop retries every few seconds, but a request that Kafka rejected is sent only this often.</summary>
    private static readonly TimeSpan RejectionDelay = TimeSpan.FromMinutes(1);

    private readonly ConcurrentDictionary<string, (long At, KafkaAdminException Failure)> _rejections = new(
        StringComparer.Ordinal
    );

    /// <exception cref="KafkaAdminException">Kafka rejected the removal or did not respond.</exception>
    public async Task RemoveAsync(KubeObject live, ResourceKey cluster, CancellationToken cancellationToken)
    {
        foreach (var expired in _rejections.Where(entry => time.GetElapsedTime(entry.Value.At) >= RejectionDelay))
            _rejections.TryRemove(expired);
        if (
            ResourceJson.TryRead<KafkaUser>(live.Json) is not { } user
            || (await clusters.FindAsync(cluster, cancellationToken))?.MayDeleteUser(user) != true
        )
            return;
        if (_rejections.TryGetValue(live.Uid, out var recent))
            throw new KafkaAdminException(isRejection: true, recent.Failure.Message, recent.Failure);

        try
        {
            await RemoveAsync(kafka.For(cluster), user, cancellationToken);
        }
        catch (KafkaAdminException rejection) when (rejection.IsRejection)
        {
            _rejections[live.Uid] = (time.GetTimestamp(), rejection);
            throw;
        }
    }

    private static async Task RemoveAsync(IKafkaAdmin admin, KafkaUser user, CancellationToken cancellationToken)
    {
        var name = user.Status!.UserName!;
        var listing = await admin.ListUsersAsync(name, cancellationToken);
        if ((listing.AclsFailure ?? (user.Spec.Quotas is null ? null : listing.QuotasFailure)) is { } failure)
            throw failure;

        var view = listing.ViewOf(name);
        if (user.Status.Secret is not null)
            await admin.RemovePasswordAsync(name, cancellationToken);
        if (!view.Acls.IsEmpty)
            await admin.RemoveAclsAsync(name, view.Acls, cancellationToken);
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
