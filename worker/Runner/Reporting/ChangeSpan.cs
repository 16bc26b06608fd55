using System.Diagnostics;
using GitOpsKafka.Clients.Tracing;

namespace GitOpsKafka.Worker.Runner.Reporting;

/// <summary>Describes one attempt to apply a change as a span. Thread-safe.</summary>
internal static class ChangeSpan
{
    public static Activity? Start(PlatformEvent.ChangeRequested request, int attempt)
    {
        var span = Spans.StartChild("change");
        if (span is not { IsAllDataRequested: true })
            return span;
        span.DisplayName = $"{request.Operation.ToString().ToLowerInvariant()} {request.Resource.Kind}";
        return span.SetTag("gitopskafka.resource", request.Resource.ToString())
            .SetTag("gitopskafka.change.id", request.ChangeId)
            .SetTag("gitopskafka.change.cause", request.Cause.Kind)
            .SetTag("gitopskafka.change.attempt", attempt)
            .SetTag(SpanTags.Commit, request.Cause.IsHandApplied ? null : request.Cause.Commit.Sha);
    }

    /// <summary>Adds the outcome to the current span.</summary>
    public static void SetOutcome(Outcome outcome)
    {
        var span = Activity.Current;
        span?.SetTag("gitopskafka.change.outcome", outcome.Name);
        if (outcome is Outcome.Failed failed)
            span?.Fail(failed.Reason);
    }
}
