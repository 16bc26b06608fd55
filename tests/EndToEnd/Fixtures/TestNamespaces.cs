using GitOpsKafka.TestCluster;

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
        if (_created.Add(name))
            (await cluster.Kubectl.RunAsync(None, "create", "namespace", name)).EnsureSuccess();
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
        (
            await cluster.Kubectl.RunAsync(
                None,
                ["delete", "namespace", Installation.Namespace, .. _created, "--ignore-not-found", "--timeout=240s"]
            )
        ).EnsureSuccess();
    }
}
