using System.Diagnostics.Metrics;

namespace GitOpsKafka.Clients.Leases;

/// <summary>Holds the electors of a process, one for each Lease, and exports their state. Thread-safe.</summary>
public sealed class LeaderElection
{
    private readonly ConcurrentDictionary<string, LeaderElector> _electors = new(StringComparer.Ordinal);
    private readonly IKubernetesApi _api;
    private readonly LeaderElectionOptions _options;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly string _identity;

    /// <param name="options">The options, with the namespace set if they are enabled.</param>
    public LeaderElection(
        IKubernetesApi api,
        IOptions<LeaderElectionOptions> options,
        IMeterFactory meters,
        TimeProvider time,
        ILogger<LeaderElection> logger
    )
    {
        _api = api;
        _options = options.Value;
        _time = time;
        _logger = logger;
        _identity = string.IsNullOrEmpty(_options.Identity)
            ? $"{Environment.MachineName}_{Guid.NewGuid()}"
            : _options.Identity;
        meters
            .Create("GitOpsKafka.Leases")
            .CreateObservableGauge(
                "gitopskafka.lease.held",
                Measure,
                description: "1 if this process holds the Lease, otherwise 0. Absent without leader election"
            );
    }

    public bool IsEnabled => _options.Enabled;

    /// <summary>Returns the key of a Lease in the configured namespace.</summary>
    /// <exception cref="InvalidOperationException">Leader election is disabled.</exception>
    public ObjectKey KeyOf(string leaseName) =>
        _options is { Enabled: true, Namespace: { } @namespace }
            ? new ObjectKey(ResourceType.Leases, @namespace, leaseName)
            : throw new InvalidOperationException("leader election is disabled");

    /// <summary>Returns the elector for a Lease.</summary>
    /// <exception cref="InvalidOperationException">Leader election is disabled.</exception>
    public LeaderElector For(string leaseName) => _electors.GetOrAdd(leaseName, CreateElector);

    /// <summary>
    /// Runs the work whenever this process holds the Lease, until it is canceled. If leader election is disabled, it
    /// only runs the work.
    /// </summary>
    /// <param name="lead">Runs until it is canceled, which happens before another process can acquire the Lease.</param>
    public async Task RunAsync(
        string leaseName,
        Func<CancellationToken, Task> lead,
        CancellationToken cancellationToken
    )
    {
        if (!IsEnabled)
        {
            await lead(cancellationToken);
            return;
        }

        while (true)
            await For(leaseName).RunTermAsync((_, token) => lead(token), cancellationToken);
    }

    /// <summary>Renews a Lease in the name of this process whenever a condition is true, until it is canceled.</summary>
    public Task SignalAsync(string leaseName, Func<bool> condition, CancellationToken cancellationToken) =>
        CreateElector(leaseName).ReserveAsync(_identity, condition, cancellationToken);

    private LeaderElector CreateElector(string leaseName) =>
        new(_api, KeyOf(leaseName), _identity, _options, _time, _logger);

    private IEnumerable<Measurement<int>> Measure() =>
        _electors.Select(elector => new Measurement<int>(
            elector.Value.IsLeader ? 1 : 0,
            new KeyValuePair<string, object?>("lease", elector.Key)
        ));
}
