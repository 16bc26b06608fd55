namespace GitOpsKafka.Reconciler.Git;

/// <summary>
/// The source of a reconciler that has no repository of its own. Its only revision is empty and has Git's null commit
/// id. The passes of this source reconcile the resources that were applied with kubectl. Immutable.
/// </summary>
internal sealed class EmptySource(IOptions<GitSourceOptions> options) : IDesiredSource
{
    private const string Name = "kubectl";

    private readonly Revision _revision = new(
        new Commit(
            ResourceKey.Of("GitSource", options.Value.Namespace, Name),
            Repository: "none",
            Branch: "none",
            Sha: new string('0', 40),
            Author: "",
            Committer: "",
            Message: "The reconciler has no repository of its own.",
            DateTimeOffset.UnixEpoch,
            Sequence: 1
        ),
        ImmutableSortedDictionary<ResourceKey, DesiredResource>.Empty,
        [],
        []
    );

    public ResourceKey Key => _revision.Commit.Source;

    public Task<Revision> ReadAsync(CancellationToken cancellationToken) => Task.FromResult(_revision);
}
