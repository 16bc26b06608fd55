using System.Diagnostics;
using GitOpsKafka.Core.Connections;
using static GitOpsKafka.Tests.Integration.ExternalClusters.ExternalTeam;

namespace GitOpsKafka.Tests.Integration.ExternalClusters;

/// <summary>
/// Tests that a failed connection names its cause, and that the cluster and a pending topic recover when only that
/// cause is fixed. No process restarts, and the cluster resource never changes.
/// </summary>
[Collection(LivePlatformCollection.Name)]
[Trait("Category", "Soak")]
public sealed class ExternalFailureTests(LivePlatform platform, ITestOutputHelper output) : LiveTests(platform, output)
{
    private const SecuredListener Listener = SecuredListener.ScramSha512;

    [SkippableFact]
    public Task Wrong_secrets_are_reported_and_a_rotated_one_is_used() =>
        RunOnPlatformAsync(async () =>
        {
            await using var kafka = await SecuredKafka.StartAsync();
            await using var team = await CreateAsync(Platform, "credentials");
            var secret = kafka.SecretData(Listener, SecuredKafka.Admin);
            await team.ApplyAsync(team.Cluster(kafka.Spec(Listener, Legacy)));
            await AssertRecoveryAsync(team, "SecretNotFound", () => team.SetSecretAsync(secret));

            using var otherCa = new CertificateAuthority("another CA");
            await team.SetSecretAsync(With(secret, "ca.crt", otherCa.CertificatePem));
            await AssertRecoveryAsync(team, "CertificateUntrusted", () => team.SetSecretAsync(secret));

            await team.SetSecretAsync(With(secret, ConnectionSecrets.PasswordKey, "mistyped-password"));
            await AssertRecoveryAsync(team, "AuthenticationFailed", async () =>
            {
                await kafka.SetScramPasswordAsync(SecuredKafka.Admin, "rotated-password");
                await team.SetSecretAsync(With(secret, ConnectionSecrets.PasswordKey, "rotated-password"));
            });

            var published = Platform.Worker.Log + Platform.Reconciler.Log + string.Concat(team.Events);
            Assert.DoesNotMatch("(mistyped|rotated)-password", published);
        });

    [SkippableFact]
    public Task Stopped_and_replaced_brokers_are_reported_and_nothing_is_written_to_another_cluster() =>
        RunOnPlatformAsync(async () =>
        {
            await using var kafka = await SecuredKafka.StartAsync();
            await using var team = await CreateAsync(Platform, "outages");
            await team.SetSecretAsync(kafka.SecretData(SecuredListener.Plain, SecuredKafka.Admin));
            await team.ApplyAsync(team.Cluster(kafka.Spec(SecuredListener.Plain, Legacy)));
            await team.WaitForReadyAsync(LegacyCluster);
            var broker = kafka.Broker;

            await broker.StopAsync(default);
            await AssertRecoveryAsync(team, "BrokerUnreachable", () => broker.StartAsync(default));

            await broker.StopAsync(default);
            var original = $"{broker.DataFolder}-original";
            Directory.Move(broker.DataFolder, original);
            string[] format = ["format", "--standalone", "-c", broker.SettingsFile, "-t", "b3RoZXItY2x1c3Rlci1pZA"];
            (await broker.Distribution.RunToolAsync("kafka-storage.sh", null, default, format)).EnsureSuccess();
            await broker.StartAsync(default);
            await AssertRecoveryAsync(team, "ClusterIdMismatch", async () =>
            {
                Assert.Equal("", (await new KafkaTools(broker).TopicsAsync("--list")).Trim());
                await broker.StopAsync(default);
                Directory.Delete(broker.DataFolder, recursive: true);
                Directory.Move(original, broker.DataFolder);
                await broker.StartAsync(default);
            });
        });

    private async Task AssertRecoveryAsync(ExternalTeam team, string reason, Func<Task> fix)
    {
        Output.WriteLine($"{reason}: {await team.WaitForAsync(LegacyCluster, "Ready", reason)}");
        var topic = reason.ToLowerInvariant();
        await team.ApplyAsync(team.Topic(topic));
        await team.WaitForAsync($"KafkaTopic/{topic}", "Ready", reason);
        string[] status = [Checkout.GetProgramPath("cli"), "status", $"kafkatopic/{topic}", "-n", team.Namespace];
        var explained = await ToolRun.RunAsync("dotnet", [.. status, "--kubeconfig", Platform.Kubeconfig], default);
        Assert.Contains($"{reason} in ExternalKafkaCluster/{team.Namespace}/{Legacy}", explained.Output);
        Assert.DoesNotContain("Follow the message", explained.Output);

        await fix();
        var watch = Stopwatch.StartNew();
        await team.WaitForReadyAsync(LegacyCluster, $"KafkaTopic/{topic}");
        Output.WriteLine($"  recovered in {watch.Elapsed.TotalSeconds:0} s");
    }

    private static Dictionary<string, string> With(
        IEnumerable<KeyValuePair<string, string>> data,
        string key,
        string value
    ) => new(data, StringComparer.Ordinal) { [key] = value };
}
