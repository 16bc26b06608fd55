using System.Diagnostics;
using Confluent.Kafka;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Tests.EndToEnd.Fixtures.Load;
using GitOpsKafka.Tests.Support.Scenarios;
using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd;

/// <summary>Rehearses the migration of the mirroring guide, from an external Kafka 3.9 to pods with Kafka 4.3.</summary>
[Collection(RealPlatformCollection.Name)]
[Trait("Category", "Soak")]
public sealed class MirrorTests(RealPlatform platform, ITestOutputHelper output)
{
    private const string Namespace = "streaming";
    private const string Mirror = "kafkamirror/legacy";
    private const string SourceVersion = "3.9.2";

    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(7);

    /// <summary>The time that the guide allows for the last commit or record to be reported.</summary>
    private static readonly TimeSpan SyncTime = TimeSpan.FromSeconds(30);

    private readonly long _started = Stopwatch.GetTimestamp();

    [SkippableFact]
    public async Task Consumer_group_moves_from_an_external_cluster_under_load_and_loses_no_record()
    {
        var skipReason = platform.SkipReason ?? TestDependencies.Current.KafkaVersionSkipReason(SourceVersion);
        Skip.If(skipReason is not null, skipReason);
        Skip.IfNot(platform.Cluster.IsLocal, $"The pods of {NodeCluster.KubeconfigVariable} cannot reach the source.");
        var previousPods = (await platform.Pods.GetUidsAsync()).Keys;
        var kafka = TestDependencies.Current.Kafka(SourceVersion);
        await using var legacy = await LegacyKafka.StartAsync(kafka, platform.Cluster.Host);
        await platform.Kubernetes.CoreV1.CreateNamespacedSecretAsync(Login(legacy, LegacyKafka.Users[0]), Namespace);
        var files = new Dictionary<string, string?>
        {
            ["payments.yaml"] = MirrorManifests.Target,
            ["legacy.yaml"] = MirrorManifests.Source(legacy.SecureAddress),
            ["mirror.yaml"] = MirrorManifests.Mirror,
        };
        var previousDrift = CountDrift(await ReadAuditLogAsync());
        await platform.PushAsync(files, "Mirror the legacy cluster");
        try
        {
            await MigrateAsync(legacy);
            Assert.Empty(await legacy.ReadDeniedWritesAsync());
            var auditLog = await ReadAuditLogAsync();
            Assert.Contains("legacy.mirror-source", auditLog, StringComparison.Ordinal);
            Assert.Equal(previousDrift, CountDrift(auditLog));
            var published = auditLog + await ReadConnectLogAsync("--tail=-1");
            Assert.DoesNotContain("hunter2", published, StringComparison.Ordinal);

            await platform.RemoveAsync("mirror.yaml");
            await WaitAsync(async () => await platform.FindAsync(Mirror, Namespace) is null, "the mirror is deleted");
            Assert.Null((await platform.Kubernetes.CoreV1.ReadNamespacedSecretAsync("legacy-mirror", Namespace)).Data);
        }
        catch (Exception)
        {
            await PrintDiagnosticsAsync();
            throw;
        }
        finally
        {
            await platform.RemoveAsync([.. files.Keys]);
        }

        await WaitAsync(
            async () => !(await platform.Pods.GetUidsAsync()).Keys.Except(previousPods).Any(),
            "the pods are deleted"
        );
    }

    private async Task MigrateAsync(LegacyKafka legacy)
    {
        var source = new ClientConfig { BootstrapServers = legacy.Broker.BootstrapServers };
        await using var application = new MovingApplication(LegacyKafka.Topic, LegacyKafka.Partitions);
        application.StartProducer(source);
        application.StartConsumer(source, AutoOffsetReset.Earliest);
        await platform.WaitForConditionAsync("kafkacluster/payments", "True", WaitTimeout);
        await platform.WaitForConditionAsync("kafkauser/billing", "True", WaitTimeout);
        await WaitForStatusAsync(status => status.Groups is [{ Synced: true }], "the group is synced");
        await platform.WaitForConditionAsync(Mirror, "True", type: MirrorChecks.OffsetsSynced);
        var target = await ReadTargetConfigAsync();

        await application.StopConsumerAsync();
        await Task.Delay(SyncTime);
        var estimate = (await GetStatusAsync())!.Groups[0].Duplicates;
        var producedBeforeMove = application.Acknowledged;
        // A missing offset must fail the consumer. Starting at the beginning would hide the fault.
        application.StartConsumer(target, AutoOffsetReset.Error);
        await WaitForStatusAsync(
            status => status.Groups is [{ ActiveInTarget: true }] && application.Consumed > producedBeforeMove,
            "the group reads from the target"
        );
        LogStep($"the move caused {application.Duplicates} duplicates, and the status estimated {estimate}");

        await RotateCredentialAsync(legacy);
        await application.StopProducerAsync();
        var mirrored = application.Acknowledged;
        await Task.Delay(SyncTime);
        await platform.WaitForConditionAsync(Mirror, "True", type: MirrorChecks.CaughtUp);
        Assert.Equal(mirrored, (await GetStatusAsync())!.Position);
        application.StartProducer(target);
        await WaitAsync(() => Task.FromResult(application.Acknowledged > mirrored + 1000), "the producer has moved");
        await application.StopProducerAsync();
        await WaitAsync(() => Task.FromResult(application.Missing == 0), "every record is consumed");
        LogStep(
            $"{application.Acknowledged} records, {mirrored} of them mirrored: {application.Missing} lost, "
                + $"{application.Duplicates} duplicates"
        );
    }

