using GitOpsKafka.Queries.Access;

namespace GitOpsKafka.Ui.Access;

/// <summary>The results of the access reviews for one user name and set of groups. Thread-safe.</summary>
internal sealed class UserPermissions(string name, ImmutableArray<string> groups)
{
    public string Name => name;

    public ImmutableArray<string> Groups => groups;

    public ConcurrentDictionary<ReadGrant, Decision> Decisions { get; } = new();

    /// <summary>Makes concurrent requests share their reviews. It holds no wait handle, so it is not disposed of.</summary>
    public SemaphoreSlim RequestLock { get; } = new(1);

    /// <param name="ReviewedAt">The timestamp at which the review was sent.</param>
    public readonly record struct Decision(bool IsAllowed, long ReviewedAt);
}
