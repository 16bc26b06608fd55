using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Support.Histories;

/// <summary>Provides what <see cref="SimulatedProcesses"/> needs to run every loop of the product.</summary>
internal interface IFullInstallation
{
    /// <summary>Returns the clients of a new incarnation of a process, without faults.</summary>
    ProcessPorts Connect(string process);

    /// <summary>Replaces the services that would use the network, and that are not among the ports.</summary>
    void ReplaceServices(IServiceCollection services);

    /// <summary>Tracks the GitSources in place of the reconciler's loop, which would fetch their URLs.</summary>
    Task TrackSourcesAsync(IServiceProvider reconciler, CancellationToken cancellationToken);

    /// <summary>Receives each exception after which a process repeats a loop or a change.</summary>
    void OnFailure(string process, Exception failure);
}
