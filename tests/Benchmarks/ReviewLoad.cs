using System.Diagnostics;

namespace GitOpsKafka.Benchmarks;

/// <summary>Sends admission requests over several connections concurrently, with one thread per connection.</summary>
internal static class ReviewLoad
{
    /// <summary>Sends the next request on each connection as soon as the previous response arrives.</summary>
    /// <returns>The number of responses.</returns>
    public static async Task<int> SaturateAsync(
        IReadOnlyList<ReviewConnection> connections,
        TimeSpan duration,
        CancellationToken cancellationToken
    )
    {
        var started = Stopwatch.GetTimestamp();
        return (await RunOnEachAsync(connections, (connection, _) =>
            {
                var count = 0;
                for (; Stopwatch.GetElapsedTime(started) < duration; count++)
                {
                    cancellationToken.ThrowIfCancellationRequested();
                    connection.Send();
                }

                return count;
            })).Sum();
    }

    /// <summary>Sends requests at a fixed rate per second, regardless of how long the responses take.</summary>
    public static async Task<Samples> SendAtRateAsync(
        IReadOnlyList<ReviewConnection> connections,
        double rate,
        TimeSpan duration,
        CancellationToken cancellationToken
    )
    {
        var interval = TimeSpan.FromSeconds(connections.Count / rate);
        var latencies = await RunOnEachAsync(connections, (connection, number) =>
            SendAtInterval(connection, interval * number / connections.Count, interval, duration, cancellationToken)
        );
        return Samples.FromTimes(latencies.SelectMany(connectionLatencies => connectionLatencies));
    }

    /// <summary>Sends requests on one connection at a fixed interval.</summary>
    /// <returns>
    /// For each request, the time from when it was due to its response, as a client with an exact timer would see it.
    /// Waiting for the previous response counts, because other clients would have waited too. Waking up late does not
    /// count, because the server does not cause it.
    /// </returns>
    private static List<TimeSpan> SendAtInterval(
        ReviewConnection connection,
        TimeSpan firstDue,
        TimeSpan interval,
        TimeSpan duration,
        CancellationToken cancellationToken
    )
    {
        var (started, completed, latencies) = (Stopwatch.GetTimestamp(), TimeSpan.Zero, new List<TimeSpan>());
        for (var due = firstDue; due < duration; due += interval)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var delay = due - Stopwatch.GetElapsedTime(started);
            if (delay > TimeSpan.Zero)
                Thread.Sleep(delay);
            var sent = Stopwatch.GetTimestamp();
            connection.Send();
            completed = (completed > due ? completed : due) + Stopwatch.GetElapsedTime(sent);
            latencies.Add(completed - due);
        }

        return latencies;
    }

    private static Task<T[]> RunOnEachAsync<T>(
        IReadOnlyList<ReviewConnection> connections,
        Func<ReviewConnection, int, T> run
    ) =>
        Task.WhenAll(
            connections.Select(
                (connection, number) =>
                    Task.Factory.StartNew(
                        () => run(connection, number),
                        CancellationToken.None,
                        TaskCreationOptions.LongRunning,
                        TaskScheduler.Default
                    )
            )
        );
}
