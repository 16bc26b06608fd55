namespace GitOpsKafka.TestCluster;

/// <summary>A snapshot that etcdctl has saved in the folder of a control plane. Immutable.</summary>
public sealed class EtcdSnapshot
{
    private readonly string path;

    private EtcdSnapshot(string path) => this.path = path;

    /// <summary>Saves a snapshot of the running etcd.</summary>
    public static async Task<EtcdSnapshot> SaveAsync(ControlPlane controlPlane, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(controlPlane);
        var file = Path.Combine(controlPlane.Folder, $"snapshot-{Guid.NewGuid():N}.db");
        await RunAsync(cancellationToken, "save", file, $"--endpoints={controlPlane.EtcdServer.Authority}");
        return new EtcdSnapshot(file);
    }

    /// <summary>Creates the data folder of a new etcd cluster with one member.</summary>
    internal Task RestoreAsync(string dataFolder, LoopbackPort peerPort, CancellationToken cancellationToken) =>
        RunAsync(
            cancellationToken,
            "restore",
            path,
            $"--data-dir={dataFolder}",
            $"--initial-advertise-peer-urls=http://{peerPort.Address}",
            $"--initial-cluster=default=http://{peerPort.Address}"
        );

    private static async Task RunAsync(CancellationToken cancellationToken, params string[] arguments) =>
        (await ToolRun.RunAsync("etcdctl", ["snapshot", .. arguments], cancellationToken)).EnsureSuccess();
}
