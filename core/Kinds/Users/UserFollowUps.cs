using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Users.Rendering;
using GitOpsKafka.Core.Planning.FollowUps;

namespace GitOpsKafka.Core.Kinds.Users;

/// <summary>Lists what a plan cannot know about a user, because it reads no Secret. Pure.</summary>
internal static class UserFollowUps
{
    public static IEnumerable<FollowUp> List(FollowUpContext context)
    {
        var user = (KafkaUser)context.Resource;
        ObjectKey[] current = context.Live?.Status.Secret is { } name ? [UserSecrets.KeyOf(user, name)] : [];
        ObjectKey[] desired = user.Spec.Authentication is null ? [] : [UserSecrets.KeyOf(user)];
        if (context.IsDeleted)
        {
            yield return context.Effects.OfType<Effect.LeaveInKafka>().Any(leave => leave.IsHandover || leave.IsRelease)
                ? context.Create(FollowUpAction.Update, "keep its credential for its successor or its cluster", current)
                : context.Create(FollowUpAction.Delete, "delete its credential", current);
        }
        else if (context.IsApplied)
            yield return context.Create(FollowUpAction.Write, "store its credential", desired.Concat(current));
        else if (context.HasChangedInput(ClusterKind.FieldsForClients))
            yield return context.Create(FollowUpAction.Update, "copy the addresses and CAs of its cluster", current);

        if (
            context.Planning.BlockedChangeOf(user.Key) is { NeededApproval: not null } waiting
            && context.Live is { } live
            && UserKind.Instance.HasUrgentPart(waiting, live)
        )
            yield return context.Create(
                FollowUpAction.Request,
                $"ACLs of user {user.UserName}: remove those that it no longer has"
            );

        if (
            context is { IsApplied: true, Live: not null }
            && user.Spec.Authentication is { Type: ListenerAuthenticationType.ScramSha512 } authentication
            && (authentication.Password is not null || context.Change?.Hazards.Any(IsAccessLoss) != false)
        )
            yield return context.Create(
                FollowUpAction.Request,
                $"set the password of user {user.UserName} if it differs"
            );
    }

    private static bool IsAccessLoss(Hazard hazard) => hazard.Risk == RiskClass.AccessLoss;
}
