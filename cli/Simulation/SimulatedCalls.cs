namespace GitOpsKafka.Cli.Simulation;

/// <summary>Gives the synchronous calls of a simulated server the behavior of a real client.</summary>
internal static class SimulatedCalls
{
    /// <summary>Runs a call. A canceled call has no effect, and an error of the server returns a faulted task.</summary>
    public static Task<T> Execute<T>(Func<T> call, CancellationToken cancellationToken)
    {
        if (cancellationToken.IsCancellationRequested)
            return Task.FromCanceled<T>(cancellationToken);
        try
        {
            return Task.FromResult(call());
        }
        catch (Exception failure) when (failure is KubernetesApiException or ServerApiException)
        {
            return Task.FromException<T>(failure);
        }
    }
}
