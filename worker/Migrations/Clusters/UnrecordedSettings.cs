using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Planning;

namespace GitOpsKafka.Worker.Migrations.Clusters;

/// <summary>Finds a pending or rejected configuration, which 0.2.0 recorded only on generated objects. Pure.</summary>
internal static class UnrecordedSettings
{
    public static UnfinishedOperation? Find(KubeObject live)
    {
        var isPending =
            live.FindTrueCondition("Reconciling")?.Reason == PendingSettings.Reason && !PendingSettings.Exist(live);
        var isRejected =
            live.Key.Type.Kind == KafkaCluster.KindName
            && live.FindTrueCondition("Stalled")?.Reason == ExternalReasons.RefusedByKafka
            && live.Status.Field(SettingFiles.RejectedField) is null;
        return isPending || isRejected
            ? new UnfinishedOperation(
                ResourceKinds.ResourceOf(live.Key),
                "its last change is pending or was rejected",
                "correct or revert that change, and wait until the resource is Ready"
            )
            : null;
    }
}
