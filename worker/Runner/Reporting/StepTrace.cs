using System.Diagnostics;
using GitOpsKafka.Clients.Tracing;

namespace GitOpsKafka.Worker.Runner.Reporting;

/// <summary>
/// Records the steps of one change as spans. A waiting change repeats its step every few seconds, possibly for hours,
/// so the repetitions become one span named <c>wait</c>. Not thread-safe.
/// </summary>
internal sealed class StepTrace : IDisposable
{
    private const string StepName = "step";

    private Wait? _wait;

    /// <summary>Adds a name to the span of the running step.</summary>
    /// <param name="step">The part of the controller that determines the result of the step.</param>
    public static void NameAfter(object step)
    {
        if (Activity.Current is { OperationName: StepName } span)
            span.DisplayName = $"{StepName} {step.GetType().Name.Replace("Step", "", StringComparison.Ordinal)}";
    }

    /// <summary>
    /// Adds progress to the span of the running step. It omits the text, which can quote configuration values.
    /// </summary>
    public static void AddProgress(PlatformEvent.ChangeProgressed progress) =>
        Spans.AddEvent(progress.RestartedPod is { } pod ? $"restart {pod}" : $"{progress.Done} of {progress.Total}");

    /// <summary>Takes one step in its own span.</summary>
    public async Task<StepResult> RunAsync(Func<Task<StepResult>> takeStep)
    {
        using var span = Spans.StartChild(StepName);
        if (span is null)
            return await takeStep();
        try
        {
            var result = await takeStep();
            if (result is Outcome.Failed failed)
                span.Fail(failed.Reason);
            Complete(span, WaitReasonOf(result));
            return result;
        }
        catch (Exception failure) when (failure is not OperationCanceledException)
        {
            span.Fail(failure.GetType().Name);
            Complete(span, failure.GetType().Name);
            throw;
        }
    }

    /// <summary>Ends the wait in which the change was superseded, canceled or reached its deadline.</summary>
    public void Dispose() => EndWait(endTime: null);

    private static string? WaitReasonOf(StepResult result) =>
        result switch
        {
            StepResult.Requeue { Deadline: not null } => "rollout",
            StepResult.Requeue requeue => requeue.Reason,
            _ => null,
        };

    /// <param name="waitReason">Null if the next step follows immediately, or if there is none.</param>
    private void Complete(Activity step, string? waitReason)
    {
        if (_wait is { } wait && wait.Reason == waitReason && wait.Step == step.DisplayName && step.DiscardIfIdle())
            return;
        EndWait(step.StartTimeUtc);
        step.Stop();
        if (waitReason is not null)
            _wait = new Wait(waitReason, step.DisplayName, step.Parent, step.StartTimeUtc + step.Duration);
    }

    private void EndWait(DateTime? endTime)
    {
        if (_wait is not { } wait)
            return;
        _wait = null;
        var current = Activity.Current;
        Activity.Current = wait.Parent;
        using (var span = Spans.StartChild("wait", new DateTimeOffset(wait.Since, TimeSpan.Zero)))
        {
            span?.SetTag("gitopskafka.reason", wait.Reason);
            if (endTime > wait.Since)
                span?.SetEndTime(endTime.Value);
        }

        Activity.Current = current;
    }

    /// <param name="Step">The name of the step that started the wait.</param>
    private sealed record Wait(string Reason, string Step, Activity? Parent, DateTime Since);
}
