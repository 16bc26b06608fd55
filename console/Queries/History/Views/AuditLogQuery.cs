using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Queries.History.Verification;
using GitOpsKafka.Queries.Lists;

namespace GitOpsKafka.Queries.History.Views;

/// <summary>One page of events, newest first. Immutable.</summary>
/// <param name="Namespaces">The options of the namespace filter.</param>
public sealed record AuditLogView(
    PagedList<EventItem> Events,
    ImmutableArray<string> Namespaces,
    VerificationSummary Verification,
    AuditIndexStatus Index
);

/// <summary>Searches the audit log. Thread-safe.</summary>
public sealed class AuditLogQuery(AuditIndex index, VerificationMonitor verification, TimeProvider time)
{
    /// <summary>The values of the type filter: the short name of each type, and the groups of several types.</summary>
    public static ImmutableArray<string> Types { get; } = ListTypes();

    public AuditLogView Run(ViewRequest request)
    {
        var viewer = request.Viewer;
        var now = time.GetUtcNow();
        var status = index.StatusFor(viewer);
        var filter = new EventFilter
        {
            Text = request.List.Search,
            Namespace = request.List.Namespace,
            Person = request.Query("person"),
            Resource = request.Query("resource"),
            Commit = request.Query("commit"),
            Type = request.Query("type"),
            From = QueryParameters.ParseTime(request, "from", now),
            To = QueryParameters.ParseTime(request, "to", now),
        };
        if (filter.From > filter.To)
            throw new InvalidQueryException("from: the time is later than the time in \"to\". Swap the two values.");
        var events = QueryParameters.PageOf(request.List, (skip, take) => index.Events(viewer, filter, skip, take));
        return new AuditLogView(
            events,
            index.NamespacesFor(viewer),
            VerificationSummary.Of(verification.State, status, now),
            status
        );
    }

    private static ImmutableArray<string> ListTypes()
    {
        var types = EventTypes.ByName.Keys.Select(EventText.ShortType).ToList();
        var groups = types
            .CountBy(type => type.Split('.')[0])
            .Where(group => group.Value > 1)
            .Select(group => group.Key);
        return [.. types.Concat(groups).Order(StringComparer.Ordinal), EventItem.UnreadableType];
    }
}