    /// <summary>Replaces the source's credential under load, and waits until the connectors use the new one.</summary>
    private async Task RotateCredentialAsync(LegacyKafka legacy)
    {
        var before = (await GetStatusAsync())!.Connection!.Revision;
        var login = Login(legacy, LegacyKafka.Users[1]);
        await platform.Kubernetes.CoreV1.ReplaceNamespacedSecretAsync(login, login.Metadata.Name, Namespace);
        await WaitForStatusAsync(status => status.Connection!.Revision != before, "the Secret is updated");
        var revision = (await GetStatusAsync())!.Connection!.Revision;
        await WaitAsync(
            async () =>
            {
                // Each request starts kubectl, which takes a CPU away from the pods.
                await Task.Delay(TimeSpan.FromSeconds(3));
                var url = "http://127.0.0.1:8083/connectors/legacy.mirror-checkpoint/config";

                // Connect can respond with an error while it applies the new configuration.
                var config = await platform.Pods.ExecAsync(
                    "mover-connect-0",
                    null,
                    "sh",
                    "-c",
                    $"wget -qO- {url} || true"
                );
                return config.Contains(revision, StringComparison.Ordinal);
            },
            "the connectors use the rotated credential"
        );
        await platform.WaitForConditionAsync(Mirror, "True", WaitTimeout);
    }

    /// <summary>Returns the text of all events.</summary>
    private async Task<string> ReadAuditLogAsync() =>
        string.Concat(
            (await platform.AuditAsync("export"))
                .Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(line => JsonElement.Parse(line).GetProperty("value").GetBytesFromBase64())
                .Select(Encoding.UTF8.GetString)
        );

    private static int CountDrift(string auditLog) => auditLog.AsSpan().Count("drift.detected");

    private static V1Secret Login(LegacyKafka legacy, string user) =>
        new()
        {
            Metadata = new V1ObjectMeta { Name = LegacyKafka.SecretName },
            StringData = legacy.LoginOf(user),
        };

    /// <summary>Returns the configuration of the application, from the Secret of its KafkaUser.</summary>
    private async Task<ClientConfig> ReadTargetConfigAsync()
    {
        var secret = (await platform.Kubernetes.CoreV1.ReadNamespacedSecretAsync("billing", Namespace)).Data;
        var cluster = ResourceJson.Read<KafkaCluster>(
            (await platform.FindAsync("kafkacluster/payments", Namespace))!.Value
        );
        return new ClientConfig
        {
            BootstrapServers = cluster
                .Status!.Listeners.Single(listener => listener.Name == "outside")
                .BootstrapServers,
            SecurityProtocol = SecurityProtocol.SaslSsl,
            SslCaPem = Encoding.UTF8.GetString(secret["ca.crt"]),
            SaslMechanism = SaslMechanism.ScramSha512,
            SaslUsername = Encoding.UTF8.GetString(secret["username"]),
            SaslPassword = Encoding.UTF8.GetString(secret["password"]),
        };
    }

    private async Task<KafkaMirrorStatus?> GetStatusAsync() =>
        await platform.FindAsync(Mirror, Namespace) is { } live ? ResourceJson.Read<KafkaMirror>(live).Status : null;

    private Task WaitForStatusAsync(Func<KafkaMirrorStatus, bool> condition, string step) =>
        WaitAsync(async () => await GetStatusAsync() is { } status && condition(status), step);

    private async Task WaitAsync(Func<Task<bool>> condition, string step)
    {
        await Eventually.TrueAsync(condition, $"the step: {step}", WaitTimeout);
        LogStep(step);
    }

    private async Task<string> ReadConnectLogAsync(string tail) =>
        (await platform.Cluster.Kubectl.RunAsync(default, "logs", "mover-connect-0", tail, "-n", Namespace)).Output;

    private async Task PrintDiagnosticsAsync()
    {
        string[][] commands =
        [
            ["get", "pods,kafkaclusters,externalkafkaclusters,kafkausers,kafkaconnects", "--output=wide"],
            ["get", "kafkamirrors,externalkafkaclusters", "--output=yaml"],
        ];
        foreach (var command in commands)
        {
            var run = await platform.Cluster.Kubectl.RunAsync(default, [.. command, "--namespace", Namespace]);
            output.WriteLine(run.Output + run.Error);
        }

        output.WriteLine(await ReadConnectLogAsync("--tail=150"));
        output.WriteLine(platform.Reconciler.LogTail());
        output.WriteLine(platform.Worker.LogTail());
    }

    private void LogStep(string step) =>
        output.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"{Stopwatch.GetElapsedTime(_started).TotalSeconds, 6:0.0} s  {step}"
            )
        );
}
