using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;

namespace GitOpsKafka.Tests.Unit.Core.Rolling;

/// <summary>Builds rolling restart states for a cluster named <c>orders</c> whose nodes need a restart.</summary>
internal static class RollingRestartSamples
{
    /// <summary>
    /// Three controllers with ids from 1000 and three ready brokers. The first controller leads the quorum, and one
    /// partition has a replica on every broker.
    /// </summary>
    public static RollingRestartState SeparateRoles { get; } =
        CreateState(
            [.. Enumerable.Range(0, 3).Select(Controller), .. Enumerable.Range(0, 3).Select(Broker)],
            Quorum(1000, 1000, 1001, 1002),
            Partition()
        );

    /// <summary>The same cluster as <see cref="SeparateRoles"/>, but only the three brokers need a restart.</summary>
    public static RollingRestartState BrokersOnly { get; } =
        SeparateRoles with
        {
            Order = [.. SeparateRoles.Order.Skip(3)],
        };

    /// <summary>Three nodes that are both brokers and voters. The first node leads the quorum.</summary>
    public static RollingRestartState CombinedRoles { get; } =
        CreateState(
            [.. Enumerable.Range(0, 3).Select(id => Broker(id) with { IsVoter = true })],
            Quorum(0, 0, 1, 2),
            Partition()
        );

    public static ClusterNode Controller(int ordinal) =>
        new(Pod($"orders-controllers-{ordinal}", ordinal), 1000 + ordinal, IsBroker: false) { IsVoter = true };

    public static ClusterNode Broker(int id) => new(Pod($"orders-brokers-{id}", id), id, IsBroker: true);

    /// <summary>Returns a quorum in which every voter has caught up with the leader.</summary>
    public static Observed<QuorumView> Quorum(int? leader, params int[] voters) =>
        new Observed<QuorumView>.Known(
            new QuorumView(leader, [.. voters.Select(id => new VoterView(id, 0, TimeSpan.Zero))])
        );

    public static PartitionHealth Partition(
        string topic = "orders.v1",
        int[]? replicas = null,
        int[]? inSync = null,
        int? minInSync = 2
    ) =>
        new(
            topic,
            new PartitionView(0, 0, [.. replicas ?? [0, 1, 2]], [.. inSync ?? replicas ?? [0, 1, 2]]),
            minInSync
        );

    public static RollingRestartState With(this RollingRestartState state, params PartitionHealth[] partitions) =>
        state.With(health => health with { Partitions = [.. partitions] });

    public static RollingRestartState With(this RollingRestartState state, Observed<QuorumView> quorum) =>
        state.With(health => health with { Quorum = quorum });

    /// <summary>
    /// Sets how many seconds ago a voter last caught up with the leader. Null means that it never did.
    /// </summary>
    public static RollingRestartState WithVoterLag(this RollingRestartState state, int voter, double? seconds)
    {
        var quorum = ((Observed<QuorumView>.Known)((Observed<KafkaHealthView>.Known)state.Health!).Value.Quorum!).Value;
        TimeSpan? lag = seconds is { } value ? TimeSpan.FromSeconds(value) : null;
        return state.With(
            new Observed<QuorumView>.Known(
                quorum with
                {
                    Voters =
                    [
                        .. quorum.Voters.Select(view => view.Id == voter ? view with { SinceCaughtUp = lag } : view),
                    ],
                }
            )
        );
    }

    /// <summary>
    /// Makes a broker unresponsive: Kafka still lists it, but the request for its log directories times out.
    /// </summary>
    public static RollingRestartState WithUnresponsiveBroker(this RollingRestartState state, int broker) =>
        state.With(health =>
            health with
            {
                LogDirs = health.LogDirs.SetItem(
                    broker,
                    new Observed<ImmutableArray<LogDirView>>.Unknown("no answer within 15 s")
                ),
            }
        );

    /// <summary>Makes a broker report one log directory, which is offline.</summary>
    public static RollingRestartState WithOfflineDirectory(this RollingRestartState state, int broker, string path) =>
        state.With(health =>
            health with
            {
                LogDirs = health.LogDirs.SetItem(
                    broker,
                    new Observed<ImmutableArray<LogDirView>>.Known([new LogDirView(path, -1, -1, IsOffline: true)])
                ),
            }
        );

    public static RollingRestartState With(this RollingRestartState state, string pod, Func<PodView, PodView> change) =>
        state with
        {
            Nodes = [.. state.Nodes.Select(node => node.Pod.Name == pod ? node with { Pod = change(node.Pod) } : node)],
        };

    public static RollingRestartState WithUnreadyPod(this RollingRestartState state, string pod) =>
        state.With(pod, view => view with { IsReady = false });

    /// <summary>Makes Kubernetes report the pod as down.</summary>
    public static RollingRestartState WithFailedPod(
        this RollingRestartState state,
        string pod,
        string reason = "CrashLoopBackOff"
    ) => state.With(pod, view => view with { IsReady = false, FailureReason = reason });

    /// <summary>Marks a pod as already running the new configuration.</summary>
    public static RollingRestartState WithUpdatedPod(this RollingRestartState state, string pod) =>
        state with
        {
            Order = state.Order.Remove(pod),
        };

    public static string NextPod(RollingRestartState state) => Assert.Single(NextBatch(state));

    public static IEnumerable<string> NextBatch(RollingRestartState state) =>
        Assert.IsType<RollingRestartAction.Restart>(RollingRestartDecision.Next(state)).Pods.Select(pod => pod.Name);

    public static string WaitReason(RollingRestartState state) =>
        Assert.IsType<RollingRestartAction.Wait>(RollingRestartDecision.Next(state)).Reason;

    private static RollingRestartState CreateState(
        ImmutableArray<ClusterNode> nodes,
        Observed<QuorumView> quorum,
        params PartitionHealth[] partitions
    ) =>
        new([.. nodes.Select(node => node.Pod.Name)], nodes)
        {
            Health = new Observed<KafkaHealthView>.Known(
                new KafkaHealthView([.. partitions], quorum, LogDirResponses())
            ),
        };

    /// <summary>
    /// Returns successful responses for six brokers. Most states have fewer brokers, and extra responses do no harm.
    /// </summary>
    private static ImmutableSortedDictionary<int, Observed<ImmutableArray<LogDirView>>> LogDirResponses() =>
        Enumerable
            .Range(0, 6)
            .ToImmutableSortedDictionary(
                id => id,
                Observed<ImmutableArray<LogDirView>> (_) => new Observed<ImmutableArray<LogDirView>>.Known([])
            );

    private static RollingRestartState With(
        this RollingRestartState state,
        Func<KafkaHealthView, KafkaHealthView> change
    ) =>
        state with
        {
            Health = new Observed<KafkaHealthView>.Known(
                change(((Observed<KafkaHealthView>.Known)state.Health!).Value)
            ),
        };

    private static PodView Pod(string name, int ordinal) =>
        new(name, $"uid-{name}", ordinal, true, false, "one", null, null);
}
