using GitOpsKafka.Core.Kinds.Clusters.Security;
using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Worker.Users;

/// <summary>
/// Changes the ACLs, quotas and passwords of users in Kafka. It modifies only the given user. Thread-safe.
/// </summary>
internal sealed class UserWriter(IKafkaAdminProvider kafka)
{
    /// <summary>Kafka's error code <c>SECURITY_DISABLED</c>.</summary>
    private const int SecurityDisabledError = 54;

    /// <returns>False if this writer does not handle the effect.</returns>
    public async Task<bool> WriteAsync(ResourceKey cluster, Effect effect, CancellationToken cancellationToken)
    {
        var admin = kafka.For(cluster);
        switch (effect)
        {
            case UserEffect.TakePassword removal:
                await admin.RemovePasswordAsync(removal.User, cancellationToken);
                return true;
            case UserEffect.AlterAcls alter:
                // Add the new ACLs first, so that clients are never left without permissions.
                if (!alter.Added.IsEmpty)
                    await admin.AddAclsAsync(alter.User, alter.Added, cancellationToken);
                if (!alter.Removed.IsEmpty)
                    await admin.RemoveAclsAsync(alter.User, alter.Removed, cancellationToken);
                return true;
            case UserEffect.SetQuotas set:
                await admin.SetQuotaAsync(EntityOf(set.User), set.Limits, cancellationToken);
                return true;
            default:
                return false;
        }
    }

    /// <summary>
    /// Removes the password, ACLs and quotas of a user. It succeeds if they are already removed. The broker that
    /// describes the user may be behind the metadata log, and nothing checks the user again after its resource is gone.
    /// What the resource declares is therefore removed even if that broker does not report it.
    /// </summary>
    /// <param name="declared">The resource whose credential has this name; null if there is none.</param>
    /// <param name="keepsPassword">Whether the password belongs to someone else.</param>
    public async Task RemoveAsync(
        ResourceKey cluster,
        string user,
        KafkaUser? declared,
        bool keepsPassword,
        CancellationToken cancellationToken
    )
    {
        var admin = kafka.For(cluster);
        var view = (await admin.DescribeUsersAsync(user, cancellationToken)).GetValueOrDefault(user, UserView.None);
        var declaresPassword = declared?.Spec.Authentication?.Type == ListenerAuthenticationType.ScramSha512;
        if ((view.Iterations is not null || declaresPassword) && !keepsPassword)
            await SendRemovalAsync(view.Iterations is not null, () =>
                admin.RemovePasswordAsync(user, cancellationToken)
            );
        await RemoveAclsAsync(admin, user, view, declared, cancellationToken);
        var hasQuotas = view.Quotas != QuotaLimits.None;
        if (hasQuotas || declared?.Spec.Quotas is not null)
            await SendRemovalAsync(hasQuotas, () =>
                admin.SetQuotaAsync(EntityOf(user), QuotaLimits.None, cancellationToken)
            );
    }

    /// <summary>Removes the ACLs, the declared quotas, and the password if the resource has one.</summary>
    public async Task RemoveDeclaredAsync(KafkaUser user, CancellationToken cancellationToken)
    {
        var admin = kafka.For(user.ClusterKey);
        var name = user.Status!.UserName!;
        var listing = await admin.ListUsersAsync(name, cancellationToken);
        if (listing.FailureOfRemoval(declaresQuotas: user.Spec.Quotas is not null) is { } failure)
            throw failure;

        var view = listing.ViewOf(name);
        if (user.Status.Secret is not null)
            await admin.RemovePasswordAsync(name, cancellationToken);
        await RemoveAclsAsync(admin, name, view, user, cancellationToken);
        if (user.Spec.Quotas is { } declared && Without(view.Quotas, declared) is var kept && kept != view.Quotas)
            await admin.SetQuotaAsync(EntityOf(name), kept, cancellationToken);
    }

    /// <summary>Removes the ACLs that a broker reports for a user, and those that its resource declares.</summary>
    private static async Task RemoveAclsAsync(
        IKafkaAdmin admin,
        string user,
        UserView reported,
        KafkaUser? declared,
        CancellationToken cancellationToken
    )
    {
        var acls = reported
            .Acls.Union(declared is null ? [] : AclBinding.Of(declared))
            .Except(OpenAcls.Among(user, reported.Acls));
        if (!acls.IsEmpty)
            await SendRemovalAsync(!reported.Acls.IsEmpty, () => admin.RemoveAclsAsync(user, acls, cancellationToken));
    }

    /// <param name="isReported">Whether the broker has reported what the request removes.</param>
    private static async Task SendRemovalAsync(bool isReported, Func<Task> send)
    {
        try
        {
            await send();
        }
        catch (ServerApiException failure)
            when (!isReported && (failure.IsRejection || failure.Code == SecurityDisabledError))
        {
            // A cluster that does not support the request, such as one without an authorizer, has nothing to remove.
        }
    }

    private static QuotaEntity EntityOf(string user) => new() { User = new QuotaName(user) };

    private static QuotaLimits Without(QuotaLimits limits, UserQuotas declared) =>
        limits with
        {
            ProducerByteRate = declared.ProducerByteRate is null ? limits.ProducerByteRate : null,
            ConsumerByteRate = declared.ConsumerByteRate is null ? limits.ConsumerByteRate : null,
            RequestPercentage = declared.RequestPercentage is null ? limits.RequestPercentage : null,
            ControllerMutationRate = declared.ControllerMutationRate is null ? limits.ControllerMutationRate : null,
        };
}
