namespace GitOpsKafka.Clients.Observers;

/// <summary>A request to bring the cached view of one server up to date. Immutable.</summary>
/// <param name="Live">The Kubernetes objects at the start of the refresh.</param>
/// <param name="Round">
/// Increases with each periodic refresh, so that an observer can spread expensive queries over several refreshes.
/// </param>
public sealed record ViewRefresh(ResourceKey Server, ObservedState Live, int Round);
