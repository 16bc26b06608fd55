using GitOpsKafka.Queries.Access;

namespace GitOpsKafka.Ui.Access;

/// <summary>The permissions that are worth a review, because the console has data for them. Thread-safe.</summary>
internal interface IGrantCandidates
{
    /// <summary>One permission for each kind; empty if the console cannot review cluster-wide permissions.</summary>
    ImmutableArray<ReadGrant> ClusterWide { get; }

    /// <summary>Returns the kinds in each namespace, without duplicates. Those of live resources come first.</summary>
    IReadOnlyList<ReadGrant> ListNamespaced();
}
