using System.Diagnostics;
using System.Globalization;
using Confluent.Kafka;
using GitOpsKafka.Tests.EndToEnd.Fixtures;
using k8s;
using k8s.Models;
using Xunit.Abstractions;

namespace GitOpsKafka.Tests.EndToEnd;

[Collection(RealPlatformCollection.Name)]
public sealed class VolumeTests(RealPlatform platform, ITestOutputHelper output)
{
    private const string Namespace = "books";

    private const string Broker = "library-brokers-0";

    private readonly Pods _nodes = platform.WhySkipped is null ? new Pods(platform.Kubernetes, platform.Cluster.Kubectl, Namespace) : null!;

    [SkippableFact]
    public async Task Volumes_grow_from_Git_while_the_nodes_run_on()
    {
        Skip.If(platform.WhySkipped is not null, platform.WhySkipped);
        Skip.If(!platform.Cluster.IsOwn && await HasFixedVolumesAsync(), "volumes of this cluster's default storage class cannot grow");
        await platform.PushAsync("library.yaml", LibraryManifests.Cluster("1Gi"));
        await platform.UntilConditionAsync("kafkacluster/library", "True", TimeSpan.FromMinutes(4), Namespace);
        var client = new Kcat(new ClientConfig { BootstrapServers = "library-bootstrap.books.svc:9092" }, "entries", platform.Cluster);
        var (pods, sets) = (await _nodes.UidsAsync(), await SetsAsync());
        Assert.Equal(["data-0-library-brokers-0: 1Gi of 1Gi", "data-0-library-controllers-0: 1Gi of 1Gi"], await ClaimsAsync());

        var commit = await PreviewedCommit.MakeAsync(platform, "KafkaCluster/books/library", "library.yaml", LibraryManifests.Cluster("2Gi"));
        var begun = Stopwatch.GetTimestamp();
        var written = await client.WriteWhileAsync(async () =>
        {
            var early = new EarlyReady(
                platform, "kafkacluster/library", Namespace, await EarlyReady.GenerationAsync(platform, "kafkacluster/library", Namespace), async () => (await ClaimsAsync()).All(claim => claim.EndsWith("2Gi of 2Gi", StringComparison.Ordinal)));
            await commit.PushAsync();
            await early.WatchAsync(GrownAsync(sets));
        });

        output.WriteLine(string.Create(CultureInfo.InvariantCulture, $"two volumes have grown {Stopwatch.GetElapsedTime(begun).TotalSeconds:0.0} s after the push, under {written.Count} records"));
        Assert.Equal(["data-0-library-brokers-0: 2Gi of 2Gi", "data-0-library-controllers-0: 2Gi of 2Gi"], await ClaimsAsync());
        Assert.Equal(pods, await _nodes.UidsAsync());
        Assert.Equal(0, await _nodes.RestartsAsync(Broker) + await _nodes.RestartsAsync("library-controllers-0"));
        Assert.Equal(written, await client.ReadAsync(written.Count));
        await commit.AssertCameTrueAsync(output);
        await AssertTornDownAsync();
    }

    /// <summary>Whatever a class of host paths promises, nobody makes its volumes larger.</summary>
    private async Task<bool> HasFixedVolumesAsync() => (await platform.Kubernetes.StorageV1.ListStorageClassAsync()).Items
        .Where(@class => @class.GetAnnotation("storageclass.kubernetes.io/is-default-class") == "true")
        .All(@class => @class.AllowVolumeExpansion != true || @class.Provisioner == "kubernetes.io/host-path");

    private async Task GrownAsync(IReadOnlyList<string> before)
    {
        await Eventually.TrueAsync(async () => !(await SetsAsync()).Intersect(before).Any(), "both StatefulSets to be made anew", TimeSpan.FromMinutes(4));
        await platform.UntilConditionAsync("kafkacluster/library", "True", TimeSpan.FromMinutes(4), Namespace);
    }

    /// <summary>Deletes the cluster by commit: its controller runs on until its broker has ended, and of its claims that of the controller is retained.</summary>
    private async Task AssertTornDownAsync()
    {
        // An emptied repository is taken for a mistake: where no other test has written to it, this stays. The cluster that it is for does not exist.
        await platform.PushAsync("catalogue.yaml", LibraryManifests.Catalogue);
        var begun = Stopwatch.GetTimestamp();
        await platform.RemoveAsync("library.yaml");
        var (brokers, all) = (TimeSpan.Zero, TimeSpan.Zero);
        await Eventually.TrueAsync(async () =>
        {
            var pods = (await platform.Kubernetes.CoreV1.ListNamespacedPodAsync(Namespace)).Items;
            var hasBroker = pods.Any(pod => pod.Metadata.Name == Broker);
            if (hasBroker)
                Assert.DoesNotContain(pods, pod => pod.Metadata.Name != Broker && pod.Metadata.DeletionTimestamp is not null);
            else if (brokers == TimeSpan.Zero)
                brokers = Stopwatch.GetElapsedTime(begun);
            all = Stopwatch.GetElapsedTime(begun);
            return pods.Count == 0;
        }, "the nodes of library to end", TimeSpan.FromMinutes(4));
        await Eventually.TrueAsync(
            async () => (await platform.Cluster.Kubectl.GetAsync(default, "get", "kafkacluster,statefulset,pod,service,configmap,serviceaccount,networkpolicy,poddisruptionbudget,secret,persistentvolumeclaim", "--namespace", Namespace, "--selector", "gitopskafka.io/cluster=library", "--output", "name")).Trim() == "persistentvolumeclaim/data-0-library-controllers-0",
            "nothing of library to be left but the claim that is retained", TimeSpan.FromMinutes(4));
        output.WriteLine(string.Create(CultureInfo.InvariantCulture, $"deleted by commit: the broker had ended after {brokers.TotalSeconds:0.0} s, the controller after {all.TotalSeconds:0.0} s, all was gone after {Stopwatch.GetElapsedTime(begun).TotalSeconds:0.0} s"));
        await platform.RemoveAsync("catalogue.yaml");
    }

    private async Task<IEnumerable<string>> ClaimsAsync() =>
        from claim in (await platform.Kubernetes.CoreV1.ListNamespacedPersistentVolumeClaimAsync(Namespace)).Items
        orderby claim.Metadata.Name
        select $"{claim.Metadata.Name}: {claim.Status.Capacity["storage"]} of {claim.Spec.Resources.Requests["storage"]}";

    private async Task<IReadOnlyList<string>> SetsAsync() =>
        [.. (await platform.Kubernetes.AppsV1.ListNamespacedStatefulSetAsync(Namespace)).Items.Select(set => set.Metadata.Uid)];
}
