using GitOpsKafka.Cli.Simulation.Backups;
using GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;
using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Reconciler.Sources;

namespace GitOpsKafka.Cli.Demo.Serving;

/// <summary>Simulates the load balancers of a cloud, and the work of backup pods and restore pods.</summary>
internal sealed class DemoInfrastructure(ServedPlatform platform)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan CheckpointInterval = TimeSpan.FromMinutes(1);

    private static readonly JobReport NoRestore = new()
    {
        Restore = new RestoreReport { Phase = RestorePhase.Failed },
        Fault = new JobFault(SourceRestriction.Demo.Reason.Code, "the demo reads no backups; use a real cluster"),
    };

    /// <summary>Runs until it is canceled.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            foreach (var service in platform.Simulated.Store.List(ResourceType.Services, null).Items)
                AssignAddress(service);
            foreach (var pod in PodsOf(KafkaBackup.KindName).Where(IsCheckpointDue))
                pod.TakeCheckpoint();
            foreach (var pod in PodsOf(KafkaRestore.KindName))
                pod.Update(report => report.Restore is { Phase: RestorePhase.Pending } ? NoRestore : report);
            await Task.Delay(PollInterval, platform.Time, cancellationToken);
        }
    }

    private bool IsCheckpointDue(SimulatedBackupPod pod) =>
        pod.Report.Backup is not { Recent: [.., var last] }
        || platform.Time.GetUtcNow() - last.Time >= CheckpointInterval;

    private IEnumerable<SimulatedBackupPod> PodsOf(string kind) =>
        platform
            .Simulated.Store.List(ResourceKinds.Get(kind).Type, null)
            .Items.Select(live => platform.Backups.Of(ResourceKinds.ResourceOf(live.Key)));

    private void AssignAddress(KubeObject service)
    {
        var hasAddress = service.At("status", "loadBalancer", "ingress") is not null;
        if (hasAddress || service.At("spec", "type")?.ToString() != "LoadBalancer")
            return;
        platform.Simulated.Verbs.UpdateAsController(service.Key, "cloud-controller", "status", json =>
        {
            var address = new JsonObject { ["hostname"] = $"{service.Key.Name}.{service.Key.Namespace}.invalid" };
            json.GetOrAddObject("status").GetOrAddObject("loadBalancer")["ingress"] = new JsonArray(address);
        });
    }
}
