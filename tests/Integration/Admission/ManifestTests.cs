using GitOpsKafka.Cli.Demo;
using GitOpsKafka.Tests.Support.Scenarios;

namespace GitOpsKafka.Tests.Integration.Admission;

/// <summary>
/// Tests that an API server with the webhook accepts the shipped samples and the manifests of the tests.
/// </summary>
[Collection(AdmissionCollection.Name)]
public sealed class ManifestTests(AdmissionApiServer server, ITestOutputHelper output)
{
    /// <summary>The manifests that the demo and the end-to-end tests use.</summary>
    private static readonly string[] TestManifests =
    [
        DemoManifests.Embedded.Cluster("4.2.1", 3),
        DemoManifests.Embedded.Topic("orders.v1", 6),
        DemoManifests.OnCluster("streaming").Cluster("4.3.1", 3),
        OrdersManifests.Cluster,
        OrdersManifests.RushCluster,
        OrdersManifests.ClusterWith("message.max.bytes: 900000"),
        BakeryManifests.Cluster,
        LibraryManifests.Cluster("1Gi"),
        ExpressManifests.All("4.2.1", 3, 3),
        LibraryManifests.CatalogTopic,
        LedgerManifests.Cluster("60000"),
        LedgerManifests.Topic,
        SmallManifests.All("small", "4.3.1", "controllers"),
        SmallManifests.All("old", "3.9.2", "zookeeper"),
        TrialManifests.All("1Gi", TrialManifests.IngressListener),
        TrialManifests.BackupAndRestore,
        TrialManifests.Mirror,
        OrdersManifests.Topic("payments"),
    ];

    [SkippableFact]
    public async Task Sample_and_test_manifests_are_accepted()
    {
        Skip.If(server.SkipReason is not null, server.SkipReason);
        await CreateAsync(string.Join("\n---\n", TestManifests), "--dry-run=server");

        foreach (var file in Directory.GetFiles(Path.Combine(Checkout.Root, "manifests", "samples"), "*.yaml"))
        {
            foreach (var manifest in (await File.ReadAllTextAsync(file)).Split("---\n"))
            {
                if (file.EndsWith("-production.yaml", StringComparison.Ordinal))
                    await WaitForNoWarningAsync(manifest);
                await CreateAsync(manifest);
            }
        }
    }

    /// <summary>
    /// Waits until a dry run gives no warning. The webhook warns about a topic's missing cluster until its watch has
    /// seen the cluster.
    /// </summary>
    private Task WaitForNoWarningAsync(string manifest) =>
        Eventually.TrueAsync(
            async () => (await CreateAsync(manifest, "--dry-run=server")).Error.Length == 0,
            "a dry run without warnings",
            TimeSpan.FromSeconds(10)
        );

    private async Task<ToolRun> CreateAsync(string manifest, params string[] options)
    {
        var run = (await server.Kubectl.RunAsync(manifest, default, ["create", .. options, "-f", "-"])).EnsureSuccess();
        output.WriteLine($"{run.Output}{run.Error}".TrimEnd());
        return run;
    }
}
