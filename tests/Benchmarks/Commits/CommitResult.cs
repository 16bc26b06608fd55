namespace GitOpsKafka.Benchmarks.Commits;

/// <summary>The cost of one commit. Immutable.</summary>
/// <param name="Elapsed">The time from the start of <c>git commit</c> to the last outcome.</param>
/// <param name="SincePush">The time from the start of <c>git push</c> to the last outcome.</param>
/// <param name="SinceHook">The time from the push hook to the last outcome.</param>
/// <param name="Requests">The number of requests that the worker sent to the API server.</param>
internal sealed record CommitResult(
    TimeSpan Elapsed,
    TimeSpan SincePush,
    TimeSpan SinceHook,
    TimeSpan ReconcilerCpu,
    TimeSpan WorkerCpu,
    double Requests
);
