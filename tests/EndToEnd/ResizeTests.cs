using System.Diagnostics;
using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>Changes the CPU of running nodes under load, and then deletes their namespace.</summary>
[Collection(RealPlatformCollection.Name)]
[Trait("Category", "Soak")]
public sealed class ResizeTests(RealPlatform platform, ITestOutputHelper output)
{
    private const string Version = "4.3.1";
    private const string Namespace = ExpressCluster.Namespace;

    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(4);

    [SkippableFact]
    public async Task CPU_changes_in_place_unless_it_does_not_fit_and_the_namespace_ends_within_two_minutes()
    {
        Skip.If(platform.SkipReason is not null, platform.SkipReason);
        await using var express = new ExpressCluster(platform);
        await express.StartAsync(Version, controllers: 1);
        var before = await express.Pods.GetUidsAsync();

        var started = Stopwatch.GetTimestamp();
        await PushAsync(express, brokerCpu: "125m");
        await WaitForCpuAsync(express, "125m");
        output.WriteLine($"resized after {Stopwatch.GetElapsedTime(started)}");
        Assert.Equal(before, await express.Pods.GetUidsAsync());
        foreach (var pod in before.Keys)
            Assert.Equal(0, await express.Pods.GetRestartCountAsync(pod));

        // No machine has this CPU, so the first broker restarts and stays down until the revert.
        await PushAsync(express, brokerCpu: "900");
        var stopping = await Eventually.GetAsync(
            async () => (await ListPodsAsync()).FirstOrDefault(pod => pod.Metadata.DeletionGracePeriodSeconds > 0),
            "a broker to restart",
            TimeSpan.FromMinutes(1)
        );
        Assert.Equal(600, stopping.Metadata.DeletionGracePeriodSeconds);
        Assert.Contains(stopping.Status.Conditions, condition => condition.Reason == "Infeasible");
        await Eventually.TrueAsync(
            async () => (await ListPodsAsync()).Any(pod => pod.Status.Phase == "Pending"),
            "the broker to find no machine",
            WaitTimeout
        );
        await PushAsync(express, brokerCpu: "125m");
        await WaitForCpuAsync(express, "125m");
        Assert.Equal([stopping.Name()], await express.Pods.ListRecreatedAsync(before));
        await express.Load.WaitForProgressAsync();
        var report = await express.Load.StopAsync();
        output.WriteLine($"{report}");
        report.AssertRecordsIntact();

        started = Stopwatch.GetTimestamp();
        await platform.Cluster.Kubectl.GetAsync(default, "delete", "namespace", Namespace, "--wait=false");
        await Eventually.TrueAsync(
            async () => (await platform.Kubernetes.CoreV1.ListNamespaceAsync()).Items.All(ns => ns.Name() != Namespace),
            "the namespace to be deleted",
            TimeSpan.FromMinutes(2)
        );
        output.WriteLine($"namespace deleted after {Stopwatch.GetElapsedTime(started)}");
    }

    private static Task PushAsync(ExpressCluster express, string brokerCpu)
    {
        express.Edit = manifests =>
        {
            var parts = manifests.Split("cpu: 50m");
            return $"{parts[0]}cpu: 125m{parts[1]}cpu: {brokerCpu}{parts[2]}";
        };
        return express.PushAsync(Version, controllers: 1);
    }

    private async Task WaitForCpuAsync(ExpressCluster express, string cpu)
    {
        await Eventually.TrueAsync(
            async () => (await express.Pods.GetCpuRequestsAsync()).Count(actual => actual == cpu) == 4,
            $"the containers to have {cpu}",
            WaitTimeout
        );
        await platform.WaitForConditionAsync(ExpressCluster.Resource, "True", WaitTimeout, Namespace);
    }

    private async Task<IList<V1Pod>> ListPodsAsync() =>
        (await platform.Kubernetes.CoreV1.ListNamespacedPodAsync(Namespace)).Items;
}
