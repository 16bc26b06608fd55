using System.Runtime.CompilerServices;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.AuditCheckpoints;
using GitOpsKafka.Tests.Support.Events;
using GitOpsKafka.Tests.Unit.Cli;
using GitOpsKafka.Tests.Unit.Core.Events;
using Microsoft.Extensions.Logging.Abstractions;

namespace GitOpsKafka.Tests.Unit.AuditCheckpoints;

/// <summary>Provides a signer with a simulated API server and an event topic of three partitions in memory.</summary>
public abstract class CheckpointTestBase : IDisposable
{
    private protected const string Namespace = "default";

    private readonly Dictionary<string, ChainHead> _heads = [];

    protected CheckpointTestBase()
    {
        Kubernetes = new SimulatedKubernetes(Harness.Time, new Random(1));
        Topic = new MemoryTopic(Harness.AuditLog);
        Signer = CreateSigner();
    }

    private protected static ObjectKey ConfigMapKey { get; } = SignedCheckpoint.KeyIn(Namespace);

    private protected static ObjectKey SecretKey { get; } = AuditSigningKey.KeyIn(Namespace);

    private protected CliHarness Harness { get; } = new();

    private protected SimulatedKubernetes Kubernetes { get; }

    private protected MemoryTopic Topic { get; }

    private protected AuditCheckpointOptions Settings { get; } = new();

    private protected AuditCheckpointSigner Signer { get; }

    public void Dispose()
    {
        Harness.Dispose();
        GC.SuppressFinalize(this);
    }

    private protected AuditCheckpointSigner CreateSigner() =>
        new(Namespace, Settings, Kubernetes, Topic, Harness.Time, NullLogger<AuditCheckpointSigner>.Instance);

    private protected async Task SignAsync(int times = 1)
    {
        for (var i = 0; i < times; i++)
            await Signer.SignAsync(CancellationToken.None);
    }

    /// <summary>Seals the next event of a producer without sending it.</summary>
    private protected SealedEvent Seal(string producer, string change = "c1")
    {
        var head = _heads.GetValueOrDefault(producer) ?? ChainHead.Start(producer);
        var data = new PlatformEvent.ChangeUnchanged(change, SampleEvents.Topic($"orders-{head.Sequence % 3}"));
        var link = EventChain.Seal(data, Harness.Time.GetUtcNow(), "/test", head, null);
        _heads[producer] = link.Head;
        return link;
    }

    private protected void Send(SealedEvent link)
    {
        var partition = (int)((link.Head.Sequence - 1) % 3);
        Harness.AuditLog.Add(SampleAuditLog.Record(link, partition, Topic.EndOf(partition)));
    }

    private protected void Publish(string producer, int count, string change = "c1")
    {
        for (var i = 0; i < count; i++)
            Send(Seal(producer, change));
    }

    /// <summary>Replaces the whole log with other events of the same producer, whose hashes are valid.</summary>
    private protected void Rewrite(string producer, int count)
    {
        Harness.AuditLog.Clear();
        _heads.Clear();
        Publish(producer, count, "forged");
    }

    private protected async Task<KubeObject> GetAsync(ObjectKey key) =>
        Assert.IsType<KubeObject>(await Kubernetes.GetAsync(key, CancellationToken.None));

    private protected async Task<SignedCheckpoint> ReadSignedAsync() =>
        SignedCheckpoint.Read(await GetAsync(ConfigMapKey));

    private protected async Task<AuditCheckpoint> ReadCheckpointAsync() =>
        (await ReadSignedAsync()).Verify(trustedKeys: null).Checkpoint;

    /// <summary>Returns the stored heads, such as <c>worker-1#3 worker-2#1</c>.</summary>
    private protected async Task<string> ReadHeadsAsync() =>
        string.Join(' ', (await ReadCheckpointAsync()).Heads.Select(head => $"{head.Producer}#{head.Sequence}"));

    private protected Task StoreAsync(SignedCheckpoint signed) => ApplyAsync(ConfigMapKey, signed.ToData());

    private protected Task SetSecretEntryAsync(string entry, string text) =>
        ApplyAsync(SecretKey, new JsonObject { [entry] = Convert.ToBase64String(Encoding.UTF8.GetBytes(text)) });

    private protected async Task ReplaceWithImmutableSecretAsync(params (string Entry, string Text)[] entries)
    {
        if (await Kubernetes.GetAsync(SecretKey, CancellationToken.None) is not null)
            await Kubernetes.DeleteAsync(SecretKey, null, CancellationToken.None);
        var data = new JsonObject();
        foreach (var (entry, text) in entries)
            data[entry] = Convert.ToBase64String(Encoding.UTF8.GetBytes(text));
        await ApplyAsync(SecretKey, data, isImmutable: true);
    }

    private async Task ApplyAsync(ObjectKey key, JsonObject data, bool isImmutable = false)
    {
        var json = new JsonObject
        {
            ["apiVersion"] = "v1",
            ["kind"] = key.Type.Kind,
            ["metadata"] = new JsonObject { ["name"] = key.Name, ["namespace"] = key.Namespace },
            ["data"] = data,
        };
        if (isImmutable)
            json["immutable"] = true;
        await Kubernetes.ApplyAsync(KubeObject.Of(key.Type, json), new ApplyOptions("kubectl"), CancellationToken.None);
    }

    private protected sealed class MemoryTopic(List<AuditLogRecord> records) : IEventTopicTail
    {
        private readonly Dictionary<int, long> _logStarts = [];

        public int RecordsRead { get; private set; }

        /// <summary>Runs once, before the next read.</summary>
        public Func<Task>? BeforeRead { get; set; }

        public long EndOf(int partition) =>
            records.FindLast(record => record.Partition == partition)?.Offset + 1
            ?? _logStarts.GetValueOrDefault(partition);

        /// <summary>Deletes the oldest records, as the retention does.</summary>
        public void Expire(int count)
        {
            foreach (var record in records.Take(count))
                _logStarts[record.Partition] = record.Offset + 1;
            records.RemoveRange(0, count);
        }

        public Task<ImmutableDictionary<int, long>> GetEndOffsetsAsync(CancellationToken cancellationToken) =>
            Task.FromResult(Enumerable.Range(0, 3).ToImmutableDictionary(partition => partition, EndOf));

        public async IAsyncEnumerable<AuditLogRecord> ReadAsync(
            ImmutableDictionary<int, long> offsets,
            long backlog,
            [EnumeratorCancellation] CancellationToken cancellationToken
        )
        {
            var found = records.FindAll(record => record.Offset >= offsets.GetValueOrDefault(record.Partition));
            if (BeforeRead is { } action)
            {
                BeforeRead = null;
                await action();
            }

            RecordsRead += found.Count;
            foreach (var record in found.OrderBy(record => record.Partition))
                yield return record;
        }
    }
}
