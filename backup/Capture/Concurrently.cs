namespace GitOpsKafka.Backup.Capture;

/// <summary>Runs the parts of a round, none of which is useful if another one fails.</summary>
internal static class Concurrently
{
    /// <summary>
    /// Runs all parts on the thread pool. The first failure cancels the other parts, and is thrown when they have
    /// ended.
    /// </summary>
    /// <param name="run">Runs the part with the given index.</param>
    public static Task RunAsync(
        int count,
        Func<int, CancellationToken, ValueTask> run,
        CancellationToken cancellationToken
    )
    {
        var options = new ParallelOptions
        {
            MaxDegreeOfParallelism = Math.Max(count, 1),
            CancellationToken = cancellationToken,
        };
        return Parallel.ForAsync(0, count, options, run);
    }
}
