using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Controllers.Users;

/// <summary>
/// Reports that a change has set an existing password in Kafka again. No plan has that write, because Kafka does not
/// reveal whether the password differs, but it replaces a password that was changed manually.
/// </summary>
internal static class PasswordRewrites
{
    /// <summary>Adds the write to the outcome. It does nothing for a user without a managed password.</summary>
    public static void Record(ChangeRun run, KafkaUser user)
    {
        var step = $"set the password of user {user.UserName} to the one in its Secret";
        if (
            user.Spec.Authentication?.Type == ListenerAuthenticationType.ScramSha512
            && !run.CompletedSteps.Contains(step)
        )
            run.CompletedSteps.Add(step);
    }
}
