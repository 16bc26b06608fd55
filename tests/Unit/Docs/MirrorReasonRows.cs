namespace GitOpsKafka.Tests.Unit.Docs;

/// <summary>The rows of <see cref="ReasonsPage"/> for mirrors.</summary>
internal static class MirrorReasonRows
{
    private const string CheckAcls = "If this persists, check the mirror's ACLs and the log of the Connect workers.";

    private const string AcceptGaps = "Restore the records, or [accept the gaps](../guides/mirroring.md#gaps).";

    public static readonly string[][] All =
    [
        ["AllGroupsSynced", "Every selected consumer group has its offsets in the target.", "None."],
        ["AllRecordsCopied", "The lag is 0, and the mirror has no gaps.", "None."],
        [
            "ConnectionNotReady",
            "The source, a KafkaUser or a Secret cannot be used. The connectors keep their previous settings.",
            "Fix the cause that the message names.",
        ],
        [
            "GroupAccessDenied",
            "The source lists a selected group but denies access to it, which stops MirrorMaker's search for groups.",
            "Allow `Describe` on the group, or change `spec.groups` so that it does not select the group.",
        ],
        [
            "GroupAheadInTarget",
            "A group may skip records in the target, usually because it was rewound in the source.",
            "Let it catch up in the source, or reset its offsets in the target. If it has moved, exclude it.",
        ],
        [
            "GroupTypeUnsupported",
            "A share group or a streams group reads a copied topic. MirrorMaker does not copy its offsets.",
            "Set its offsets in the target yourself, and add it to `spec.groups.exclude`.",
        ],
        ["GroupsNotSynced", "A consumer group lacks an offset in the target. Do not move it yet.", CheckAcls],
        [
            "LagUnknown",
            "The source, the target or Kafka Connect did not report all offsets.",
            "Fix the cause that the message names.",
        ],
        [
            "MirrorBehind",
            "Records are waiting to be copied.",
            "None, unless the lag grows. Then raise `spec.tasksMax`.",
        ],
        ["MirrorReady", "Both connectors are in their desired state.", "None."],
        ["MirrorStalled", "Records are waiting, and none has been copied for 5 minutes.", CheckAcls],
        [
            "NoGroupsSelected",
            "No group in the source matches `spec.groups` and has offsets in the copied topics.",
            "Check the patterns and the source's ACLs. If no group needs to move, exclude `*`.",
        ],
        [
            "GroupSyncDisabled",
            "The mirror writes checkpoints, but sets no group offsets in the target.",
            "Before you move consumers, remove `sync.group.offsets.enabled` from `spec.config`.",
        ],
        [
            "NoTopicsSelected",
            "No topic in the source matches `spec.topics`, or one of its included patterns.",
            "Check the patterns and the source's ACLs.",
        ],
        ["RecordsSkipped", "The mirror has not copied the offsets in `status.gaps`, and never will.", AcceptGaps],
        [
            "RecordsUnverified",
            "The target may lack the offsets in `status.gaps`. Without gaps, the check is incomplete or has failed.",
            $"Follow the message. {AcceptGaps}",
        ],
        [
            "SourceTopicRecreated",
            "A topic was recreated in the source, so the mirror may skip the offsets in `status.gaps`.",
            AcceptGaps,
        ],
        ["TargetTopicMissing", "A topic or some of its partitions do not exist in the target yet.", CheckAcls],
        [
            "RetentionTooShort",
            "A selected topic has, or would inherit, a shorter retention in the target than in the source.",
            "Set `retention.ms` or `retention.bytes` in a KafkaTopic of the target, or exclude the topic.",
        ],
        [
            "WaitingForSecret",
            "The generated Secret is not complete, or the Connect workers cannot read its current revision.",
            "Fix the cause that the message names, and list the Secret in the KafkaConnect's `spec.secrets`.",
        ],
    ];
}
