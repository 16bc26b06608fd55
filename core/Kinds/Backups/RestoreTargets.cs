using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Topics;

namespace GitOpsKafka.Core.Kinds.Backups;

/// <summary>Finds the KafkaTopics whose configuration is applied when a restore has completed. Pure.</summary>
public static class RestoreTargets
{
    /// <returns>Null if the restore has already made its plan.</returns>
    public static IReadOnlyList<DeclaredTopic>? DeclaredFor(KafkaRestore restore, ObservedState observed)
    {
        if (restore.Status?.Point is not null)
            return null;
        var cluster = RestoreKind.Instance.ParentOf(restore);
        var spec = restore.Spec;
        return
        [
            .. observed
                .OfType(ResourceKinds.Topics)
                .Values.Where(live => !live.IsTerminating && ResourceKinds.ParentOf(live) == cluster)
                .Select(live => ResourceJson.TryRead<KafkaTopic>(live.Json))
                .OfType<KafkaTopic>()
                .Where(topic => TopicRename.SourcesOf(spec.Rename, topic.TopicName).Any(spec.Topics.Matches))
                .Select(ToDeclared),
        ];
    }

    private static DeclaredTopic ToDeclared(KafkaTopic topic)
    {
        var config = DeclaredTopic
            .Keys.Where(topic.Spec.Config.ContainsKey)
            .ToDictionary(key => key, key => topic.Spec.Config[key].Text, StringComparer.Ordinal);
        return new DeclaredTopic(topic.TopicName, config);
    }
}
