namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// Manages the namespaces of the tests. The cluster may belong to a user, so only the namespaces created here are
/// deleted. Not thread-safe.
/// </summary>
internal sealed class TestNamespaces(NodeCluster cluster)
{
    private static readonly CancellationToken None = CancellationToken.None;

    private readonly HashSet<string> _created = new(StringComparer.Ordinal);

    /// <summary>Returns the reason why the tests cannot use the cluster, or null if they can.</summary>
    public async Task<string?> GetSkipReasonAsync() =>
        await cluster.Kubectl.GetAsync(
            None,
            "get",
            "namespace",
            Installation.Namespace,
            "--ignore-not-found",
            "--output",
            "name"
        ) == ""
            ? null
            : $"The cluster already has a {Installation.Namespace} namespace. "
                + "The installed GitOpsKafka and the one under test would both reconcile every resource.";

    /// <summary>Creates a namespace unless this instance has already created it.</summary>
    /// <exception cref="ChildProcessException">
    /// A namespace with this name exists and the tests did not create it.
    /// </exception>
    public async Task CreateAsync(string name)
    {
        if (!_created.Add(name))
            return;
        await cluster.Kubectl.GetAsync(None, "create", "namespace", name);
        // An existing cluster does not have the default of the local control plane.
        await cluster.Kubectl.GetAsync(
            None,
            "label",
            "namespace",
            name,
            "pod-security.kubernetes.io/enforce=restricted"
        );
    }

    /// <summary>
    /// Deletes the GitOpsKafka resources, which requires a running worker, and then the namespaces with their volumes.
    /// </summary>
    public async Task DeleteAsync()
    {
        foreach (var name in _created)
            (
                await cluster.Kubectl.RunAsync(
                    None,
                    "delete",
                    "gitsources,kafkarestores,kafkabackups,kafkamirrors,kafkagroups,kafkaconnectors,schemas,restproxies,kafkaconnects,schemaregistries,kafkaclusters,kafkatopics,kafkausers",
                    "--all",
                    "--namespace",
                    name,
                    "--timeout=240s"
                )
            ).EnsureSuccess();
        await ReleaseVolumesAsync(cluster, [Installation.Namespace, .. _created]);
        (
            await cluster.Kubectl.RunAsync(
                None,
                ["delete", "namespace", Installation.Namespace, .. _created, "--ignore-not-found", "--timeout=240s"]
            )
        ).EnsureSuccess();
    }

    /// <summary>Lets Kubernetes delete namespaces together with the volumes that their clusters have retained.</summary>
    public static async Task ReleaseVolumesAsync(NodeCluster cluster, IReadOnlyCollection<string> namespaces)
    {
        const string Columns = "--output=jsonpath={range .items[*]}{.spec.volumeName}{\" \"}{end}";
        const string Policy = """{"spec": {"persistentVolumeReclaimPolicy": "Delete"}}""";
        foreach (var name in namespaces)
        {
            string[] claims = ["pvc", $"--namespace={name}", "--selector=gitopskafka.io/cluster"];
            var volumes = await cluster.Kubectl.GetAsync(None, ["get", .. claims, Columns]);
            await cluster.Kubectl.GetAsync(None, ["delete", .. claims, "--wait=false"]);
            foreach (var volume in volumes.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            {
                // A volume that was not retained may already be gone.
                var patch = await cluster.Kubectl.RunAsync(None, "patch", "pv", volume, "--type=merge", "-p", Policy);
                if (!patch.Error.Contains("NotFound", StringComparison.Ordinal))
                    patch.EnsureSuccess();
            }

            await Eventually.TrueAsync(
                async () =>
                    (
                        await cluster.Kubectl.RunAsync(
                            None,
                            "delete",
                            "namespace",
                            name,
                            "--ignore-not-found",
                            "--dry-run=server",
                            "--wait=false"
                        )
                    ).ExitCode == 0,
                $"the webhook to allow the deletion of namespace {name}"
            );
        }
    }
}
