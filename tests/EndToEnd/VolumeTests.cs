using System.Diagnostics;
using Confluent.Kafka;
using GitOpsKafka.Tests.Support.Scenarios;
using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd;

[Collection(RealPlatformCollection.Name)]
public sealed class VolumeTests(RealPlatform platform, ITestOutputHelper output)
{
    private const string Namespace = "books";

    private const string Broker = "library-brokers-0";

    private readonly NamespacePods _pods = platform.SkipReason is null
        ? new NamespacePods(platform.Kubernetes, platform.Cluster.Kubectl, Namespace)
        : null!;

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Commit_expands_volumes_without_restarting_pods()
    {
        Skip.If(platform.SkipReason is not null, platform.SkipReason);
        Skip.If(
            !platform.Cluster.IsLocal && await HasFixedVolumesAsync(),
            "The default storage class of this cluster does not support volume expansion."
        );
        await platform.PushAsync("library.yaml", LibraryManifests.Cluster("1Gi"));
        await platform.WaitForConditionAsync("kafkacluster/library", "True", TimeSpan.FromMinutes(4), Namespace);
        var client = new Kcat(
            new ClientConfig { BootstrapServers = "library-bootstrap.books.svc:9092" },
            "entries",
            platform.Cluster
        );
        var (pods, statefulSets) = (await _pods.GetUidsAsync(), await GetStatefulSetUidsAsync());
        Assert.Equal(
            ["data-0-library-brokers-0: 1Gi of 1Gi", "data-0-library-controllers-0: 1Gi of 1Gi"],
            await DescribePvcsAsync()
        );

        var commit = await PreviewedCommit.PlanAsync(
            platform,
            "KafkaCluster/books/library",
            "library.yaml",
            LibraryManifests.Cluster("2Gi")
        );
        var started = Stopwatch.GetTimestamp();
        var written = await client.WriteWhileAsync(async () =>
        {
            var detector = new EarlyReadyDetector(
                platform,
                "kafkacluster/library",
                Namespace,
                await EarlyReadyDetector.GetGenerationAsync(platform, "kafkacluster/library", Namespace),
                async () => (await DescribePvcsAsync()).All(pvc => pvc.EndsWith("2Gi of 2Gi", StringComparison.Ordinal))
            );
            await commit.PushAsync();
            await detector.WatchAsync(WaitForExpansionAsync(statefulSets));
        });

        output.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"Both volumes were expanded {Stopwatch.GetElapsedTime(started).TotalSeconds:0.0} s after the "
                    + $"push, while {written.Count} records were produced"
            )
        );
        Assert.Equal(
            ["data-0-library-brokers-0: 2Gi of 2Gi", "data-0-library-controllers-0: 2Gi of 2Gi"],
            await DescribePvcsAsync()
        );
        Assert.Equal(pods, await _pods.GetUidsAsync());
        Assert.Equal(
            0,
            await _pods.GetRestartCountAsync(Broker) + await _pods.GetRestartCountAsync("library-controllers-0")
        );
        Assert.Equal(written, await client.ReadAsync(written.Count));
        await commit.AssertPreviewWasAccurateAsync(output);
        await AssertTornDownAsync();
    }

    /// <summary>
    /// Returns whether the default storage class cannot expand volumes. A host path class never can, even if it allows
    /// expansion.
    /// </summary>
    private async Task<bool> HasFixedVolumesAsync() =>
        (await platform.Kubernetes.StorageV1.ListStorageClassAsync())
            .Items.Where(@class => @class.GetAnnotation("storageclass.kubernetes.io/is-default-class") == "true")
            .All(@class => @class.AllowVolumeExpansion != true || @class.Provisioner == "kubernetes.io/host-path");

    private async Task WaitForExpansionAsync(IReadOnlyList<string> before)
    {
        await Eventually.TrueAsync(
            async () => !(await GetStatefulSetUidsAsync()).Intersect(before).Any(),
            "both StatefulSets to be recreated",
            TimeSpan.FromMinutes(4)
        );
        await platform.WaitForConditionAsync("kafkacluster/library", "True", TimeSpan.FromMinutes(4), Namespace);
    }

    /// <summary>
    /// Deletes the cluster with a commit. Asserts that the controller runs until the broker has terminated, and that
    /// only the controller's PVC is retained.
    /// </summary>
    private async Task AssertTornDownAsync()
    {
        // The reconciler treats an empty repository as a mistake, so keep one manifest in case no other test has pushed
        // one. It refers to a cluster that does not exist.
        await platform.PushAsync("catalogue.yaml", LibraryManifests.CatalogTopic);
        var started = Stopwatch.GetTimestamp();
        await platform.RemoveAsync("library.yaml");
        var (brokerDeletedAfter, allDeletedAfter) = (TimeSpan.Zero, TimeSpan.Zero);
        await Eventually.TrueAsync(
            async () =>
            {
                var pods = (await platform.Kubernetes.CoreV1.ListNamespacedPodAsync(Namespace)).Items;
                var hasBroker = pods.Any(pod => pod.Metadata.Name == Broker);
                if (hasBroker)
                    Assert.DoesNotContain(pods, pod =>
                        pod.Metadata.Name != Broker && pod.Metadata.DeletionTimestamp is not null
                    );
                else if (brokerDeletedAfter == TimeSpan.Zero)
                    brokerDeletedAfter = Stopwatch.GetElapsedTime(started);
                allDeletedAfter = Stopwatch.GetElapsedTime(started);
                return pods.Count == 0;
            },
            "the pods of library to be deleted",
            TimeSpan.FromMinutes(4)
        );
        await Eventually.TrueAsync(
            async () =>
                (
                    await platform.Cluster.Kubectl.GetAsync(
                        default,
                        "get",
                        "kafkacluster,statefulset,pod,service,configmap,serviceaccount,networkpolicy,poddisruptionbudget,secret,persistentvolumeclaim",
                        "--namespace",
                        Namespace,
                        "--selector",
                        "gitopskafka.io/cluster=library",
                        "--output",
                        "name"
                    )
                ).Trim() == "persistentvolumeclaim/data-0-library-controllers-0",
            "all objects of library to be deleted, except the retained PVC",
            TimeSpan.FromMinutes(4)
        );
        output.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"After the commit, the broker was deleted in {brokerDeletedAfter.TotalSeconds:0.0} s, the "
                    + $"controller in {allDeletedAfter.TotalSeconds:0.0} s, and everything else in "
                    + $"{Stopwatch.GetElapsedTime(started).TotalSeconds:0.0} s"
            )
        );
        await platform.RemoveAsync("catalogue.yaml");
    }

    private async Task<IEnumerable<string>> DescribePvcsAsync() =>
        from pvc in (await platform.Kubernetes.CoreV1.ListNamespacedPersistentVolumeClaimAsync(Namespace)).Items
        orderby pvc.Metadata.Name
        select $"{pvc.Metadata.Name}: {pvc.Status.Capacity["storage"]} of {pvc.Spec.Resources.Requests["storage"]}";

    private async Task<IReadOnlyList<string>> GetStatefulSetUidsAsync() =>
        [
            .. (await platform.Kubernetes.AppsV1.ListNamespacedStatefulSetAsync(Namespace)).Items.Select(set =>
                set.Metadata.Uid
            ),
        ];
}
