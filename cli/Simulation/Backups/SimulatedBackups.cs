using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Simulation.Nodes;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups.Rendering;

namespace GitOpsKafka.Cli.Simulation.Backups;

/// <summary>
/// Simulates the HTTP API of the backup pods and restore pods in a simulated Kubernetes cluster. A pod responds while
/// it is Ready and the token matches its Secret. Thread-safe.
/// </summary>
public sealed class SimulatedBackups(SimulatedKubernetes api, TimeProvider clock) : IBackupApi
{
    private readonly Lock _lock = new();
    private readonly Dictionary<ResourceKey, SimulatedBackupPod> _pods = [];

    /// <summary>Returns the state of a resource's pod. Like a store, it outlives the pod and the resource.</summary>
    public SimulatedBackupPod Of(ResourceKey resource)
    {
        lock (_lock)
        {
            if (!_pods.TryGetValue(resource, out var pod))
                _pods[resource] = pod = new SimulatedBackupPod(resource, clock);
            return pod;
        }
    }

    public Task<JobReport> SyncAsync(
        ResourceKey resource,
        Password token,
        SyncRequest request,
        CancellationToken cancellationToken
    )
    {
        var key = BackupRenderer.PodKeyOf(resource);
        if (api.Store.Find(key)?.Object is not { } pod || !Pods.IsReady(pod) || Of(resource).IsUnreachable)
            return Fail($"pod {key.Name} did not respond");
        if (BackupToken.Read(api.Store.Find(BackupToken.KeyOf(resource))?.Object)?.Reveal() != token.Reveal())
            return Fail($"pod {key.Name} rejected the token");
        return Task.FromResult(Of(resource).Sync(request));
    }

    private static Task<JobReport> Fail(string message) =>
        Task.FromException<JobReport>(
            new ServerApiException(isRejection: false, message) { Server = IBackupApi.Server }
        );
}
