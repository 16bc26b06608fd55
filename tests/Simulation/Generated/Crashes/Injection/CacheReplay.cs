using GitOpsKafka.Cli.Simulation.Kubernetes;
using LabelSelector = GitOpsKafka.Cli.Simulation.Kubernetes.LabelSelector;

namespace GitOpsKafka.Tests.Simulation.Generated.Crashes.Injection;

/// <summary>
/// Starts the watch caches of a new process at an earlier version of the store, keeps them there for a while, and then
/// replays each later change.
/// </summary>
/// <remarks>
/// The product sends its gets and lists without a resource version, so the API server must return the most recent
/// state. Only a watch can lag. This is therefore the view of a standby with lagging watches that takes over, and
/// direct reads stay current. Source: https://kubernetes.io/docs/reference/using-api/api-concepts/#resource-versions.
/// </remarks>
/// <param name="fromVersion">The version that the caches start at.</param>
/// <param name="toVersion">The version of the store when the replay starts.</param>
internal sealed class CacheReplay(ObjectStore store, long fromVersion, long toVersion, TimeSpan start)
{
    /// <summary>Long enough for the restart and for a pass of the loops that poll.</summary>
    private static readonly TimeSpan Hold = TimeSpan.FromSeconds(40);

    /// <summary>Gives the process time to act on each intermediate state.</summary>
    private static readonly TimeSpan Pace = TimeSpan.FromMilliseconds(250);

    private readonly HashSet<ResourceType> _listed = [];

    public TimeSpan Until => DeliveryTimeOf(toVersion);

    public bool HasServedOldList { get; private set; }

    public TimeSpan DeliveryTimeOf(long version) =>
        start + Hold + (Pace * (Math.Min(version, toVersion) - fromVersion));

    /// <summary>Returns the outdated list for the first request of a watched type, and null for any other.</summary>
    public ObjectList? TryList(ResourceType type, string? @namespace, string? labelSelector)
    {
        var isWatched = Clients
            .Kubernetes.Watching.WatchScope.All(null)
            .Any(scope => scope.Type == type && scope.Namespace == @namespace && scope.LabelSelector == labelSelector);
        if (!isWatched || !_listed.Add(type))
            return null;

        var objects = store.List(type, null).Items.ToDictionary(item => item.Key);
        foreach (var change in store.ReadAfter(type, fromVersion, isRunning: true).Changes.Reverse())
        {
            HasServedOldList = true;
            if (change.Before is null)
                objects.Remove(change.Object.Key);
            else
                objects[change.Object.Key] = change.Before;
        }

        var selector = LabelSelector.Parse(labelSelector);
        return new ObjectList(
            [.. objects.Values.Where(selector.Matches).OrderBy(item => item.Key)],
            fromVersion.ToString(CultureInfo.InvariantCulture)
        );
    }
}
