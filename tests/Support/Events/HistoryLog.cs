using System.Security.Cryptography;
using GitOpsKafka.Queries.History;

namespace GitOpsKafka.Tests.Support.Events;

/// <summary>Writes chained events, one second apart, and adds them to an index.</summary>
/// <param name="index">Null to only collect the records.</param>
internal sealed class HistoryLog(AuditIndex? index = null)
{
    public const string Producer = "reconciler-1";

    private readonly Dictionary<int, long> _nextOffsets = [];

    public static ResourceKey Source { get; } = ResourceKey.Parse("GitSource/gitopskafka/platform");

    public static ResourceKey Orders { get; } = ResourceKey.Parse("KafkaTopic/streaming/orders.v1");

    public static ResourceKey Invoices { get; } = ResourceKey.Parse("KafkaTopic/payments/invoices.v1");

    public ImmutableList<AuditLogRecord> Records { get; private set; } = [];

    public ChainHead Head { get; private set; } = ChainHead.Start(Producer);

    /// <summary>The time of the last event.</summary>
    public DateTimeOffset Now { get; set; } = SampleEvents.Noon.AddHours(-3);

    public static string Hash(string text) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..40];

    public static Commit CommitOf(string message, string author = "Ada Lovelace <ada@example.org>") =>
        SampleEvents.Commit with
        {
            Source = Source,
            Sha = Hash(message),
            Message = message,
            Author = author,
            Committer = author,
        };

    public static PlatformEvent.ChangeRequested RequestOf(
        Commit commit,
        ResourceKey resource,
        int partitions = 6,
        ChangeOperation operation = ChangeOperation.Update
    ) =>
        new(
            Hash($"{commit.Sha}/{resource}/{partitions}"),
            "plan-1",
            operation,
            resource,
            CauseData.Of(new Cause.FromCommit(commit)),
            [new FieldDelta("spec.partitions", SampleEvents.Json("3"), SampleEvents.Json($"{partitions}"))],
            [new EffectData("addPartitions", $"add partitions to topic {resource.Name}", RiskClass.Safe)],
            SampleEvents.Json($$$"""{"kind":"{{{resource.Kind}}}","spec":{"partitions":{{{partitions}}}}}""")
        );

    public AuditLogRecord Publish(PlatformEvent data)
    {
        Now = Now.AddSeconds(1);
        var link = EventChain.Seal(data, Now, "/reconciler/platform", Head, null);
        Head = link.Head;
        var key = data.About.ToString();
        return Append(key.Sum(character => character) % 3, key, link.Bytes);
    }

    /// <summary>Writes a record as any client of the topic can.</summary>
    public AuditLogRecord Append(int partition, string key, ReadOnlyMemory<byte> bytes)
    {
        var offset = _nextOffsets.GetValueOrDefault(partition);
        _nextOffsets[partition] = offset + 1;
        var record = new AuditLogRecord(partition, offset, key, bytes, Now);
        Records = Records.Add(record);
        index?.Add(record);
        return record;
    }

    /// <summary>Writes a copy of a record, optionally with a part of its JSON replaced.</summary>
    public AuditLogRecord Copy(AuditLogRecord record, string oldText = "{", string newText = "{")
    {
        var json = Encoding.UTF8.GetString(record.Bytes.Span);
        Assert.Contains(oldText, json, StringComparison.Ordinal);
        var bytes = Encoding.UTF8.GetBytes(json.Replace(oldText, newText, StringComparison.Ordinal));
        return Append(record.Partition, record.Key, bytes);
    }

    public Commit Observe(string message, string author = "Ada Lovelace <ada@example.org>")
    {
        var commit = CommitOf(message, author);
        Publish(new PlatformEvent.RevisionObserved(commit, 12, []));
        return commit;
    }

    /// <returns>The id of the change.</returns>
    public string Start(PlatformEvent.ChangeRequested request)
    {
        Publish(request);
        Publish(new PlatformEvent.ChangeStarted(request.ChangeId, request.Resource, "worker-0", 1));
        return request.ChangeId;
    }

    /// <returns>The id of the change.</returns>
    public string Apply(PlatformEvent.ChangeRequested request, ClientImpactData? clients = null)
    {
        var id = Start(request);
        Publish(new PlatformEvent.ChangeApplied(id, request.Resource, ["done"], 40, false) { Clients = clients });
        return id;
    }

    /// <returns>The id of the change.</returns>
    public string Fail(PlatformEvent.ChangeRequested request, string message = "Kafka rejected the configuration.")
    {
        var id = Start(request);
        Publish(new PlatformEvent.ChangeFailed(id, request.Resource, "RefusedByKafka", message, false, 1));
        return id;
    }

    /// <summary>Reports and reverts a manual edit while the given commit is active.</summary>
    /// <returns>The id of the change.</returns>
    public string Drift(Commit active, ResourceKey resource, int partitions = 6)
    {
        var request = RequestOf(active, resource, partitions, ChangeOperation.Restore) with
        {
            ChangeId = Hash($"drift/{Head.Sequence}"),
            Cause = CauseData.Of(new Cause.FromDrift(active, ["kubectl-edit"])),
        };
        Publish(new PlatformEvent.DriftDetected(request.ChangeId, resource, active, ["kubectl-edit"], request.Deltas));
        return Apply(request);
    }
}
