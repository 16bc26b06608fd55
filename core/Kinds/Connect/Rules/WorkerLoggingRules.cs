using GitOpsKafka.Core.Rules.General;

namespace GitOpsKafka.Core.Kinds.Connect.Rules;

/// <summary>CN-23: the log levels and the log format of Connect workers.</summary>
internal static class WorkerLoggingRules
{
    public static IEnumerable<Rule> All { get; } =
    [Rule.State<KafkaConnect>("CN-23", Severity.Deny, LoggingChecks.Title, LoggingChecks.Rationale, Check)];

    private static IEnumerable<Finding> Check(KafkaConnect connect, RuleInput input) =>
        connect.Spec.Logging is not { } logging
            ? []
            :
            [
                .. LoggingChecks.Check(
                    FieldPath.Spec,
                    logging,
                    connect.Spec.Version ?? input.Related.ClusterOf(connect)?.Spec.Version
                ),
                .. LoggingChecks.CheckExposure(
                    FieldPath.Spec,
                    logging,
                    "org.apache.kafka.connect.runtime.TransformationChain",
                    LoggerLevel.Trace,
                    "the content of records"
                ),
            ];
}
