using System.Net;
using k8s;
using k8s.Autorest;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd.Chaos.Faults;

/// <summary>
/// Restores etcd from a snapshot, while Kafka, Git and the spools keep their state. The kubelets then stop every pod
/// that was created since the snapshot, all at the same time, so the impact is complete only after the injection.
/// </summary>
/// <param name="bumpsRevision">
/// Whether the restore bumps the revision, as etcd recommends. Otherwise resource versions go backward.
/// </param>
internal sealed class EtcdRestore(EmptyCluster cluster, bool bumpsRevision) : IFault
{
    private static readonly CancellationToken None = CancellationToken.None;

    private EtcdSnapshot? _snapshot;

    public FaultKind Kind => FaultKind.EtcdRestore;

    public string Description => $"etcd is restored {(bumpsRevision ? "with" : "without")} a revision bump";

    public FaultImpact Impact { get; private set; } = new() { StopsApiServer = true };

    public async Task PrepareAsync() => _snapshot = await EtcdSnapshot.SaveAsync(cluster.Nodes.ControlPlane, None);

    public async Task InjectAsync()
    {
        var api = cluster.Kubernetes.CoreV1;
        var marker = await api.CreateNamespacedConfigMapAsync(
            new V1ConfigMap { Metadata = new V1ObjectMeta { Name = "after-the-snapshot" } },
            "default"
        );
        var before = await api.ListPodForAllNamespacesAsync();

        await cluster.Nodes.RestoreEtcdAsync(_snapshot!, bumpsRevision, None);

        var after = await api.ListPodForAllNamespacesAsync();
        var replaced = before.Items.ExceptBy(after.Items.Select(pod => pod.Uid()), pod => pod.Uid());
        Impact = Impact with { Pods = [.. replaced.Select(pod => pod.Name())] };
        var failure = await Assert.ThrowsAsync<HttpOperationException>(() =>
            api.ReadNamespacedConfigMapAsync(marker.Name(), marker.Namespace())
        );
        Assert.Equal(HttpStatusCode.NotFound, failure.Response.StatusCode);
    }

    /// <summary>The restore ends by itself, and GitOpsKafka must recover without a restart.</summary>
    public Task HealAsync() => cluster.Nodes.ControlPlane.StartApiServerAsync(None);
}
