using System.Text.RegularExpressions;
using Confluent.Kafka;
using k8s;

namespace GitOpsKafka.Tests.EndToEnd.Operations;

/// <summary>Tests that a cluster in use gets controllers, internal TLS and ACLs. See decisions 0080 and 0081.</summary>
[Collection(RealPlatformCollection.Name)]
[Trait("Category", "Soak")]
public sealed class SecurityChangeTests(RealPlatform platform, ITestOutputHelper output)
{
    private const string Stranger = """
        ---
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaUser
        metadata: {name: stranger, namespace: express}
        spec: {clusterRef: {name: express}, authentication: {type: mtls} }

        """;

    private static readonly TimeSpan PhaseTimeout = TimeSpan.FromMinutes(10);

    private static readonly string[] Phases =
    [
        "AddingTemporaryPorts",
        "UsingTemporaryPorts",
        "SecuringRegularPorts",
        "UsingRegularPorts",
        "StartingAuthorizer",
        "Permissive",
    ];

    [SkippableFact]
    public Task One_commit_splits_and_secures_combined_nodes_and_a_later_upgrade_finalizes() =>
        RunAsync("3.9.2", async express =>
        {
            var secret = await platform.Kubernetes.CoreV1.ReadNamespacedSecretAsync(
                "stranger",
                ExpressCluster.Namespace
            );
            var stranger = ClientConfigs.OfUser(secret, express.Bootstrap);
            await express.Pods.RunAdminToolAsync(
                "express-brokers-0",
                "kafka-topics.sh",
                "--create",
                "--topic",
                "probe"
            );

            // Other tests have used the namespace before.
            var earlierStops = await ListStopsAsync();
            await PushAsync(express, "3.9.2", isCombined: false, isSecured: true);
            foreach (var phase in Phases)
            {
                await WaitForPhaseAsync(phase);
                output.WriteLine($"{DateTime.UtcNow:T} {phase}");
                await Task.WhenAll(platform.Worker.KillAndRestartAsync(), RestartQuorumLeaderAsync());
            }

            await WaitForAsync(ExpressCluster.Resource, "Blocked");
            await WaitForAsync("kafkauser/courier", "Ready");
            Assert.Equal(ErrorCode.NoError, await ProduceAsync(stranger));

            await KubectlAsync(
                "annotate",
                ExpressCluster.Resource,
                "gitopskafka.io/approve=finalize=authorization until 2099-01-01"
            );
            await WaitForPhaseAsync(null);

            var acls = await express.Pods.RunAdminToolAsync("express-brokers-0", "kafka-acls.sh", "--list");
            Assert.Contains("User:courier", acls);
            Assert.DoesNotContain("User:*", acls);
            Assert.Equal(ErrorCode.TopicAuthorizationFailed, await ProduceAsync(stranger));
            Assert.Equal([1000, 1001, 1002], (await express.GetVotersAsync()).Keys);
            output.WriteLine($"{(await ListStopsAsync()).Except(earlierStops).Count()} pods were stopped");

            await PushAsync(express, "4.3.1", isCombined: false, isSecured: true);
            await express.WaitForMetadataVersionAsync("4.3-IV0");
        });

    [SkippableFact]
    public Task Revert_returns_to_plaintext() => RunAsync("4.3.1", async express =>
        {
            await PushAsync(express, "4.3.1", isCombined: true, isSecured: true);
            await WaitForPhaseAsync("SecuringRegularPorts");
            var pods = await express.Pods.GetUidsAsync();
            await Eventually.TrueAsync(
                async () => (await express.Pods.ListRecreatedAsync(pods)).Any(),
                "a node to restart",
                PhaseTimeout
            );

            await PushAsync(express, "4.3.1", isCombined: true, isSecured: false);
            await WaitForPhaseAsync("Plaintext");
            await WaitForPhaseAsync(null);

            var settings = await express.Pods.ExecAsync(
                "express-brokers-0",
                null,
                "sh",
                "-c",
                "cat /run/kafka/*.properties"
            );
            Assert.Contains("REPLICATION:PLAINTEXT", settings);
            Assert.DoesNotContain("_TLS", settings);
            Assert.Equal(3, (await express.GetVotersAsync()).Count);
        });

