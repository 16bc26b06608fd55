namespace GitOpsKafka.Cli.Install;

/// <summary>The state of something that a command waits for or checks. Immutable.</summary>
/// <param name="Remedy">What to do if the state does not change; empty if the state is ready.</param>
internal sealed record Readiness(ReadinessState State, string Message, string Remedy)
{
    public bool IsReady => State == ReadinessState.Ready;

    public static Readiness Ready(string message) => new(ReadinessState.Ready, message, "");

    public static Readiness Pending(string message, string remedy) => new(ReadinessState.Pending, message, remedy);

    public static Readiness Failing(string message, string remedy) => new(ReadinessState.Failing, message, remedy);
}

/// <summary>The states, from the best to the worst.</summary>
internal enum ReadinessState
{
    Ready,

    /// <summary>The state is expected to change without the user.</summary>
    Pending,

    /// <summary>The state probably needs the user.</summary>
    Failing,
}
