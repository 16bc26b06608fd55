namespace GitOpsKafka.Worker.Runner.Waiting;

/// <summary>A value, or the reason to wait because an input of the value does not exist yet. Immutable.</summary>
/// <param name="Value">The value. It is valid only if <paramref name="Wait"/> is null.</param>
internal readonly record struct Awaited<T>(T Value, StepResult.Requeue? Wait = null)
{
    public static implicit operator Awaited<T>(StepResult.Requeue wait) => new(default!, wait);
}
