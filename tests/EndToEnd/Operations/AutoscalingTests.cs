using System.Text.RegularExpressions;
using GitOpsKafka.Core.Balancing;

namespace GitOpsKafka.Tests.EndToEnd.Operations;

/// <summary>
/// Lets the HorizontalPodAutoscaler of <c>manifests/autoscaling</c> scale a cluster that is in use. The test sets the
/// metrics, and shortens the stabilization windows.
/// </summary>
[Collection(RealPlatformCollection.Name)]
[Trait("Category", "Soak")]
public sealed class AutoscalingTests(RealPlatform platform, ITestOutputHelper output)
{
    private const string Topic = "letters";

    private const int Partitions = 60;

    /// <summary>The 36 MB make the records of the clients negligible, whose size changes during the test.</summary>
    private const int RecordCount = 60 * Partitions;

    private const string Traffic = "kafka_bytes_in_per_second";

    /// <summary>The example has one broker for each 20 MB/s, so this traffic needs five.</summary>
    private const string High = "85M";

    private const string Low = "30M";

    private const string Letters = """
        ---
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata: {name: letters, namespace: express}
        spec: {clusterRef: {name: express}, partitions: 60, replicationFactor: 3}

        """;

    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(5);

    private static readonly CancellationToken None = CancellationToken.None;

    [SkippableFact]
    public async Task Autoscaler_grows_and_shrinks_the_cluster_and_flapping_copies_nothing()
    {
        Skip.If(platform.SkipReason is not null, platform.SkipReason);
        Skip.IfNot(platform.Cluster.IsLocal, "the API server must reach the metrics API on this machine");
        await using var express = new ExpressCluster(platform);
        express.Edit = manifests => Regex.Replace(manifests, @"(?<=  brokers:\n)    replicas: 3\n", "") + Letters;
        await using var metrics = await ExternalMetricsApi.StartAsync(platform.Cluster.Kubectl);
        try
        {
            await platform.RunWithDiagnosticsAsync(output, () => RunAsync(express, metrics));
        }
        finally
        {
            var kubectl = platform.Cluster.Kubectl;
            output.WriteLine((await kubectl.RunAsync(None, "describe", "hpa", "--namespace=express")).Output);
            await kubectl.RunAsync(None, "delete", "hpa", "--all", "--namespace=express");
        }
    }

    private async Task RunAsync(ExpressCluster express, ExternalMetricsApi metrics)
    {
        await express.StartAsync("4.3.1");
        await platform.WaitForConditionAsync($"kafkatopic/{Topic}", "True", WaitTimeout, ExpressCluster.Namespace);
        await BulkRecords.WriteAsync(express.Client, Topic, Partitions, RecordCount);
        var pods = await express.Pods.GetUidsAsync();
        var auditLog = new ClusterAuditLog(platform, ExpressCluster.Key, DateTimeOffset.UtcNow);
        metrics.Set("kafka_disks_used", "300m");
        metrics.Set(Traffic, Low);
        (await platform.Cluster.Kubectl.ApplyAsync(ReadAutoscaler(), None)).EnsureSuccess();
        await metrics.WaitForReadAsync(Traffic);

        metrics.Set(Traffic, High);
        await WaitForDesiredBrokersAsync(5);
        var growth = WaitForBrokersAsync(express, 5);
        while (!growth.IsCompleted)
            await FlapAsync(metrics);
        await growth;
        await FlapAsync(metrics);

        var share = await ReadShareOfNewBrokersAsync(express);
        metrics.Set(Traffic, Low);
        await WaitForDesiredBrokersAsync(3);
        await WaitForBrokersAsync(express, 3);

        var changes = await auditLog.WaitForOutcomesAsync();
        var copied = CopiedBytes(await auditLog.GetProgressAsync(changes));
        // The least that is possible copies the share of the new brokers onto them, and then back.
        var ratio = copied / (2 * share);
        output.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"Copied {ByteSize.Format(copied)}, {ratio:0.000} times the minimum"
            )
        );
        Assert.InRange(ratio, 0.8, 1.2);
        Assert.All(changes, change =>
            Assert.Equal("kubectl", change.GetProperty("cause").GetProperty("kind").GetString())
        );
        Assert.Empty(await express.Pods.ListRecreatedAsync(pods));
        var report = await express.Load.StopAsync();
        output.WriteLine($"{report}");
        report.AssertIntactWithoutErrors();
        await BulkRecords.AssertAllPresentAsync(express.Client, Topic, Partitions, RecordCount);
    }

    /// <summary>Returns the example for this cluster. Its window for a scale-in spans three readings.</summary>
    private static string ReadAutoscaler() =>
        File.ReadAllText(Path.Combine(Checkout.Root, "manifests", "autoscaling", "hpa-brokers.yaml"))
            .Replace("orders", "express")
            .Replace("streaming", ExpressCluster.Namespace)
            .Replace("WindowSeconds: 300}", "WindowSeconds: 0}")
            .Replace("WindowSeconds: 3600}", "WindowSeconds: 50}");

    /// <summary>Lowers the traffic for one reading of the autoscaler, and raises it for the next.</summary>
    private static async Task FlapAsync(ExternalMetricsApi metrics)
    {
        metrics.Set(Traffic, Low);
        await metrics.WaitForReadAsync(Traffic);
        metrics.Set(Traffic, High);
        await metrics.WaitForReadAsync(Traffic);
    }

    /// <summary>Returns the fair share of the two new brokers in bytes, and checks that they have it.</summary>
    private async Task<double> ReadShareOfNewBrokersAsync(ExpressCluster express)
    {
        using var admin = express.CreateAdmin();
        var shares = await BrokerShares.ReadAsync(admin);
        output.WriteLine($"{shares}");
        Assert.Equal(Enumerable.Range(0, 5), shares.Loads.Select(load => load.Broker.Id));
        Assert.InRange(shares.CopiedBytesRatio(3, 4), 0.8, 1.2);
        return shares.Loads.Sum(load => (double)load.Bytes) * 2 / 5;
    }

    /// <summary>Returns the size of all replicas that the audited moves have added.</summary>
    private static long CopiedBytes(IEnumerable<JsonElement> progress) =>
        progress
            .SelectMany(entry => entry.TryGetProperty("moves", out var moves) ? moves.EnumerateArray().ToArray() : [])
            .Sum(move => move.GetProperty("bytes").GetInt64());

    private Task WaitForDesiredBrokersAsync(int brokers) =>
        Eventually.TrueAsync(
            async () =>
                (await platform.FindAsync(ExpressCluster.Resource, ExpressCluster.Namespace))!
                    .Value.GetProperty("spec")
                    .GetProperty("brokers")
                    .GetProperty("replicas")
                    .GetInt32() == brokers,
            $"the autoscaler to request {brokers} brokers",
            WaitTimeout
        );

    private async Task WaitForBrokersAsync(ExpressCluster express, int brokers)
    {
        await express.WaitForVersionAsync("4.3.1", podCount: 3 + brokers);
        await platform.WaitForConditionAsync(ExpressCluster.Resource, "True", WaitTimeout, ExpressCluster.Namespace);
    }
}
