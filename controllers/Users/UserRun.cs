using GitOpsKafka.Contracts;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Controllers.Users;

/// <summary>The state of one attempt to apply a KafkaUser. Not thread-safe; held only in memory.</summary>
internal sealed class UserRun(RunContext context, DesiredResource desired) : ChangeRun(context, desired)
{
    /// <summary>The password that this run has generated or admitted. No restore can bring this knowledge back.</summary>
    public Password? NewPassword { get; set; }

    /// <summary>Whether the resource had not been applied to Kafka when this run first reached it.</summary>
    public bool IsFirst { get; set; }

    /// <summary>Why the provided password keeps the user from being ready; null if it does not.</summary>
    public string? PasswordProblem { get; set; }

    /// <summary>The value of the rotation annotation in this step; null if it has none or an earlier one.</summary>
    public string? Rotation { get; set; }

    public bool IsRotationRequested => Rotation is not null && Rotation != Resource.Live?.Status.Rotation;

    public bool HasChosen(Password password) => NewPassword?.Reveal() == password.Reveal();

    /// <summary>
    /// Adds to the outcome that an existing password was set in Kafka again. A plan can lack that write, because the
    /// planner does not read Secrets.
    /// </summary>
    public void RecordRewrite(string userName) =>
        RecordOnce($"set the password of user {userName} to the one in its Secret");
}
