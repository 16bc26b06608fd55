using GitOpsKafka.Worker.Operations;

namespace GitOpsKafka.Worker.Users;

/// <summary>The state of one attempt to apply a KafkaUser. Not thread-safe; held only in memory.</summary>
internal sealed class UserRun(RunContext context, DesiredResource desired) : ChangeRun(context, desired)
{
    /// <summary>The password that this run has generated or admitted. No restore can bring this knowledge back.</summary>
    public Password? NewPassword { get; set; }

    /// <summary>Whether the resource had not been applied to Kafka when this run first reached it.</summary>
    public bool IsFirst { get; set; }

    /// <summary>Why the provided password keeps the user from being ready; null if it does not.</summary>
    public string? PasswordProblem { get; set; }

    /// <summary>The rotation that the credential must satisfy after this step; null to keep the one in the Secret.</summary>
    public string? Rotation { get; set; }

    /// <summary>Whether <see cref="Rotation"/> replaces a credential, and no change has confirmed that yet.</summary>
    public bool IsRotationRequested { get; set; }

    /// <summary>The running record of <see cref="Rotation"/>; null if the value has a result or needs none.</summary>
    public TrackedOperation? Operation { get; set; }

    public bool HasChosen(Password password) => NewPassword?.Reveal() == password.Reveal();

    /// <summary>
    /// Adds to the outcome that an existing password was set in Kafka again. A plan can lack that write, because the
    /// planner does not read Secrets.
    /// </summary>
    public void RecordRewrite(string userName) =>
        RecordOnce($"set the password of user {userName} to the one in its Secret");
}
