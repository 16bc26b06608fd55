namespace GitOpsKafka.Core.Kinds.Clusters.Healing;

/// <summary>A node that is down or has a failed disk. Immutable.</summary>
/// <param name="Machine">The machine of its local volumes or of its pod; null if it has none.</param>
/// <param name="Loss">Why its data is gone, as a phrase that follows "because"; null if the node may return.</param>
public sealed record NodeFailure(NodeObjects Node, string? Machine, string? Loss)
{
    /// <summary>What must happen before the loss is certain, as a phrase that follows "waiting for", or null.</summary>
    public string? Doubt { get; init; }

    /// <summary>
    /// Whether a new pod must be tried before the volumes are given up. A storage outage can leave the file system of a
    /// network volume read-only until it is mounted again.
    /// </summary>
    public bool NeedsRemount { get; init; }

    public TimeSpan DownFor { get; init; }

    public TimeSpan LostFor { get; init; }

    /// <summary>
    /// Returns what self-healing must wait for if several machines have failed, and otherwise null. Such failures
    /// usually have a common cause that ends, such as the outage of a zone.
    /// </summary>
    public static string? FindCommonOutage(IEnumerable<NodeFailure> failures)
    {
        var machines = failures
            .Where(failure => !failure.Node.IsUnplaced)
            .Select(failure => failure.Machine ?? failure.Node.Name)
            .ToImmutableSortedSet(StringComparer.Ordinal);
        return machines.Count > 1
            ? $"all but one machine to recover, because nodes have failed on {string.Join(", ", machines)}"
            : null;
    }
}
