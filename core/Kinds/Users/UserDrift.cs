using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Core.Kinds.Users.Rendering;

namespace GitOpsKafka.Core.Kinds.Users;

/// <summary>
/// Finds the drift of a user, which is everything that differs although the manifest was applied. Pure.
/// </summary>
internal sealed class UserDrift(ResourceDifference difference, KafkaUser user, ServerPolicy policy, bool isRotating)
{
    /// <summary>Returns the drift that the effects correct. A user of others can drift before it is adopted.</summary>
    public IEnumerable<FieldDelta> Of(IEnumerable<Effect> effects, UserView view)
    {
        var exists = difference.ClusterMissingSince is null && difference.Live?.Status.UserName is not null;
        return difference is { IsManifestApplied: true, HasUnfinishedWork: false } && (exists || policy.HasOtherOwners)
            ? effects.Select(effect => Of(effect, view)).OfType<FieldDelta>()
            : [];
    }

    private FieldDelta? Of(Effect effect, UserView view) =>
        effect switch
        {
            UserEffect.GiveCredential => OfCredential(view),
            UserEffect.TakePassword => Comparison.Delta(UserView.IterationsPath, view.Iterations, null),
            UserEffect.AlterAcls alter => Comparison.Delta(
                "kafka.acls",
                alter.Removed.Select(acl => acl.ToString()).ToList(),
                alter.Added.Select(acl => acl.ToString()).ToList()
            ),
            UserEffect.SetQuotas set => Comparison.Delta("kafka.quotas", view.Quotas.ToString(), set.Limits.ToString()),
            _ => null,
        };

    private FieldDelta? OfCredential(UserView view)
    {
        var revision = difference.Live?.Status.PasswordRevision ?? 0;
        var iterations = PasswordRevisions.ToIterations(user.Spec.Authentication?.Iterations, revision);
        var inKafka = Comparison.Delta(UserView.IterationsPath, view.Iterations, iterations);
        // Before the adoption, the user has never had a Secret.
        if (policy.HasOtherOwners)
            return UserPlanning.HasPassword(difference, user.Spec.Authentication, view) ? null : inKafka;
        if (isRotating)
            return null;
        return UserPlanning.IsPasswordManaged(difference)
            ? inKafka
            : Comparison.Delta($"{UserSecrets.KeyOf(user)}", null, "recreated because it was deleted");
    }
}
