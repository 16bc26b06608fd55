using GitOpsKafka.Core.Kinds.Users.Logins;

namespace GitOpsKafka.Core.Kinds.Users.Rotations;

/// <summary>
/// Plans a user with graceful rotation from the status, which can be behind the Secret. The effects therefore only
/// request and describe a change, and the worker derives its writes from the Secret (<see cref="RotationStep"/>). Pure.
/// </summary>
internal static class RotationPlan
{
    /// <param name="rotation">The value of the annotation if it requests a rotation; otherwise null.</param>
    /// <returns>Null if the user does not have graceful rotation.</returns>
    public static Comparison? Compare(
        ResourceDifference difference,
        KafkaUser user,
        ImmutableSortedDictionary<string, UserView> users,
        string? rotation
    )
    {
        var status = CredentialsStatus.Read(difference.Live);
        if (!RotationNames.AreUsedBy(user, status))
            return null;
        var authentication = user.Spec.Authentication;
        var active = authentication is null ? user.UserName : RotationNames.Active(user, status);
        var inGrace = authentication is not null && status?.Previous is { Expired: not true } ? status.Previous : null;
        var expired = status?.Previous is { Expired: true } ? status.Previous : null;
        var request = inGrace is null ? rotation : null;
        var returnsToOwnName = inGrace is null && RotationNames.MustReturnFrom(user, active);

        var effects = new List<Effect>();
        if (expired?.UserName is { } expiredName)
            effects.Add(new UserEffect.RetireCredential(user.UserName, expiredName));
        if (request is not null || returnsToOwnName)
            effects.Add(new UserEffect.GiveCredential(user.UserName, authentication!.Type));
        var isTransition = effects.Count > 0;

        var drift = new UserDrift(difference, user, ServerPolicy.Own, isRotating: false);
        var deltas = new List<FieldDelta>();
        var granted = RotationNames.Granted(user, active, inGrace?.UserName);
        var access = new RotationAccess(user, granted, [active, inGrace?.UserName]);
        foreach (var name in RotationNames.Managed(user, status).Union(granted))
        {
            var view = users.GetValueOrDefault(name, UserView.None);
            var repairs = access.Plan(name, view).ToList();
            // What a transition is about to grant or revoke is not drift.
            if (isTransition)
                repairs.RemoveAll(effect => effect is UserEffect.TakePassword || !granted.Contains(name));
            else if (
                name == active
                && authentication is not null
                && !UserPlanning.HasCredential(difference, authentication, view)
            )
                repairs.Insert(0, new UserEffect.GiveCredential(name, authentication.Type));
            effects.AddRange(repairs);
            deltas.AddRange(drift.Of(repairs, view));
        }

        return new Comparison([.. effects], [.. deltas])
        {
            Rotation = request,
            Occurrences = OccurrencesOf(difference, request, expired),
        };
    }

    /// <summary>Returns the views that the plan reads, as a value that is compared by content.</summary>
    public static object SelectViews(
        KafkaUser user,
        CredentialsStatus? status,
        ImmutableSortedDictionary<string, UserView> users
    ) =>
        // Nested tuples are compared by content, which a list is not.
        RotationNames
            .Managed(user, status)
            .Aggregate(new ValueTuple() as object, (views, name) =>
                (views, users.GetValueOrDefault(name, UserView.None))
            );

    /// <summary>
    /// Makes each rotation and each revocation a separate change. A new manifest is one change, whether or not Kafka
    /// has been observed yet.
    /// </summary>
    private static ImmutableArray<string> OccurrencesOf(
        ResourceDifference difference,
        string? request,
        PreviousCredentialStatus? expired
    )
    {
        string?[] occurrences =
        [
            difference.ClusterMissingSince,
            request,
            expired?.ValidUntil?.ToString("O", CultureInfo.InvariantCulture),
        ];
        return difference.MustApply ? [] : [.. occurrences.OfType<string>()];
    }
}
