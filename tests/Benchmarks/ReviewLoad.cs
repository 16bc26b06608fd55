using System.Diagnostics;

namespace GitOpsKafka.Benchmarks;

/// <summary>Reviews over all of some connections at once, each with a thread of its own.</summary>
internal static class ReviewLoad
{
    /// <summary>Each connection asks as soon as it was answered.</summary>
    /// <returns>How many were answered.</returns>
    public static async Task<int> SaturateAsync(IReadOnlyList<ReviewConnection> connections, TimeSpan time, CancellationToken cancellationToken)
    {
        var started = Stopwatch.GetTimestamp();
        return (await OnEachAsync(connections, (connection, _) =>
        {
            var count = 0;
            for (; Stopwatch.GetElapsedTime(started) < time; count++)
            {
                cancellationToken.ThrowIfCancellationRequested();
                connection.Ask();
            }

            return count;
        })).Sum();
    }

    /// <summary>As many in a second as are asked for, however long the answers take.</summary>
    public static async Task<Samples> PaceAsync(IReadOnlyList<ReviewConnection> connections, double rate, TimeSpan time, CancellationToken cancellationToken)
    {
        var interval = TimeSpan.FromSeconds(connections.Count / rate);
        var times = await OnEachAsync(connections, (connection, number) => Pace(connection, interval * number / connections.Count, interval, time, cancellationToken));
        return Samples.Of(times.SelectMany(each => each));
    }

    /// <returns>
    /// From when each was due to its answer, for a client whose timer is exact. To wait for the answer before counts, for others would have waited as well; to have
    /// overslept does not, for no server causes that.
    /// </returns>
    private static List<TimeSpan> Pace(ReviewConnection connection, TimeSpan first, TimeSpan interval, TimeSpan time, CancellationToken cancellationToken)
    {
        var (started, answered, times) = (Stopwatch.GetTimestamp(), TimeSpan.Zero, new List<TimeSpan>());
        for (var due = first; due < time; due += interval)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var early = due - Stopwatch.GetElapsedTime(started);
            if (early > TimeSpan.Zero)
                Thread.Sleep(early);
            var asked = Stopwatch.GetTimestamp();
            connection.Ask();
            answered = (answered > due ? answered : due) + Stopwatch.GetElapsedTime(asked);
            times.Add(answered - due);
        }

        return times;
    }

    private static Task<T[]> OnEachAsync<T>(IReadOnlyList<ReviewConnection> connections, Func<ReviewConnection, int, T> run) => Task.WhenAll(connections.Select((connection, number) =>
        Task.Factory.StartNew(() => run(connection, number), CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)));
}
