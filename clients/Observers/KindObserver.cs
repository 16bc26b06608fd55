namespace GitOpsKafka.Clients.Observers;

/// <summary>
/// Reads the state of one kind from its servers, such as the topics of a Kafka cluster. The response of one server is
/// a <em>view</em>. A kind that exists only in Kubernetes needs no observer. Derive from
/// <see cref="KindObserver{TView}"/>. Implementations are stateless and thread-safe, and they throw
/// <see cref="ServerApiException"/> if a server does not respond.
/// </summary>
public abstract class KindObserver
{
    private protected KindObserver() { }

    /// <summary>The kind that the views describe. A change of such a resource makes its server's view stale.</summary>
    public abstract ResourceType Type { get; }

    /// <summary>The kind whose resources are the servers: the parent kind, or the observed kind itself.</summary>
    public abstract ResourceType ServerType { get; }

    /// <summary>How many changes are previewed concurrently on one server. The default suits HTTP servers.</summary>
    public virtual int MaxConcurrentPreviews => 4;

    /// <summary>Whether a server may accept after its rollout what it rejects now. Default true.</summary>
    public virtual bool MayAcceptAfterRollout => true;

    /// <summary>Returns the servers that can have a view, in any order and without duplicates.</summary>
    public virtual IEnumerable<ResourceKey> FindServers(ObservedState live) =>
        live.OfType(ServerType).Keys.Select(ResourceKinds.ResourceOf);

    /// <summary>Returns whether the periodic refresh is to query a live server.</summary>
    public virtual bool ShouldPoll(KubeObject server, ObservedState live) => true;

    /// <summary>Sends the cheapest request that shows whether a server responds.</summary>
    public virtual Task ProbeAsync(ResourceKey server, CancellationToken cancellationToken) =>
        ObserveViewAsync(server, cancellationToken);

    /// <summary>Adds the state that is too expensive to poll, but that a preview of the change needs.</summary>
    public virtual Task<ObservedState> AddPreviewStateAsync(
        ObservedState observed,
        Change change,
        CancellationToken cancellationToken
    ) => Task.FromResult(observed);

    /// <summary>Queries the server about one change, without writing. Default null, which reports nothing.</summary>
    public virtual Task<ChangePreview?> PreviewChangeAsync(
        ResourceKey server,
        Change change,
        PreviewContext context,
        CancellationToken cancellationToken
    ) => Task.FromResult<ChangePreview?>(null);

    /// <summary>Returns the parent of each live resource of the observed kind, with duplicates.</summary>
    protected IEnumerable<ResourceKey> FindParents(ObservedState live) =>
        live.OfType(Type).Values.Select(ResourceKinds.ParentOf).OfType<ResourceKey>();

    internal abstract Task<object> ObserveViewAsync(ResourceKey server, CancellationToken cancellationToken);

    internal abstract Task<object> PreviewViewAsync(
        ResourceKey server,
        ObservedState live,
        CancellationToken cancellationToken
    );

    internal abstract Task<object> RefreshViewAsync(
        ViewRefresh refresh,
        object? previous,
        CancellationToken cancellationToken
    );

    internal abstract ObservedState AddView(ObservedState observed, ResourceKey server, object view);
}

/// <inheritdoc/>
/// <typeparam name="TView">
/// The immutable response of one server. Planning finds it with <see cref="ObservedState.ViewsOf"/>, so each observer
/// needs a type of its own.
/// </typeparam>
public abstract class KindObserver<TView> : KindObserver
    where TView : class
{
    /// <summary>Reads the whole view of a server.</summary>
    public abstract Task<TView> ObserveAsync(ResourceKey server, CancellationToken cancellationToken);

    /// <summary>
    /// Reads the view for a command that plans once. By default, it does not depend on the resources.
    /// </summary>
    /// <param name="live">The Kubernetes objects.</param>
    public virtual Task<TView> PreviewAsync(
        ResourceKey server,
        ObservedState live,
        CancellationToken cancellationToken
    ) => ObserveAsync(server, cancellationToken);

    /// <summary>Returns the successor of a cached view. By default, the whole view is read again.</summary>
    /// <param name="previous">The cached view; null if there is none, or if it is stale.</param>
    public virtual Task<TView> RefreshAsync(
        ViewRefresh refresh,
        TView? previous,
        CancellationToken cancellationToken
    ) => PreviewAsync(refresh.Server, refresh.Live, cancellationToken);

    internal sealed override async Task<object> ObserveViewAsync(
        ResourceKey server,
        CancellationToken cancellationToken
    ) => await ObserveAsync(server, cancellationToken);

    internal sealed override async Task<object> PreviewViewAsync(
        ResourceKey server,
        ObservedState live,
        CancellationToken cancellationToken
    ) => await PreviewAsync(server, live, cancellationToken);

    internal sealed override async Task<object> RefreshViewAsync(
        ViewRefresh refresh,
        object? previous,
        CancellationToken cancellationToken
    ) => await RefreshAsync(refresh, (TView?)previous, cancellationToken);

    internal sealed override ObservedState AddView(ObservedState observed, ResourceKey server, object view) =>
        observed.WithView(server, (TView)view);
}
