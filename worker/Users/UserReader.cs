using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Core.Kinds.Users.Rotations;
using GitOpsKafka.Worker.Users.Rotations;

namespace GitOpsKafka.Worker.Users;

/// <summary>Reads what the plan of one user needs from Kafka and from its records. Thread-safe.</summary>
internal sealed class UserReader(IKafkaAdminProvider kafka, PolicyReader policies, RotationRecords rotations)
{
    public async Task<ObservedState> ObserveAsync(ChangeRun run, KafkaUser user, CancellationToken cancellationToken)
    {
        var observed = ServerPolicy.ForKindOf(user.ClusterKey).HasLimitedAccess
            ? await ObservePermittedPartsAsync(run, user, cancellationToken)
            : await ObserveAllNamesAsync(run, user, cancellationToken);
        return await rotations.AddToAsync(observed, user, run.Resource.Live, cancellationToken);
    }

    /// <summary>Returns the passwords that Kafka has under the names of an observed user.</summary>
    public async Task<KafkaPasswords> ReadPasswordsAsync(
        ChangeRun run,
        ObservedState observed,
        CancellationToken cancellationToken
    )
    {
        var user = (KafkaUser)run.Desired.Value;
        var iterations = new Dictionary<string, int>(StringComparer.Ordinal);
        var isLost = RepairsLostPassword(run);
        if (user.Spec.Authentication?.Type != ListenerAuthenticationType.ScramSha512)
            return new KafkaPasswords(iterations, isLost);
        if (ServerPolicy.ForKindOf(user.ClusterKey).HasLimitedAccess)
        {
            if (observed.ViewsOf<UserListing>()[user.ClusterKey].ViewOf(user.UserName).Iterations is { } listed)
                iterations[user.UserName] = listed;
            return new KafkaPasswords(iterations, isLost);
        }

        var status = CredentialsStatus.Read(run.Resource.Live);
        foreach (var name in RotationNames.Managed(user, status))
        {
            // The observation of a repair omits a password, and that of a revocation assumes one.
            var views =
                isLost || status?.Previous is { Expired: true }
                    ? await kafka.For(user.ClusterKey).DescribeUsersAsync(name, cancellationToken)
                    : observed.Users[user.ClusterKey];
            if (views.GetValueOrDefault(name, UserView.None).Iterations is { } count)
                iterations[name] = count;
        }

        return new KafkaPasswords(iterations, isLost);
    }

    private async Task<ObservedState> ObserveAllNamesAsync(
        ChangeRun run,
        KafkaUser user,
        CancellationToken cancellationToken
    )
    {
        var admin = kafka.For(user.ClusterKey);
        var views = await admin.DescribeUsersAsync(user.UserName, cancellationToken);
        var ownView = views.GetValueOrDefault(user.UserName, UserView.None);
        views = views.SetItem(user.UserName, RetiredPasswords.AssumeIn(ownView, user.UserName, run));
        var names = RotationNames.Managed(user, CredentialsStatus.Read(run.Resource.Live));
        foreach (var name in names.Remove(user.UserName))
            views = views.SetItems(await admin.DescribeUsersAsync(name, cancellationToken));
        return run.Resource.ToObservedState().WithView(user.ClusterKey, WithoutLostPasswords(views, run));
    }

    /// <summary>Queries Kafka first, so that a failure names its own cause instead of the cluster's status.</summary>
    private async Task<ObservedState> ObservePermittedPartsAsync(
        ChangeRun run,
        KafkaUser user,
        CancellationToken cancellationToken
    )
    {
        var admin = kafka.For(user.ClusterKey);
        var listing = await admin.ListUsersAsync(user.UserName, cancellationToken);
        var observed = await policies.ObserveAsync(run, user.ClusterKey, cancellationToken);
        var cluster = observed.FindExternalCluster(user.ClusterKey)!;
        if (cluster.ChecksLockout())
        {
            foreach (var name in cluster.OwnUsers().Append(AclBinding.Wildcard))
            {
                var own = await admin.ListUsersAsync(name, cancellationToken);
                listing = listing with { Users = listing.Users.SetItems(own.Users) };
            }
        }

        return observed.WithView(user.ClusterKey, listing);
    }

    /// <summary>
    /// Returns the users without the passwords that the reconciler has found missing. It checks every broker, because a
    /// restart can make one lose them. The broker that responded here is usually another one, and setting the same
    /// password again is harmless.
    /// </summary>
    private static ImmutableSortedDictionary<string, UserView> WithoutLostPasswords(
        ImmutableSortedDictionary<string, UserView> views,
        ChangeRun run
    )
    {
        if (!RepairsLostPassword(run))
            return views;
        return views.SetItems(
            from user in views
            let repair = new UserEffect.GiveCredential(user.Key, ListenerAuthenticationType.ScramSha512)
            where run.Request.Effects.Any(requested => requested.Describes(repair))
            select KeyValuePair.Create(user.Key, user.Value with { Iterations = null })
        );
    }

    private static bool RepairsLostPassword(ChangeRun run) =>
        run.Request.Deltas.Any(delta => delta is { Path: UserView.IterationsPath, Before: null });
}
