using GitOpsKafka.Contracts;
using GitOpsKafka.Controllers.Runner;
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

    public bool HasChosen(Password password) => NewPassword?.Reveal() == password.Reveal();
}
