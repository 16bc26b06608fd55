using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Audit;
using GitOpsKafka.Queries.History.Index;
using GitOpsKafka.Queries.Lists;

namespace GitOpsKafka.Queries.History.Views;

/// <summary>The state of one resource at a past time, or the resources to choose from. Immutable.</summary>
public sealed record PastStateView(DateTimeOffset At, AuditIndexStatus Index)
{
    /// <summary>The resources that match an incomplete name; null if a resource is selected.</summary>
    public PagedList<ResourceKey>? Candidates { get; init; }

    /// <summary>Null if no resource is selected.</summary>
    public PastResource? State { get; init; }

    /// <summary>The manifest of <see cref="State"/> as YAML.</summary>
    public string? Manifest { get; init; }

    /// <summary>Whether the resource has so many events that the manifest may be older than the state says.</summary>
    public bool MayBeOlder { get; init; }

    /// <summary>The applied changes around that time, newest first.</summary>
    public ImmutableArray<ChangeItem> Versions { get; init; } = [];
}

/// <summary>Reconstructs a resource at a past time, as <c>audit state</c> does. Thread-safe.</summary>
public sealed class PastStateViewQuery(AuditIndex index, TimeProvider time)
{
    private const int VersionsPerSide = 6;

    /// <param name="request">
    /// Its parameter <c>resource</c> is a key, or a part of one to search for. The default of <c>at</c> is now.
    /// </param>
    /// <returns>Null if the viewer may not read the resource.</returns>
    public PastStateView? Run(ViewRequest request)
    {
        var viewer = request.Viewer;
        var resource = request.Query("resource");
        var now = time.GetUtcNow();
        var view = new PastStateView(QueryParameters.ParseTime(request, "at", now) ?? now, index.StatusFor(viewer));
        // The clock of a worker can be slightly ahead, and links use the times of its events.
        if (view.At - now > TimeSpan.FromMinutes(5))
            throw new InvalidQueryException("at: the time is in the future. Leave it empty for the current state.");
        if (!ResourceKey.TryParse(resource, out var key))
        {
            var candidates = index.Read(store => new PastStateSearch(store).FindResources(viewer, resource));
            if (resource is null || candidates.Count != 1)
                return view with { Candidates = request.List.PageOf(candidates) };
            key = candidates[0];
        }

        key = WithKnownKind(key);
        if (!viewer.CanRead(key))
            return null;
        var (state, mayBeOlder) = index.Read(store => new PastStateSearch(store).Replay(key, view.At));
        // An index that is still loading has not seen that the resource was created.
        if (state.State == Existence.Absent && view.Index.Percent < 100)
            state = state with { State = Existence.Unknown };
        // For drift, this is the commit that was active, which may have changed only other namespaces.
        if (state.Cause != "commit")
            state = state with { Commit = null };
        return view with
        {
            State = state,
            Manifest = state.Manifest is { } manifest ? YamlText.Write(manifest) : null,
            MayBeOlder = mayBeOlder,
            Versions = VersionsAround(viewer, key, view.At),
        };
    }

    /// <summary>A misspelled kind has no events, so its resource would appear to have never existed.</summary>
    private static ResourceKey WithKnownKind(ResourceKey key)
    {
        var kinds = ResourceKinds.All.Select(kind => kind.Name).ToList();
        return ResourceKey.Of(ViewRequest.OneOf("the kind in resource", key.Kind, kinds), key.Namespace, key.Name);
    }

    private ImmutableArray<ChangeItem> VersionsAround(Viewer viewer, ResourceKey key, DateTimeOffset at)
    {
        var applied = new ChangeFilter { Resource = key, States = [ChangeState.Applied] };
        var later = index.Changes(viewer, applied with { From = at }, 0, 0).Total;
        return index.Changes(viewer, applied, Math.Max(0, later - VersionsPerSide), 2 * VersionsPerSide).Items;
    }
}
