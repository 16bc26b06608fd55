using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Users;

namespace GitOpsKafka.Controllers.Users;

/// <summary>
/// Reports that a change has set an existing password in Kafka again. A plan can lack that write, because the planner
/// does not read Secrets.
/// </summary>
internal static class PasswordRewrites
{
    /// <summary>Adds the write to the outcome.</summary>
    public static void Record(ChangeRun run, KafkaUser user) =>
        run.RecordOnce($"set the password of user {user.UserName} to the one in its Secret");
}
