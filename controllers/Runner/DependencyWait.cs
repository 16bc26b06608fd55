using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;

namespace GitOpsKafka.Controllers.Runner;

/// <summary>The wait of one change for its Kafka cluster, registry or Connect cluster. Not thread-safe.</summary>
internal sealed class DependencyWait(ProgressDeadline deadline, DependencyOutage outage, TimeProvider time)
    : IDisposable
{
    /// <summary>A call that takes this long to fail has timed out. A refused connection fails much sooner.</summary>
    private static readonly TimeSpan SlowFailureThreshold = TimeSpan.FromSeconds(2);

    private bool _isLongWait;
    private long? _calledAt;

    /// <inheritdoc cref="ProgressDeadline.BeginObservation"/>
    public void BeginObservation() => deadline.BeginObservation();

    /// <summary>
    /// Calls the dependency, unless the call would only wait for the same timeout as other calls just did.
    /// </summary>
    /// <exception cref="KafkaAdminException">The call failed or was skipped.</exception>
    public async Task<T> CallAsync<T>(Func<Task<T>> call)
    {
        if (outage.RecentTimeout is { } failure && MustStop())
            throw new KafkaAdminException(isRejection: false, DescribeSkippedCall(failure), failure)
            {
                Server = failure.Server,
            };
        _calledAt = time.GetTimestamp();
        var result = await call();
        _calledAt = null;
        outage.RecordSuccess();
        return result;
    }

    /// <summary>Records that the dependency works, which another loop has shown.</summary>
    public void RecordSuccess() => outage.RecordSuccess();

    /// <summary>Waits for the next attempt after a failure.</summary>
    /// <param name="dependency">The live resource of the dependency; null if it does not exist or was not read.</param>
    /// <returns>False if the change must fail and be left to the reconciler.</returns>
    public async Task<bool> WaitAsync(Exception failure, KubeObject? dependency, CancellationToken cancellationToken)
    {
        var isSlow = _calledAt is { } calledAt && time.GetElapsedTime(calledAt) >= SlowFailureThreshold;
        _calledAt = null;
        var progress = (failure as NotReadyException)?.Progress ?? "";

        // Work that makes progress is not an outage. A manifest that the webhook denies has no status in which to
        // report a retry.
        if (progress.Length == 0 && failure is not NotReadyException { InnerException: KubernetesApiException })
        {
            var isStarting = dependency is not null && IsBeingCreated(dependency);
            outage.RecordFailure(isSlow ? failure as KafkaAdminException : null, isStarting);
            if (MustStop())
                return false;
        }

        // A cluster that is being created or restored may take long, so each change of its status renews the timeout.
        return await deadline.WaitAsync($"{dependency?.At("status")?.GetRawText()} {progress}", cancellationToken);
    }

    public void Dispose()
    {
        if (_isLongWait)
            outage.EndLongWait();
        _isLongWait = false;
    }

    private bool MustStop()
    {
        _isLongWait = _isLongWait || outage.TryBeginLongWait();
        return !_isLongWait && outage.IsOverdue;
    }

    private static string DescribeSkippedCall(KafkaAdminException failure) =>
        $"not attempted, because a call for another resource just timed out: {failure.Message}";

    private static bool IsBeingCreated(KubeObject dependency) =>
        dependency.Generation == 1
        && dependency.At("status", "conditions") is { } conditions
        && conditions
            .EnumerateArray()
            .Any(condition => condition.TryGetProperty("reason", out var reason) && reason.ValueEquals("Progressing"));
}
