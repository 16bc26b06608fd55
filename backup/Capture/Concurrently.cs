namespace GitOpsKafka.Backup.Capture;

/// <summary>Runs the parts of a round, none of which is useful if another one fails.</summary>
internal static class Concurrently
{
    /// <summary>
    /// Runs all parts on the thread pool. The first failure cancels the other parts, and is thrown when they have
    /// ended.
    /// </summary>
    /// <param name="run">Runs the part with the given index.</param>
    public static async Task<T[]> RunAsync<T>(
        int count,
        Func<int, CancellationToken, Task<T>> run,
        CancellationToken cancellationToken
    )
    {
        var results = new T[count];
        var options = new ParallelOptions
        {
            MaxDegreeOfParallelism = Math.Max(count, 1),
            CancellationToken = cancellationToken,
        };
        await Parallel.ForAsync(0, count, options, async (index, token) => results[index] = await run(index, token));
        return results;
    }
}
