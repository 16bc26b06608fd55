using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups.Rendering;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Sources;

namespace GitOpsKafka.Core.Kinds.Backups;

/// <summary>Reads live KafkaBackups and KafkaRestores. Pure.</summary>
public static class BackupResources
{
    /// <returns>Null if the resource does not match the schema of its kind.</returns>
    public static Resource? Read(KubeObject live) =>
        live.Key.Type == ResourceKinds.Backups
            ? ResourceJson.TryRead<KafkaBackup>(live.Json)
            : ResourceJson.TryRead<KafkaRestore>(live.Json);

    public static BackupPodsStatus? StatusOf(Resource? resource) =>
        resource switch
        {
            KafkaBackup backup => backup.Status,
            KafkaRestore restore => restore.Status,
            _ => null,
        };

    /// <summary>Returns what the cluster of a backup or a restore allows, or null if it is not external.</summary>
    public static ExternalTarget? ExternalTargetOf(KubeObject live, ObservedState observed) =>
        ResourceKinds.ParentOf(live) is { Kind: ExternalKafkaCluster.KindName } parent
        && observed.FindExternalCluster(parent) is { } cluster
            ? ExternalTargets.Of(cluster)
            : null;

    /// <summary>Returns a copy of a live resource whose status has the image, unless it already has one.</summary>
    public static KubeObject WithWorkerImage(KubeObject live, WorkerImage? image)
    {
        if (image is null || live.Status.Field("workerImage") is not null)
            return live;

        var json = live.ToNode();
        var status = json["status"] ??= new JsonObject();
        status["workerImage"] = JsonSerializer.SerializeToNode(image, ResourceJson.Options);
        return KubeObject.Of(live.Key.Type, json);
    }

    /// <summary>
    /// Returns the active commit of a backup's source. A backup that is not managed by Git uses the source of its
    /// cluster. The commit that was applied completely would not advance while any change is blocked.
    /// </summary>
    /// <returns>Null if neither has a source, or if the source has not reported a commit.</returns>
    public static string? ActiveCommitOf(KubeObject live, ObservedState observed)
    {
        var cluster = ResourceKinds.ParentOf(live) is { } parent ? observed.Find(ResourceKinds.ObjectOf(parent)) : null;
        if ((live.Label(MetadataKeys.Source) ?? cluster?.Label(MetadataKeys.Source)) is not { } label)
            return null;

        var ownRepositories =
            from configMap in observed.OfType(ResourceType.ConfigMaps).Values
            where configMap.Key.Name == RepositoryConfigMap.Name
            let name = RepositoryConfigMap.SourceNameOf(configMap)
            where ResourceKey.TryOf(GitSource.KindName, configMap.Key.Namespace, name ?? "") is not null
            select OwnRepository.ToSource(configMap, name!);
        return ownRepositories
            .Concat(observed.OfType(ResourceKinds.Sources).Values)
            .FirstOrDefault(source => MetadataKeys.SourceLabelOf(ResourceKinds.ResourceOf(source.Key)) == label)
            ?.Status.Commit;
    }
}
