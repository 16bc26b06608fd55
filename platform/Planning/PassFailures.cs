using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Platform.Planning;

/// <summary>Explains why the reconciler cannot request the changes of a source. Pure.</summary>
public static class PassFailures
{
    public const string SpoolFull = nameof(SpoolFull);

    public const string ReconciliationFailed = nameof(ReconciliationFailed);

    /// <summary>Omits the message of the exception, which may contain anything, so that only the log has it.</summary>
    public static BlockReason Describe(Exception failure) =>
        failure is SpoolException { IsFull: true }
            ? new BlockReason(
                SpoolFull,
                "the reconciler's spool is full, so no change is applied or canceled; restore the event topic"
            )
            : new BlockReason(
                ReconciliationFailed,
                $"cannot request changes ({failure.GetType().Name}); see the reconciler's log"
            );
}
