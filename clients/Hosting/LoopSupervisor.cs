using System.Diagnostics.Metrics;

namespace GitOpsKafka.Clients.Hosting;

/// <summary>
/// Restarts control loops after unexpected failures, such as a race or a live object that no rule anticipated. Each
/// iteration starts from the live state, so the next one may succeed, whereas terminating the process would stop all
/// other work too. Thread-safe.
/// </summary>
public sealed class LoopSupervisor(IMeterFactory meters, TimeProvider time, ILogger<LoopSupervisor> logger)
{
    private static readonly TimeSpan RestartDelay = TimeSpan.FromSeconds(5);

    /// <summary>The minimum time before the same error of the same loop is logged again.</summary>
    private static readonly TimeSpan RepeatLogInterval = TimeSpan.FromHours(1);

    private readonly Counter<long> _failures = meters
        .Create("GitOpsKafka.Loops")
        .CreateCounter<long>(
            "gitopskafka.loop.failures",
            "{failure}",
            "Unexpected failures after which a control loop continued"
        );
    private readonly ConcurrentDictionary<string, (string Reason, long At)> _lastLogged = new(StringComparer.Ordinal);

    /// <summary>
    /// Runs the loop until it is canceled, and then completes normally. Restarts the loop after a failure.
    /// </summary>
    /// <param name="name">The name of the loop in the log and in the metric.</param>
    public async Task RunAsync(string name, Func<CancellationToken, Task> loop, CancellationToken cancellationToken)
    {
        // Prometheus detects an increase only if it has scraped an earlier value, so the counter starts at 0.
        _failures.Add(0, LoopLabel(name));
        while (!cancellationToken.IsCancellationRequested)
        {
            try
            {
                await loop(cancellationToken);
            }
            catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
            {
                return;
            }
            catch (Exception failure)
            {
                ReportFailure(name, failure);
            }

            await Task.Delay(RestartDelay, time, cancellationToken)
                .ConfigureAwait(
                    ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext
                );
        }
    }

    /// <summary>Counts and logs a failure. A loop that recovers on its own calls this method directly.</summary>
    /// <param name="subject">The object for which the loop failed, if it continues for the others.</param>
    public void ReportFailure(string loop, Exception failure, string? subject = null)
    {
        _failures.Add(1, LoopLabel(loop));
        var name = NameOf(loop, subject);
        if (
            _lastLogged.TryGetValue(name, out var last)
            && last.Reason == failure.Message
            && time.GetElapsedTime(last.At) < RepeatLogInterval
        )
            return;
        _lastLogged[name] = (failure.Message, time.GetTimestamp());
        logger.LoopFailed(failure, name);
    }

    /// <summary>Discards the last failure for an object that a loop no longer reconciles.</summary>
    public void Forget(string loop, string subject) => _lastLogged.TryRemove(NameOf(loop, subject), out _);

    private static string NameOf(string loop, string? subject) => subject is null ? loop : $"{loop} for {subject}";

    private static KeyValuePair<string, object?> LoopLabel(string name) => new("loop", name);
}
