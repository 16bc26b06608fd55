using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Backup.Restore;

/// <summary>Waits until the brokers have applied a change that the controller has accepted. Thread-safe.</summary>
internal static class Propagation
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);
    private static readonly Backoff Backoff = new(TimeSpan.FromMilliseconds(10), TimeSpan.FromSeconds(1));

    /// <param name="findProblem">Returns what is still missing, or null.</param>
    /// <exception cref="BackupException">The problem remained until the timeout. The error is temporary.</exception>
    public static async Task WaitAsync(
        Func<Task<string?>> findProblem,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var started = time.GetTimestamp();
        for (var retries = 0; await findProblem() is { } problem; retries++)
        {
            if (time.GetElapsedTime(started) > Timeout)
                throw RestoreErrors.Temporary(problem);
            await Task.Delay(Backoff.Delay(retries), time, cancellationToken);
        }
    }
}
