using System.Net;

namespace GitOpsKafka.Clients.Leases;

/// <summary>Reads and writes one Lease for a loop that retries. Not thread-safe.</summary>
internal sealed class LeaseClient(
    IKubernetesApi api,
    ObjectKey key,
    TimeSpan attemptTimeout,
    TimeProvider time,
    ILogger logger
)
{
    private static readonly ApplyOptions Apply = new(MetadataKeys.FieldManager);

    private string? _lastProblem;

    /// <summary>Runs requests within the timeout of one attempt, and logs a repeated failure only once.</summary>
    /// <returns>False if a request failed, or lost a race with another process.</returns>
    public async Task<bool> TryAsync(Func<CancellationToken, Task> attempt, CancellationToken cancellationToken)
    {
        using var timeout = new CancellationTokenSource(attemptTimeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        try
        {
            await attempt(linked.Token);
            _lastProblem = null;
            return true;
        }
        catch (KubernetesApiException failure) when (failure.IsConflict)
        {
            // Another process wrote first. The next attempt reads its write.
        }
        catch (KubernetesApiException failure)
            when (failure is { Status: HttpStatusCode.Forbidden, Reason: not ForeignObjects.NameTaken })
        {
            Report($"{failure.Message}; grant access to Leases, or run one replica with LeaderElection:Enabled=false");
        }
        catch (KubernetesApiException failure)
        {
            Report(failure.Message);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            Report("the API server did not respond in time");
        }

        return false;
    }

    /// <returns>Null if the Lease does not exist.</returns>
    /// <exception cref="KubernetesApiException">The Lease is foreign, or it could not be read.</exception>
    public async Task<Lease?> ReadAsync(CancellationToken cancellationToken)
    {
        var live = await api.GetAsync(key, cancellationToken);
        InstallationObjects.RequireState(live);
        return live is null ? null : new Lease(live);
    }

    /// <summary>Reads the Lease, and first creates it without a holder if it does not exist.</summary>
    public async Task<Lease> ReadOrCreateAsync(CancellationToken cancellationToken)
    {
        if (await ReadAsync(cancellationToken) is { } lease)
            return lease;
        var desired = Preconditions.Require(KubeObject.Of(key.Type, Lease.CreateManifest(key)), expected: null);
        return await WriteAsync(desired, cancellationToken);
    }

    public async Task<Lease> WriteAsync(KubeObject desired, CancellationToken cancellationToken) =>
        new(await api.ApplyAsync(desired, Apply, cancellationToken));

    private void Report(string problem)
    {
        if (problem != _lastProblem)
            logger.LeaseRequestFailed(key, problem);
        _lastProblem = problem;
    }
}
