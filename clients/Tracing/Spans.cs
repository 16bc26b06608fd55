using System.Diagnostics;

namespace GitOpsKafka.Clients.Tracing;

/// <summary>
/// Starts the spans of a change (decision 0053). Without an exporter, no span is created. A span must not contain
/// messages, URLs or configuration values, because they can contain secrets. Thread-safe.
/// </summary>
public static class Spans
{
    /// <summary>The custom property of a span that has a child or an event.</summary>
    private const string HasContent = "gitopskafka.has_content";

    private static readonly ActivitySource Source = new("GitOpsKafka.Changes");

    /// <summary>Starts a span that ignores the current span.</summary>
    /// <param name="parent">The span that caused this one; the default value starts a new trace.</param>
    public static Activity? Start(
        string name,
        ActivityKind kind = ActivityKind.Internal,
        ActivityContext parent = default,
        IEnumerable<ActivityContext>? links = null
    )
    {
        if (!Source.HasListeners())
            return null;
        // ASP.NET Core starts an unsampled span for each request, whose children would not be sampled either.
        Activity.Current = null;
        return Source.StartActivity(name, kind, parent, links: links?.Select(link => new ActivityLink(link)).ToList());
    }

    /// <summary>Starts a child of the current span, or a new trace if there is none.</summary>
    /// <param name="startTime">The start of work that is already in progress; the default value is now.</param>
    public static Activity? StartChild(
        string name,
        DateTimeOffset startTime = default,
        ActivityKind kind = ActivityKind.Internal
    )
    {
        Activity.Current?.Keep();
        return Source.StartActivity(name, kind, parentContext: default, startTime: startTime);
    }

    /// <summary>Parses a W3C <c>traceparent</c>. Returns the default value if it is missing or invalid.</summary>
    public static ActivityContext ParseContext(string? traceParent) =>
        ActivityContext.TryParse(traceParent, null, isRemote: true, out var context) ? context : default;

    /// <summary>Adds an event to the current span.</summary>
    public static void AddEvent(string name)
    {
        if (Activity.Current is { IsAllDataRequested: true } span)
            span.AddEvent(new ActivityEvent(name)).Keep();
    }

    /// <summary>Protects a span from <see cref="DiscardIfIdle"/>.</summary>
    public static void Keep(this Activity span) => span.SetCustomProperty(HasContent, bool.TrueString);

    /// <summary>Prevents the export of a span that has no child and no event. Call it before the span ends.</summary>
    /// <returns>Whether the span was idle.</returns>
    public static bool DiscardIfIdle(this Activity span)
    {
        if (span.GetCustomProperty(HasContent) is not null)
            return false;
        span.ActivityTraceFlags &= ~ActivityTraceFlags.Recorded;
        return true;
    }

    /// <summary>Marks a span as failed.</summary>
    /// <param name="reason">A reason, a rule id or the type of an exception, but never a message.</param>
    public static void Fail(this Activity span, string reason) =>
        span.SetStatus(ActivityStatusCode.Error, reason).SetTag("error.type", reason);
}
