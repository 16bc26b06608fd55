using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Clients.AuditCheckpoints;
using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Reading;
using GitOpsKafka.Tests.Integration.Bus;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Integration;

/// <summary>
/// A real worker signs an event topic of its own. The test then replaces that topic, as a Kafka administrator could,
/// and runs <c>audit verify</c> with only a kubeconfig.
/// </summary>
[Collection(LivePlatformCollection.Name)]
public sealed class AuditCheckpointTests(LivePlatform platform)
{
    private const string Namespace = "audited";
    private const string Topic = "audited.changes";
    private const int Partitions = 3;
    private const int Events = 6;

    private static readonly CancellationToken None = CancellationToken.None;

    private BusOptions Bus =>
        new()
        {
            BootstrapServers = platform.Kafka.BootstrapServers,
            Topic = Topic,
            Partitions = Partitions,
        };

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Verify_finds_a_removed_and_a_rewritten_tail_from_the_checkpoint()
    {
        Skip.If(platform.SkipReason is not null, platform.SkipReason);
        await InstallAsync();
        try
        {
            var head = await PublishAndSignAsync();
            await AssertVerifyAsync(ExitCode.Success, "0 events not signed yet");
            var records = await new TestAuditLog(platform.Kafka.BootstrapServers, Topic).ReadRecordsAsync();
            var kept = records.FindAll(record => EventCodec.LinkOf(record.Bytes)!.Sequence <= Events - 2);

            await RecreateTopicAsync(kept);
            await SignAsync();
            await AssertVerifyAsync(ExitCode.Findings, $"missing: {head.Producer} #{Events - 1} to #{Events}");

            await ProduceAsync(ForgeTail(kept, count: 3));
            await RemovePrivateKeyAsync();
            var previousKey = (await FindCheckpointAsync())!.PublicKey;
            await SignAsync();
            Assert.NotEqual(previousKey, (await FindCheckpointAsync())!.PublicKey);
            await AssertVerifyAsync(ExitCode.Findings, $"rewritten: {head.Producer} #{Events}");

            // The hash chains alone do not reveal the rewritten tail.
            await KubectlAsync("delete", "configmap", SignedCheckpoint.ConfigMapName);
            await AssertVerifyAsync(ExitCode.NotAnchored, "no audit checkpoint was checked");
        }
        finally
        {
            await KubectlAsync("delete", "statefulset", "gitopskafka-worker");
        }
    }

    /// <summary>Creates the StatefulSet from which the CLI reads the address of the event topic.</summary>
    private async Task InstallAsync()
    {
        var manifests = $$"""
            apiVersion: v1
            kind: Namespace
            metadata: {name: {{Namespace}} }
            ---
            apiVersion: apps/v1
            kind: StatefulSet
            metadata:
              name: gitopskafka-worker
              namespace: {{Namespace}}
              labels: {app.kubernetes.io/name: gitopskafka, app.kubernetes.io/component: worker}
            spec:
              replicas: 0
              serviceName: gitopskafka-worker
              selector:
                matchLabels: {app: audited}
              template:
                metadata:
                  labels: {app: audited}
                spec:
                  containers:
                    - name: worker
                      image: gitopskafka
                      env:
                        - {name: Bus__BootstrapServers, value: "{{platform.Kafka.BootstrapServers}}"}
                        - {name: Bus__Topic, value: {{Topic}} }
            """;
        (await platform.Kubectl.ApplyAsync(manifests, None)).EnsureSuccess();
    }

    /// <summary>Publishes events from a process that ends, and waits until a worker has signed its head.</summary>
    private async Task<RecordedHead> PublishAndSignAsync()
    {
        await using (var publisher = new TestPublisher(Bus))
        {
            await publisher.ConnectAsync();
            for (var i = 0; i < Events; i++)
                await publisher.PublishAsync($"orders-{i}");
            await publisher.FlushAsync();
        }

        using var folder = new TempFolder("signer");
        await using var worker = new ProductProcess(
            "worker",
            folder.Path,
            $"--kubeconfig={platform.Kubeconfig}",
            $"--bootstrap-servers={platform.Kafka.BootstrapServers}",
            $"--spool-directory={folder.CreateFolder("spool")}",
            $"--Bus:Topic={Topic}",
            "--Pump:GroupId=audited",
            $"--Kubernetes:Namespace={Namespace}",
            $"--EventCluster:Namespace={Namespace}",
            "--AuditCheckpoints:Interval=1s"
        );
        await worker.StartWithoutReadinessAsync(None);
        var signed = await Eventually.GetAsync(FindCheckpointAsync, "the worker to sign a checkpoint");
        await worker.KillAsync();
        var head = Assert.Single(signed.Verify(trustedKeys: null).Checkpoint.Heads);
        Assert.Equal(Events, head.Sequence);
        return head;
    }

