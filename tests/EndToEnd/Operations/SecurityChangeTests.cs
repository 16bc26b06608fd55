using System.Text.Json;
using System.Text.RegularExpressions;
using Confluent.Kafka;
using GitOpsKafka.Tests.EndToEnd.Fixtures;
using k8s;
using Xunit.Abstractions;

namespace GitOpsKafka.Tests.EndToEnd.Operations;

/// <summary>Tests that a cluster in use gets internal TLS and ACLs. See decision 0080.</summary>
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

    private static readonly string[] TlsPhases =
    [
        "AddingTemporaryPorts",
        "UsingTemporaryPorts",
        "SecuringRegularPorts",
        "UsingRegularPorts",
    ];

    [SkippableFact]
    public Task Combined_nodes_are_secured_by_one_commit() => SecureAsync("4.3.1", isCombined: true);

    [SkippableFact]
    public Task Dedicated_nodes_are_secured_by_one_commit() => SecureAsync("3.9.2", isCombined: false);

    [SkippableFact]
    public Task Revert_returns_to_plaintext() => RunAsync("4.3.1", isCombined: true, async express =>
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
            : Without(manifests, "internalTls|authorization|acls");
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

    private Task SecureAsync(string version, bool isCombined) => RunAsync(version, isCombined, async express =>
        {
            var voters = await express.GetVotersAsync();
            var secret = await platform.Kubernetes.CoreV1.ReadNamespacedSecretAsync(
                "stranger",
                ExpressCluster.Namespace
            );
            var stranger = ClientConfigs.OfUser(secret, express.Bootstrap);

            await PushAsync(express, version, isCombined, isSecured: true);
            foreach (var phase in TlsPhases.Append("StartingAuthorizer").Append("Permissive"))
            {
                await WaitForPhaseAsync(phase);
                await platform.Worker.KillAndRestartAsync();
            }

            await WaitForAsync(ExpressCluster.Resource, "Blocked");
            await WaitForAsync("kafkauser/courier", "Ready");
            await express.Pods.RunAdminToolAsync(
                "express-brokers-0",
                "kafka-topics.sh",
                "--create",
                "--topic",
                "probe"
            );
            Assert.Equal(ErrorCode.NoError, await ProduceAsync(stranger));

            await platform.Cluster.Kubectl.GetAsync(
                CancellationToken.None,
                [
                    "annotate",
                    ExpressCluster.Resource,
                    "-n",
                    ExpressCluster.Namespace,
                    "gitopskafka.io/finalize=authorization",
                ]
            );
            await WaitForPhaseAsync(null);

            var acls = await express.Pods.RunAdminToolAsync("express-brokers-0", "kafka-acls.sh", "--list");
            Assert.Contains("User:courier", acls);
            Assert.DoesNotContain("User:*", acls);
            Assert.Equal(ErrorCode.TopicAuthorizationFailed, await ProduceAsync(stranger));
            Assert.Equal(voters, await express.GetVotersAsync());
        });

    private async Task RunAsync(string version, bool isCombined, Func<ExpressCluster, Task> change)
    {
        Skip.If(platform.SkipReason is not null, platform.SkipReason);
        await using var express = new ExpressCluster(platform) { IsProduction = true };
        express.Edit = manifests => Rewrite(manifests, isCombined, isSecured: false);
        await platform.RunWithDiagnosticsAsync(output, async () =>
        {
            await express.StartAsync(version);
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
