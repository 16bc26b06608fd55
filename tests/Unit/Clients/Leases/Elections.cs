using GitOpsKafka.Clients.Leases;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Unit.Clients.Leases;

/// <summary>Creates the leader election of one process, with the default Lease duration of 15 seconds.</summary>
internal static class Elections
{
    public const string Namespace = "gitopskafka";

    public static LeaderElection Create(IKubernetesApi api, string identity, TimeProvider time, bool isEnabled = true)
    {
        var options = new LeaderElectionOptions
        {
            Enabled = isEnabled,
            Namespace = Namespace,
            Identity = identity,
        };
        using var meters = new UnobservedMeters();
        return new LeaderElection(api, Options.Create(options), meters, time, NullLogger<LeaderElection>.Instance);
    }
}