    private static Task PushAsync(ExpressCluster express, string version, bool isCombined, bool isSecured)
    {
        express.Edit = manifests => Rewrite(manifests, isCombined, isSecured);
        return express.PushAsync(version);
    }

    private static string Rewrite(string production, bool isCombined, bool isSecured)
    {
        var manifests = Without(production, "brokerPools")
            .Replace("replicas: 2", "replicas: 3")
            .Replace("insync.replicas: 3", "insync.replicas: 2");
        if (isCombined)
            manifests = Without(manifests, "controllers");
        manifests = isSecured
            ? manifests.Replace("{type: simple}", "{permissiveUntilApproved: true}")
            : Without(manifests, "acls")
                .Replace("internalTls: true", "internalTls: false")
                .Replace("{type: simple}", "{type: none}");
        return manifests + Stranger;

        static string Without(string yaml, string fields) =>
            Regex.Replace(yaml, $@"^  ({fields}):.*\n(  [ -].*\n)*", "", RegexOptions.Multiline);
    }

    private static async Task<ErrorCode> ProduceAsync(ClientConfig client)
    {
        using var producer = new ProducerBuilder<Null, string>(
            new ProducerConfig(client) { MessageTimeoutMs = 30_000 }
        ).Build();
        try
        {
            await producer.ProduceAsync("probe", new Message<Null, string> { Value = "hello" });
            return ErrorCode.NoError;
        }
        catch (ProduceException<Null, string> failure)
        {
            return failure.Error.Code;
        }
    }

    /// <summary>Returns the uids of the pods whose containers a kubelet has stopped.</summary>
    private async Task<List<string>> ListStopsAsync()
    {
        var events = await platform.Kubernetes.CoreV1.ListNamespacedEventAsync(ExpressCluster.Namespace);
        return [.. events.Items.Where(found => found.Reason == "Killing").Select(found => found.InvolvedObject.Uid)];
    }

    /// <summary>The status names the leader, whichever port the controllers use.</summary>
    private async Task RestartQuorumLeaderAsync()
    {
        var cluster = await platform.FindAsync(ExpressCluster.Resource, ExpressCluster.Namespace);
        if (Regex.Match($"{cluster}", @"the leader (express-controllers-\d)") is { Success: true } leader)
            await KubectlAsync("delete", "pod", leader.Groups[1].Value, "--ignore-not-found", "--wait=false");
    }

    private Task<string> KubectlAsync(params string[] arguments) =>
        platform.Cluster.Kubectl.GetAsync(CancellationToken.None, [.. arguments, "-n", ExpressCluster.Namespace]);

    private async Task RunAsync(string version, Func<ExpressCluster, Task> change)
    {
        Skip.If(platform.SkipReason is not null, platform.SkipReason);
        await using var express = new ExpressCluster(platform) { IsProduction = true };
        express.Edit = manifests => Rewrite(manifests, isCombined: true, isSecured: false);
        await platform.RunWithDiagnosticsAsync(output, async () =>
        {
            await express.StartAsync(version, nextVersion: "4.3.1");
            await change(express);
            await WaitForAsync(ExpressCluster.Resource, "Ready");
            await express.Load.WaitForProgressAsync();
            var report = await express.Load.StopAsync();
            output.WriteLine($"{report}");
            report.AssertIntactWithoutErrors();
        });
    }

    private Task WaitForAsync(string resource, string condition) =>
        platform.WaitForConditionAsync(resource, "True", PhaseTimeout, ExpressCluster.Namespace, condition);

    /// <param name="phase">Null for the end of the change.</param>
    private Task WaitForPhaseAsync(string? phase) =>
        Eventually.TrueAsync(
            async () =>
                PhaseIn((await platform.FindAsync(ExpressCluster.Resource, ExpressCluster.Namespace))!.Value) == phase,
            $"the security phase {phase ?? "to end"}",
            PhaseTimeout
        );

    private static string? PhaseIn(JsonElement cluster) =>
        cluster.GetProperty("status").TryGetProperty("security", out var security)
            ? security.GetProperty("phase").GetString()
            : null;
}
