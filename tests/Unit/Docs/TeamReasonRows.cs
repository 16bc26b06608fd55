namespace GitOpsKafka.Tests.Unit.Docs;

/// <summary>The rows of the reasons page for policies and groups.</summary>
internal static class TeamReasonRows
{
    public static string[][] All { get; } =
    [
        [
            "ApprovalRequired",
            "A change would destroy records or take over an existing user, or an operation may have run before.",
            "[Approve it](../guides/deletion.md#approve-a-change) as the message describes, or revert it.",
        ],
        [
            "GroupActive",
            "An offset reset waits for the members of the group to leave.",
            "Stop the consumers until the reset is applied.",
        ],
        [
            "InvalidReset",
            "An offset reset names a topic, a partition or an offset that Kafka does not have.",
            "Correct `spec.offsetReset`. You can keep its ID.",
        ],
        [
            "PolicyViolated",
            "The manifest violates a [policy](../guides/tenants.md#policies), or exceeds a storage budget.",
            "Correct the field that the message or `gitopskafka plan` names, or add an exception.",
        ],
        [
            "RecordUnavailable",
            "The worker cannot read or store the KafkaOperation of a request, so the operation waits.",
            "Check the roles and the quota for that kind, or restore the record that the message names.",
        ],
        ["ResetCanceled", "A person has canceled an offset reset.", "Remove it, or give it a new ID."],
        [
            "ResetExpired",
            "An offset reset did not start by its last day.",
            "Remove it, or give it a new ID and a later date.",
        ],
        [
            "ResetIdReused",
            "The commit changes the target of an applied offset reset, but keeps its ID.",
            "Give the reset a new ID, or revert the edit.",
        ],
        [
            "ResetUnconfirmed",
            "A reset was [interrupted](../guides/topics.md#how-a-reset-runs-once), and its result is unknown.",
            "Check the offsets. Then remove the reset, or give it a new ID.",
        ],
        [
            "StorageBudgetBusy",
            "Another worker is checking a topic against the storage budgets, or Kafka does not list a new topic yet.",
            "Wait. If that worker has stopped, its lock expires after a minute.",
        ],
    ];
}
