namespace GitOpsKafka.Worker;

/// <summary>Logs the retried failures of one activity. A repetition is logged once per hour. Thread-safe.</summary>
/// <param name="activity">The words between "Failed to" and the object, such as <c>tear down</c>.</param>
internal sealed class FailureLog(string activity, TimeProvider time, ILogger logger)
{
    private readonly MessageDeduplicator _reported = new(time);

    public void Report(ObjectKey subject, Exception failure)
    {
        if (_reported.IsNew(subject, failure.Message))
            logger.ReconciliationFailed(failure, activity, subject);
    }

    public void Report(ResourceKey subject, Exception failure) => Report(ResourceKinds.ObjectOf(subject), failure);

    /// <summary>Ends a failure, so that the next one is logged even if it has the same message.</summary>
    public void Clear(ObjectKey subject) => _reported.Clear(subject);

    public void Clear(ResourceKey subject) => Clear(ResourceKinds.ObjectOf(subject));
}
