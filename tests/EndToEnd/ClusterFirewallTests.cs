namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>Tests the firewall of the test cluster in a mock network, without nodes.</summary>
public sealed class ClusterFirewallTests
{
    [SkippableFact]
    public async Task Firewall_confines_and_partitions_the_pods_and_leaves_other_traffic_alone()
    {
        var skipReason = await NodeCluster.GetSkipReasonAsync(CancellationToken.None);
        Skip.If(skipReason is not null, skipReason);
        const string Machine = "machine>10.244.1.1 machine>198.51.100.2";
        const string Confined = $"{Machine} pod1.1>10.244.1.2 pod1.1>10.244.2.1 pod1.1>10.245.0.1";
        const string Open =
            "machine>10.244.1.1 machine>10.245.0.9 machine>198.51.100.2 outside>10.244.1.1 pod1.1>10.244.1.2 "
            + "pod1.1>10.244.2.1 pod1.1>10.245.0.1 pod1.1>198.51.100.1 pod1.1>198.51.100.2";

        var script = Path.Combine(Checkout.Root, "tests", "EndToEnd", "mock-network");
        var run = await ToolRun.RunAsync(script, [], CancellationToken.None);

        Assert.Equal(
            $"""
            open: {Open}
            up: {Confined}
            cut-node: {Machine} pod1.1>10.244.1.2 pod1.1>10.245.0.1
            cut-pod: {Machine} pod1.1>10.245.0.1
            healed: {Confined}
            down: {Open}

            """,
            run.EnsureSuccess().Output
        );
    }
}
