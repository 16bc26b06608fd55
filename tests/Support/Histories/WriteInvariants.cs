using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>Checks every write of a process against the requested change before the write happens.</summary>
internal sealed class WriteInvariants(SimulatedKubernetes api, SimulatedKafka kafka, HistoryRecorder recorder)
{
    private readonly RestartInvariants _restarts = new(api, kafka, recorder);
    private readonly TeardownInvariants _teardowns = new(api, recorder);
    private readonly Dictionary<ObjectKey, long> _newestPush = [];

    /// <inheritdoc cref="RestartInvariants.Reset"/>
    public void ResetRestarts() => _restarts.Reset();

    public void CheckApply(string process, KubeObject desired)
    {
        recorder.Increment("objects applied");
        var request = RequireRequest(process, desired.Key, "applied");
        var isOnlyMark = ConfirmedDeletions.IsMarked(desired) && desired.At("spec") is null;
        if (request?.Operation == ChangeOperation.Delete && !isOnlyMark)
            recorder.RecordViolation($"{desired.Key} was applied during a deletion");
        // A write of only labels and annotations does not come from a commit.
        if (ResourceKinds.Find(desired.Key.Type.Kind) is not null && desired.At("spec") is not null)
            CheckOrder(desired);
    }

    public Task<bool> CheckAndDeleteAsync(string process, ObjectKey key, string? uid, Func<Task<bool>> delete)
    {
        if (_teardowns.BelongsToTerminatingCluster(key))
        {
            _teardowns.CheckDelete(process, key);
            return delete();
        }

        var request = RequireRequest(process, key, "deleted");
        if (key.Type == ResourceType.Pods)
        {
            _restarts.CheckRestart(key, uid);
            return _restarts.DeleteAndCheckAvailabilityAsync(key, delete);
        }

        if (ResourceKinds.Find(key.Type.Kind) is null || request?.Operation != ChangeOperation.Delete)
            recorder.RecordViolation($"{key} was deleted without a requested deletion");
        else if (api.Store.Find(key)?.Object is { } live && live.Uid == uid)
            CheckPruned(key, live, request);
        return delete();
    }

    /// <summary>
    /// Checks a deletion that orphans the dependents. Only StatefulSets are recreated like this, and only after a
    /// volume expansion.
    /// </summary>
    public void CheckOrphanDelete(string process, ObjectKey key)
    {
        recorder.Increment("StatefulSets recreated");
        RequireRequest(process, key, "recreated");
        if (key.Type != ResourceType.StatefulSets)
            recorder.RecordViolation($"{key} was deleted without its dependents");
        else if (
            PvcsOf(key)
                .FirstOrDefault(pvc =>
                    pvc.At("status", "capacity", "storage")?.GetString()
                    != pvc.At("spec", "resources", "requests", "storage")?.GetString()
                ) is
            { } expanding
        )
            recorder.RecordViolation($"{key} was deleted without its dependents while {expanding} was still expanding");
    }

    public void CheckFinalizerRemoval(string process, KubeObject cluster) =>
        _teardowns.CheckFinalizerRemoval(process, cluster);

    public void CheckTopicWrite(string process, ResourceKey cluster, string topic, bool isDelete)
    {
        recorder.Increment(isDelete ? "topics deleted" : "topic writes");
        var request = recorder.Pump?.InProgress.FirstOrDefault(inProgress => IsForTopic(inProgress, cluster, topic));
        if (process != "worker" || request is null || (request.Operation == ChangeOperation.Delete) != isDelete)
            recorder.RecordViolation(
                $"topic {topic} of {cluster} was {(isDelete ? "deleted" : "written")} by {process} without a "
                    + "matching request"
            );
    }

    private static bool IsForTopic(PlatformEvent.ChangeRequested request, ResourceKey cluster, string topic) =>
        request.Resource.Kind == KafkaTopic.KindName
        && DesiredResource.FromManifest(KubeObject.Of(ResourceKinds.Topics, request.Manifest)).Value
            is KafkaTopic requestedTopic
        && requestedTopic.TopicName == topic
        && requestedTopic.ClusterKey == cluster;

    private PlatformEvent.ChangeRequested? RequireRequest(string process, ObjectKey key, string action)
    {
        var request = recorder.Pump?.FindInProgress(ObjectOwner.Of(key));
        if (process != "worker" || request is null)
            recorder.RecordViolation($"{key} was {action} by {process} without a requested change");
        return request;
    }

    private void CheckOrder(KubeObject desired)
    {
        var push = InMemoryRepository.PushNumberOf(desired.Annotation(MetadataKeys.Commit));
        if (push < _newestPush.GetValueOrDefault(desired.Key))
            recorder.RecordViolation(
                $"{desired.Key} of push {_newestPush[desired.Key]} was overwritten by the older commit of push {push}"
            );
        _newestPush[desired.Key] = Math.Max(push, _newestPush.GetValueOrDefault(desired.Key));
    }

    private void CheckPruned(ObjectKey key, KubeObject live, PlatformEvent.ChangeRequested request)
    {
        recorder.Increment("resources deleted");
        if (live.Label(MetadataKeys.Source) is null)
            recorder.RecordViolation($"{key} was deleted although it is not managed by Git");
        if (live.At("spec", "deletionProtection")?.GetBoolean() == true)
            recorder.RecordViolation($"{key} was deleted although it has deletion protection");
        var (push, livePush) = (
            InMemoryRepository.PushNumberOf(request.Cause.ActiveCommit.Sha),
            InMemoryRepository.PushNumberOf(live.Annotation(MetadataKeys.Commit))
        );
        if (livePush > push)
            recorder.RecordViolation($"{key} of push {livePush} was deleted by the older commit of push {push}");
        _newestPush[key] = Math.Max(push, _newestPush.GetValueOrDefault(key));
    }

    private IEnumerable<KubeObject> PvcsOf(ObjectKey statefulSet) =>
        api
            .Store.List(ResourceType.PersistentVolumeClaims, statefulSet.Namespace)
            .Items.Where(pvc => pvc.Key.Name.StartsWith($"data-0-{statefulSet.Name}-", StringComparison.Ordinal));
}
