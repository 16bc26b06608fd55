using GitOpsKafka.Core.Rules.General;

namespace GitOpsKafka.Core.Kinds.Connect.Rules;

/// <summary>CN-13: the minimum heap of a Connect worker.</summary>
internal static class WorkerHeapRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaConnect>(
                "CN-13",
                Severity.Deny,
                "The heap is at least 32Mi",
                "A Connect worker cannot start with a smaller heap. "
                    + "A quantity such as 512m means half a byte, not 512Mi.",
                (connect, _) => SizeChecks.CheckHeap(FieldPath.Spec, connect.Spec.Jvm)
            )
            .InSchema(SizeChecks.HeapConstraint("spec")),
    ];
}
