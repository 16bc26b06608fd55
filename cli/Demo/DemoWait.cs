using System.Diagnostics;

namespace GitOpsKafka.Cli.Demo;

/// <summary>Polls a condition, and fails the demo if it does not become true in time.</summary>
internal static class DemoWait
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    /// <exception cref="DemoFailedException">The wait timed out.</exception>
    public static async Task UntilAsync(
        Func<Task<bool>> condition,
        string description,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        for (
            var started = Stopwatch.GetTimestamp();
            !await condition();
            await Task.Delay(PollInterval, cancellationToken)
        )
        {
            if (Stopwatch.GetElapsedTime(started) > timeout)
                throw new DemoFailedException($"timed out waiting for {description}");
        }
    }
}
