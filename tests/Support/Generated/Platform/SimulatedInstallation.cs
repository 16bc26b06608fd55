using GitOpsKafka.Cli.Simulation.Kafka;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Reconciler.Git.History;
using GitOpsKafka.Tests.Support.Histories;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Support.Generated.Platform;

/// <summary>Connects the reconciler and the worker to the simulated servers, and journals their writes.</summary>
internal sealed class SimulatedInstallation(
    SimulationEnvironment environment,
    SimulatedServers servers,
    WriteJournal journal
) : IFullInstallation
{
    private readonly ServedCertificates _certificates = new(environment.Kubernetes);

    public ProcessPorts Connect(string process)
    {
        var clients = new SimulatedClients(environment, servers, journal, _certificates);
        var kubernetes = new AuthorizedKubernetes(
            new JournaledKubernetes(environment.Kubernetes, journal),
            process,
            environment.Recorder
        );
        return new ProcessPorts(kubernetes, clients, clients, environment.Backups, environment.Bus.For(process));
    }

    public void ReplaceServices(IServiceCollection services) =>
        services
            .AddTransient<ApprovalArrivals, ThrowawayApprovals>()
            .AddSingleton<ITlsProbe>(_certificates)
            .AddSingleton<ICanaryClientFactory>(new SimulatedCanaries(environment, servers))
            .AddSingleton<IDesiredSource>(provider => new ValidatedSource(
                environment.Repository,
                provider.GetRequiredService<RevisionSequence>(),
                provider.GetRequiredService<WatchCaches>()
            ));

    public Task TrackSourcesAsync(IServiceProvider reconciler, CancellationToken cancellationToken) =>
        new SourceTracker(reconciler, environment.SourceCommits).RunAsync(cancellationToken);

    /// <summary>A failed request and a crash are expected. Any other exception is a fault of the product.</summary>
    public void OnFailure(string process, Exception failure)
    {
        if (failure is not (KubernetesApiException or ServerApiException or SimulatedCrashException))
            environment.Recorder.RecordViolation($"the {process} failed unexpectedly: {failure}");
    }
}
