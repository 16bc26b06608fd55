using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.History.Index;
using GitOpsKafka.Queries.Lists;

namespace GitOpsKafka.Queries.History.Views;

/// <summary>One change and a page of its events. Immutable.</summary>
/// <param name="Id">The full id if the change is known, and otherwise the requested text.</param>
public sealed record ChangeView(string Id, AuditIndexStatus Index)
{
    /// <summary>Null if the id is ambiguous, or if the index is incomplete and does not have it.</summary>
    public ChangeItem? Change { get; init; }

    /// <summary>The changes that match an ambiguous prefix.</summary>
    public ImmutableArray<ChangeItem> Candidates { get; init; } = [];

    /// <summary>The events, oldest first.</summary>
    public PagedList<EventItem>? Timeline { get; init; }

    /// <summary>The requested manifest as YAML, without secrets. For a deletion, it is the last known manifest.</summary>
    public string? Manifest { get; init; }
}

/// <summary>Shows one change with its timeline. Thread-safe.</summary>
public sealed class ChangeQuery(AuditIndex index)
{
    private const int MaxCandidates = 20;

    /// <param name="request">Its parameter <c>id</c> is an id or a prefix of it.</param>
    /// <returns>Null if the log has no such change that the viewer may see.</returns>
    public ChangeView? Run(ViewRequest request)
    {
        var viewer = request.Viewer;
        var empty = new ChangeView(request.Route("id"), index.StatusFor(viewer));
        var view = index.Read(store => Find(store, viewer, empty));
        if (view.Change is not { } change)
            return view.Candidates.IsEmpty && view.Index.State == AuditIndexState.Live ? null : view;
        var events = new EventFilter
        {
            Change = change.Id,
            Resource = change.Resource.ToString(),
            IsOldestFirst = true,
        };
        return view with
        {
            Change = index.WithLiveState(change),
            Timeline = QueryParameters.PageOf(request.List, (skip, take) => index.Events(viewer, events, skip, take)),
        };
    }

    private static ChangeView Find(AuditStore store, Viewer viewer, ChangeView view)
    {
        var matches = new ChangeSearch(store, viewer)
            .Scan(new ChangeFilter { Id = view.Id })
            .Take(MaxCandidates)
            .ToList();
        if (matches is not [var number])
            return view with { Candidates = [.. matches.Select(match => ChangeItems.Brief.Read(store, match))] };
        var change = ChangeItems.Complete.Read(store, number);
        var request = store.ReadEvent(store.Table.Changes[number].Requested)?.Data as PlatformEvent.ChangeRequested;
        return view with
        {
            Id = change.Id,
            Change = change,
            Manifest =
                request?.Manifest.ValueKind == JsonValueKind.Object
                    ? YamlText.Write(Redaction.OfManifest(request.Manifest))
                    : null,
        };
    }
}
