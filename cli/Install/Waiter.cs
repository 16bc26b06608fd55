using System.Net;

namespace GitOpsKafka.Cli.Install;

/// <summary>
/// Polls until a step is ready, and prints each change of its state. All steps share one timeout, which starts when the
/// instance is created. Not thread-safe.
/// </summary>
internal sealed class Waiter(IInstallReporter console, TimeProvider time, TimeSpan timeout)
{
    /// <summary>
    /// How long a step may fail before the command gives up. A failure from before this command, such as a wrong token,
    /// is reported until the next attempt of the reconciler or the kubelet.
    /// </summary>
    internal static readonly TimeSpan FailureLimit = TimeSpan.FromSeconds(90);

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    private readonly long _started = time.GetTimestamp();

    /// <param name="subject">What the command waits for, such as <c>the CRDs</c>.</param>
    /// <exception cref="CommandException">The step kept failing, or the timeout expired.</exception>
    public async Task WaitAsync(string subject, Func<Task<Readiness>> probe, CancellationToken cancellationToken)
    {
        var lastMessage = "";
        long? failingSince = null;
        while (true)
        {
            var state = await ProbeAsync(probe);
            if (state.IsReady)
            {
                console.ReportSuccess(state.Message);
                return;
            }

            if (state.Message != lastMessage)
                console.Note($"waiting for {subject}: {state.Message}");
            lastMessage = state.Message;
            failingSince = state.State == ReadinessState.Failing ? failingSince ?? time.GetTimestamp() : null;
            if (failingSince is { } since && time.GetElapsedTime(since) >= FailureLimit)
                throw new CommandException($"stopped waiting for {subject}: {state.Message}; {state.Remedy}");
            if (time.GetElapsedTime(_started) >= timeout)
                throw new CommandException(
                    $"timed out after {GoDuration.Format(timeout)} waiting for {subject}: {state.Message}; "
                        + state.Remedy
                );
            await Task.Delay(PollInterval, time, cancellationToken);
        }
    }

    private static async Task<Readiness> ProbeAsync(Func<Task<Readiness>> probe)
    {
        try
        {
            return await probe();
        }
        catch (KubernetesApiException failure)
            when (!failure.IsRejection && failure.Status != HttpStatusCode.Unauthorized)
        {
            // For example, the API server cannot call the webhook until its Service has endpoints.
            return Readiness.Pending(failure.Message, "run 'gitopskafka check'");
        }
    }
}
