using GitOpsKafka.Clients.AuditCheckpoints;
using GitOpsKafka.Queries.Audit;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Unit.AuditCheckpoints;

namespace GitOpsKafka.Tests.Unit.Compatibility;

/// <summary>
/// The current code verifies and continues an audit checkpoint of format 1. It covers the export of a recorded release,
/// and OpenSSL has signed it.
/// </summary>
public sealed class AuditCheckpointFormatTests : CheckpointTestBase
{
    private static readonly string Folder = Path.Combine(
        Checkout.Root,
        "tests/Unit/Compatibility/AuditCheckpoints/format-1"
    );
    private static readonly string ConfigMapFile = Path.Combine(Folder, "checkpoint.json");
    private static readonly string KeyFile = Path.Combine(Folder, "audit.pub");
    private static readonly string Export = new Release("33c02610").Export;

    [Fact]
    public async Task Export_verifies_against_the_checkpoint()
    {
        var report = await AuditCli.RunAsync(
            "verify",
            $"--file={Export}",
            $"--checkpoint={ConfigMapFile}",
            $"--public-key={KeyFile}",
            "--output=json"
        );

        var checkpoint = JsonElement.Parse(report).GetProperty("checkpoint");
        Assert.Equal("valid", checkpoint.GetProperty("status").GetString());
        Assert.Equal(0, checkpoint.GetProperty("unsignedEvents").GetInt32());
    }

    [Fact]
    public async Task Worker_continues_the_checkpoint_with_every_field()
    {
        var json = JsonElement.Parse(await File.ReadAllTextAsync(ConfigMapFile));
        var stored = SignedCheckpoint.Read(KubeObject.Of(ResourceType.ConfigMaps, json));
        var before = stored.Verify(trustedKeys: null).Checkpoint;
        await StoreAsync(stored);
        await SetSecretEntryAsync(AuditSigningKey.PublicKeysEntry, await File.ReadAllTextAsync(KeyFile));
        Harness.AuditLog.AddRange(await new FileAuditLogSource(Export).ReadAsync(null, default).ToListAsync());
        Publish("worker-1", 1);

        await SignAsync();

        var after = await ReadCheckpointAsync();
        Assert.Equal(stored.Content, before.Serialize());
        Assert.Equal(before.Since, after.Since);
        Assert.Equal(before.Heads[0], after.Heads[0]);
        Assert.Equal("worker-1", after.Heads[^1].Producer);
    }
}
