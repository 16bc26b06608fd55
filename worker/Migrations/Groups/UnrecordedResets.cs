using GitOpsKafka.Core.Kinds.Groups;
using GitOpsKafka.Core.Operations;
using GitOpsKafka.Worker.Groups;

namespace GitOpsKafka.Worker.Migrations.Groups;

/// <summary>Recognizes a waiting reset that a release before 0.2.0 recorded only in a condition. Pure.</summary>
internal static class UnrecordedResets
{
    public static UnfinishedOperation? Find(KubeObject live, IEnumerable<KafkaOperation> records)
    {
        if (
            live.Key.Type.Kind != KafkaGroup.KindName
            || live.FindCondition("Ready")?.Reason != OffsetResetter.GroupActive
            || ResourceJson.TryRead<KafkaGroup>(live.Json) is not { Spec.OffsetReset.Id: { } id } group
            || records.Any(record =>
                record.Spec.Type == GroupResets.Type && record.Spec.Target == group.GroupId && record.Spec.Request == id
            )
        )
            return null;

        return new UnfinishedOperation(
            group.Key,
            $"the offset reset {id} waits for the members of the group to leave",
            "stop the consumers until the reset is applied, or remove spec.offsetReset"
        );
    }
}
