using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Simulation.Nodes;
using GitOpsKafka.Core.Canary;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Nodes;
using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>
/// Checks that a node is restarted only when that is allowed, and that the restart does not reduce Kafka's
/// availability.
/// </summary>
internal sealed class RestartInvariants(SimulatedKubernetes api, SimulatedKafka kafka, HistoryRecorder recorder)
{
    private readonly Dictionary<ObjectKey, string> _restarting = [];

    /// <summary>Forgets the deleted pods, because an etcd restore brings them back with their old UIDs.</summary>
    public void Reset() => _restarting.Clear();

    /// <summary>Checks that the restart is needed and that no other node of the cluster is still restarting.</summary>
    /// <param name="uid">The UID of the pod that the caller intends to delete.</param>
    public void CheckRestart(ObjectKey key, string? uid)
    {
        if (api.Store.Find(key)?.Object is not { } live || live.Uid != uid || live.IsTerminating)
            return;
        recorder.Increment("nodes restarted");
        foreach (var (otherPod, oldUid) in _restarting.ToArray())
        {
            // Stop tracking a pod that was removed by a scale-down, or that is ready again.
            if (
                Pods.OrdinalOf(otherPod.Name) >= StatefulSetOf(otherPod)?.At("spec", "replicas")?.GetInt32()
                || (
                    api.Store.Find(otherPod)?.Object is { } replacement
                    && replacement.Uid != oldUid
                    && Pods.IsReady(replacement)
                )
            )
                _restarting.Remove(otherPod);
            else if (
                otherPod != key
                && ObjectOwner.Of(otherPod) == ObjectOwner.Of(key)
                && KafkaPodState.FailureReasonOf(live) is null
                && !(live.Label(MetadataKeys.Role) == "broker" && IsExpendableOnLostMachine(otherPod))
                && !recorder.WasRecentlyDisrupted
            )
                recorder.RecordViolation($"{key} was restarted while {otherPod} was still restarting");
        }

        var statefulSet = StatefulSetOf(key);
        if (
            !recorder.WasRecentlyDisrupted
            && statefulSet?.At("status", "updateRevision")?.GetString() == live.Label(Pods.RevisionLabel)
            && statefulSet!.At("status", "observedGeneration")?.GetInt64() == statefulSet.Generation
            && !HasStaleSetting(live)
        )
            recorder.RecordViolation($"{key} was restarted although it has the newest template");
        _restarting[key] = live.Uid;
    }

    /// <summary>Deletes the pod and checks the effect on partitions and on the quorum.</summary>
    public async Task<bool> DeleteAndCheckAvailabilityAsync(ObjectKey key, Func<Task<bool>> delete)
    {
        var (cluster, admin) = (kafka.Cluster(ObjectOwner.Of(key)), kafka.For(ObjectOwner.Of(key)));
        var before = await DescribePartitionsAsync(admin);
        var (unavailableWrites, quorumLosses) = (cluster.UnavailableWrites.Count, cluster.QuorumLosses);
        var isDeleted = await delete();
        // A partition without a spare replica can never be restarted safely, so the worker does not wait for it.
        var failedWrite = cluster
            .UnavailableWrites.Skip(unavailableWrites)
            .FirstOrDefault(write =>
                before.TryGetValue($"{write.Topic}-{write.Partition}", out var partition)
                && partition.Replicas.Length > write.Minimum
            );
        if (failedWrite is not null && !recorder.WasRecentlyDisrupted)
            recorder.RecordViolation(
                $"the restart of {key} took {failedWrite.Topic}-{failedWrite.Partition} below min.insync.replicas"
            );
        var leaderless = (await DescribePartitionsAsync(admin))
            .FirstOrDefault(after =>
                after.Value is { Leader: null, Replicas.Length: > 1 }
                && before.GetValueOrDefault(after.Key)?.Leader is not null
            )
            .Key;
        if (leaderless is not null && !recorder.WasRecentlyDisrupted)
            recorder.RecordViolation($"the restart of {key} left {leaderless} without an in-sync replica");
        if (cluster.QuorumLosses > quorumLosses && !recorder.WasRecentlyDisrupted && HasSpareVoter(key))
            recorder.RecordViolation($"the restart of {key} left the quorum without a majority");
        return isDeleted;
    }

