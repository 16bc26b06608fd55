namespace GitOpsKafka.Core.Planning.Progress;

/// <summary>The reasons why the reconciler cannot request the changes of a source.</summary>
public static class PassFailures
{
    public const string SpoolFull = nameof(SpoolFull);
    public const string ReconciliationFailed = nameof(ReconciliationFailed);
}
