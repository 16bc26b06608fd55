using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Diagnosis;
using GitOpsKafka.Queries.Live;
using GitOpsKafka.Queries.Resources;

namespace GitOpsKafka.Queries.Overview;

/// <summary>
/// Checks whether the reconciler and the worker run. It polls their Leases, because a watch would update every page at
/// each renewal. Thread-safe.
/// </summary>
public sealed class ProcessMonitor(IKubernetesApi api, LiveResources resources, LiveUpdates updates, TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(20);

    private readonly LeaseReader _leases = new(api);
    private volatile DataSourceProblem[] _problems = [];

    /// <summary>Why the statuses may be outdated. This concerns every viewer, and names no resource.</summary>
    public ImmutableArray<DataSourceProblem> Problems => [.. _problems];

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (!cancellationToken.IsCancellationRequested)
        {
            await CheckAsync(cancellationToken);
            await Task.Delay(Interval, time, cancellationToken);
        }
    }

    public async Task CheckAsync(CancellationToken cancellationToken)
    {
        var problems = await FindProblemsAsync(cancellationToken);
        if (problems.SequenceEqual(_problems))
            return;
        _problems = problems;
        updates.PublishToAll();
    }

    private static DataSourceProblem Describe(StatusFinding finding) =>
        new("The state may be outdated", $"{char.ToUpperInvariant(finding.Message[0])}{finding.Message[1..]}.")
        {
            Level = StatusLevel.Error,
            LastUpdatedAt = finding.Since,
            Remedy = finding.Remedy,
        };

    private async Task<DataSourceProblem[]> FindProblemsAsync(CancellationToken cancellationToken)
    {
        var sources = resources
            .List(Viewer.Unrestricted, LiveResources.SourceKind)
            .Select(entry => entry.Live)
            .ToList();
        try
        {
            // A team that runs the console with its own permissions can rarely read the Leases, which is no problem.
            var (leases, _) = await _leases.FindAsync(sources, [], cancellationToken);
            return [.. ProcessFindings.Of(leases, time.GetUtcNow()).Select(Describe)];
        }
        catch (KubernetesApiException)
        {
            // The message of the failure can name objects that a viewer may not read.
            return
            [
                new DataSourceProblem(
                    "The state may be outdated",
                    "The API server did not report whether the reconciler and the worker are running."
                ),
            ];
        }
    }
}