    /// <summary>Returns the partitions of all topics, including Kafka's internal topics.</summary>
    private static async Task<ImmutableSortedDictionary<string, PartitionView>> DescribePartitionsAsync(
        IKafkaAdmin admin
    )
    {
        try
        {
            var health = await admin.DescribeHealthAsync(hasQuorum: false, CancellationToken.None);
            return health.Partitions.ToImmutableSortedDictionary(
                partition => partition.ToString(),
                partition => partition.Partition,
                StringComparer.Ordinal
            );
        }
        catch (ServerApiException)
        {
            return ImmutableSortedDictionary<string, PartitionView>.Empty;
        }
    }

    /// <summary>Brokers do not wait for an empty broker or a spare voter, because no client depends on it.</summary>
    private bool IsExpendableOnLostMachine(ObjectKey key) =>
        api.Store.Find(key)?.Object is { } pod
        && PodProblems.IsMachineNotReady(pod)
        && pod.Label(MetadataKeys.Role) switch
        {
            "broker" => IsEmptyBroker(key),
            "controller" or "zookeeper" => HasReadyMajority(pod),
            _ => false,
        };

    private bool HasReadyMajority(KubeObject voter)
    {
        var ready = api
            .Store.List(ResourceType.Pods, voter.Key.Namespace)
            .Items.Count(pod =>
                ObjectOwner.Of(pod.Key) == ObjectOwner.Of(voter.Key)
                && pod.Label(MetadataKeys.Role) == voter.Label(MetadataKeys.Role)
                && Pods.IsReady(pod)
            );
        return 2 * ready > StatefulSetOf(voter.Key)?.At("spec", "replicas")?.GetInt32();
    }

    private bool IsEmptyBroker(ObjectKey key) =>
        kafka
            .Cluster(ObjectOwner.Of(key))
            .TopicsOn(Pods.OrdinalOf(key.Name)!.Value)
            .All(topic => topic == CanaryTopic.Name);

    /// <summary>
    /// Returns whether the quorum can lose a voter. A single voter takes the quorum down whenever it restarts.
    /// </summary>
    private bool HasSpareVoter(ObjectKey pod) => StatefulSetOf(pod)?.At("spec", "replicas")?.GetInt32() >= 3;

    private KubeObject? StatefulSetOf(ObjectKey pod) =>
        api
            .Store.Find(pod with { Type = ResourceType.StatefulSets, Name = pod.Name[..pod.Name.LastIndexOf('-')] })
            ?.Object;

    /// <summary>
    /// Returns whether the node's properties file has a setting that was removed from Git and has no default that could
    /// override it dynamically.
    /// </summary>
    private bool HasStaleSetting(KubeObject pod)
    {
        var name = pod.Label(MetadataKeys.Cluster)!;
        if (
            pod.Label(MetadataKeys.Role) == "controller"
            || api.Store.Find(new ObjectKey(ResourceKinds.Clusters, pod.Key.Namespace, name))?.Object
                is not { } liveCluster
        )
            return false;
        var cluster = ResourceJson.Read<KafkaCluster>(liveCluster.Json);
        var version = KafkaVersions.Find(cluster.Spec.Version)!;
        return kafka
            .Cluster(cluster.Key)
            .SettingsOf(Pods.OrdinalOf(pod.Key.Name)!.Value)
            .Any(setting =>
                setting.Value.Static is not null
                && !cluster.Spec.Config.ContainsKey(setting.Key)
                && DynamicSettings.IsDynamic(version, setting.Key)
                && SettingTable.Find(SettingScope.Broker, version, setting.Key)!.Default is null
            );
    }
}
