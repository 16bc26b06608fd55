using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Quorums;

/// <summary>
/// Decides which voter to add or remove next. Voters change one at a time, and only while a majority of the resulting
/// voters has caught up. Pure. Source: KIP-853.
/// </summary>
public static class VoterDecision
{
    /// <summary>
    /// The lag up to which a voter counts as caught up. A healthy follower is at most one second behind.
    /// </summary>
    private static readonly TimeSpan MaxLag = TimeSpan.FromSeconds(5);

    public static VoterAction Next(KafkaCluster cluster, QuorumView quorum)
    {
        var action = NextRepair(cluster, quorum);
        return
            action is VoterAction.Done
            && VoterChange.DesiredVoters(cluster) is { } desiredIds
            && quorum.Voters.Where(voter => !desiredIds.Contains(voter.Id)).ToList() is { Count: > 0 } surplus
            // A voter that lags leaves first, because the others may have no majority while it is counted.
            ? Remove(
                new ClusterIdentity(cluster, ""),
                quorum,
                surplus.MinBy(voter => (HasCaughtUp(voter), -voter.Id))!.Id
            )
            : action;
    }

    /// <summary>
    /// Returns the next action that needs no requested change: adding a missing voter, or removing one whose disk was
    /// replaced. It never removes a working voter.
    /// </summary>
    public static VoterAction NextRepair(KafkaCluster cluster, QuorumView quorum)
    {
        if (VoterChange.DesiredVoters(cluster) is not { } desiredIds)
            return new VoterAction.Done();
        if (quorum.Leader is null)
            return new VoterAction.Wait("the quorum to have a leader");
        if (FindReplacedVoters(quorum).FirstOrDefault() is { } replaced)
            return Remove(new ClusterIdentity(cluster, ""), quorum, replaced.Id);
        var voters = quorum.Voters.Select(voter => voter.Id).ToHashSet();
        // Two voters fail if either does, so a single voter gets a second one only when the third is ready too.
        var next = desiredIds
            .Where(id => !voters.Contains(id))
            .Take(voters.Count == 1 ? 2 : 1)
            .Select(id => Add(new ClusterIdentity(cluster, ""), quorum, id))
            .ToList();
        return next.Find(action => action is VoterAction.Wait) ?? next.FirstOrDefault() ?? new VoterAction.Done();
    }

    /// <summary>
    /// Returns the voters whose controller now replicates from a different disk, so that the old voter can never
    /// return. Controllers that were formatted as initial voters keep their directory id and are not included.
    /// </summary>
    public static IEnumerable<VoterView> FindReplacedVoters(QuorumView quorum) =>
        quorum.Voters.Where(voter =>
            !HasCaughtUp(voter)
            && quorum.Observers.Any(observer =>
                observer.Id == voter.Id && observer.Directory != voter.Directory && HasCaughtUp(observer)
            )
        );

    private static VoterAction Add(ClusterIdentity identity, QuorumView quorum, int id)
    {
        var pod = identity.PodOf(id);
        // A controller whose disk was replaced may also be listed with its old directory.
        if (
            quorum
                .Observers.Where(observer => observer.Id == id && observer.Directory is not null)
                .OrderBy(observer => observer.Lag)
                .FirstOrDefault()
            is not { } observer
        )
            return new VoterAction.Wait($"{pod} to join the quorum as an observer");
        if (!HasCaughtUp(observer))
            return new VoterAction.Wait($"{pod} to catch up with the metadata log");
        return HasCaughtUpMajority(quorum.Voters.Add(observer))
            ? new VoterAction.Add(
                pod,
                new NewVoter(
                    id,
                    observer.Directory!,
                    [
                        .. identity.ControllerListeners.Select(listener => new VoterEndpoint(
                            listener.Name,
                            identity.Voters.Host(pod),
                            listener.Port
                        )),
                    ]
                )
            )
            : new VoterAction.Wait(
                $"more voters to catch up before {pod} is added as a voter: {DescribeLagging(identity, quorum.Voters)}"
            );
    }

    private static VoterAction Remove(ClusterIdentity identity, QuorumView quorum, int id)
    {
        var removed = quorum.Voters.First(voter => voter.Id == id);
        var remaining = quorum.Voters.Remove(removed);
        return HasCaughtUpMajority(remaining)
            ? new VoterAction.Remove(identity.PodOf(id), id, removed.Directory)
            : new VoterAction.Wait(
                $"more voters to catch up before {identity.PodOf(id)} is removed as a voter: "
                    + $"{DescribeLagging(identity, remaining)}"
            );
    }

    private static bool HasCaughtUpMajority(ImmutableArray<VoterView> voters) =>
        voters.Count(HasCaughtUp) > voters.Length / 2;

    private static bool HasCaughtUp(VoterView voter) => voter.SinceCaughtUp <= MaxLag;

    private static string DescribeLagging(ClusterIdentity identity, ImmutableArray<VoterView> voters) =>
        string.Join(", ", voters.Where(voter => !HasCaughtUp(voter)).Select(voter => identity.PodOf(voter.Id)));
}

/// <summary>The next action on the voters. A closed hierarchy. Immutable.</summary>
public abstract record VoterAction
{
    private VoterAction() { }

    public sealed record Add(string Pod, NewVoter Voter) : VoterAction;

    /// <summary>Removes a voter.</summary>
    /// <param name="Directory">Null for a static quorum, from which no voter can be removed.</param>
    public sealed record Remove(string Pod, int Id, DirectoryId? Directory) : VoterAction;

    /// <summary>No voter can be changed yet.</summary>
    /// <param name="Reason">One line that names what to wait for.</param>
    public sealed record Wait(string Reason) : VoterAction;

    /// <summary>The voters are as desired.</summary>
    public sealed record Done : VoterAction;
}