    private async Task<SignedCheckpoint?> FindCheckpointAsync() =>
        await platform.Api.GetAsync(SignedCheckpoint.KeyIn(Namespace), None) is { } configMap
            ? SignedCheckpoint.Read(configMap)
            : null;

    /// <summary>Runs the worker's signer twice, after which it treats a broken chain as permanent.</summary>
    private async Task SignAsync()
    {
        var signer = new AuditCheckpointSigner(
            Namespace,
            new AuditCheckpointOptions(),
            platform.Api,
            new EventTopicTail(Bus, connection: null, NullLogger<AuditLogReader>.Instance),
            TimeProvider.System,
            NullLogger<AuditCheckpointSigner>.Instance
        );
        await signer.SignAsync(None);
        await signer.SignAsync(None);
    }

    private Task<string> RemovePrivateKeyAsync()
    {
        var patch = new JsonObject { ["data"] = new JsonObject { [AuditSigningKey.PrivateKeyEntry] = null } };
        return KubectlAsync(
            "patch",
            "secret",
            AuditSigningKey.SecretName,
            "--type=merge",
            "--patch",
            patch.ToJsonString()
        );
    }

    /// <summary>Continues the chain with other events, whose hashes are valid.</summary>
    private static List<AuditLogRecord> ForgeTail(List<AuditLogRecord> kept, int count)
    {
        var last = kept.MaxBy(record => EventCodec.LinkOf(record.Bytes)!.Sequence)!;
        var envelope = Assert.IsType<DecodedEvent.Known>(EventCodec.Decode(last.Bytes)).Envelope;
        var head = EventCodec.LinkOf(last.Bytes)!;
        var forged = new List<AuditLogRecord>();
        for (var i = 0; i < count; i++)
        {
            var data = new PlatformEvent.ChangeUnchanged($"forged-{i}", envelope.Subject);
            var link = EventChain.Seal(data, envelope.Time, envelope.Source, head, traceParent: null);
            head = link.Head;
            forged.Add(last with { Bytes = link.Bytes });
        }

        return forged;
    }

    /// <summary>Kafka cannot delete the end of a partition, so the records are copied to a new topic.</summary>
    private async Task RecreateTopicAsync(List<AuditLogRecord> records)
    {
        var config = new AdminClientConfig { BootstrapServers = platform.Kafka.BootstrapServers };
        using var admin = new AdminClientBuilder(config).Build();
        await admin.DeleteTopicsAsync([Topic]);
        var topic = new TopicSpecification
        {
            Name = Topic,
            NumPartitions = Partitions,
            ReplicationFactor = 1,
        };
        await admin.CreateTopicsAsync([topic]);
        var reader = new AuditLogReader(Bus, NullLogger<AuditLogReader>.Instance);
        await Eventually.TrueAsync(
            async () => await reader.GetEndOffsetsAsync(None) is { Count: Partitions } ends && ends.Values.Sum() == 0,
            "the broker to serve the new topic"
        );
        await ProduceAsync(records);
    }

    private async Task ProduceAsync(List<AuditLogRecord> records)
    {
        var config = new ProducerConfig { BootstrapServers = platform.Kafka.BootstrapServers, LingerMs = 0 };
        using var producer = new ProducerBuilder<string, byte[]>(config).Build();
        foreach (var record in records)
        {
            var message = new Message<string, byte[]> { Key = record.Key, Value = record.Bytes.ToArray() };
            await producer.ProduceAsync(new TopicPartition(Topic, record.Partition), message, None);
        }
    }

    private async Task AssertVerifyAsync(int expectedCode, string expectedText)
    {
        await using var text = new StringWriter();
        var services = LiveServices.Create() with { Console = new CliConsole(text, text) };

        var code = await CommandRunner.InvokeAsync(
            ["audit", "verify", "--kubeconfig", platform.Kubeconfig],
            services,
            None
        );

        Assert.True(
            code == expectedCode && text.ToString().Contains(expectedText, StringComparison.Ordinal),
            $"expected exit code {expectedCode} and '{expectedText}', but got {code}:\n{text}"
        );
    }

    private Task<string> KubectlAsync(params IEnumerable<string> arguments) =>
        platform.Kubectl.GetAsync(None, ["--namespace", Namespace, .. arguments]);
}
