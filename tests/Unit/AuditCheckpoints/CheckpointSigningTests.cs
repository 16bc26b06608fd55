using System.Security.Cryptography;
using GitOpsKafka.Clients.AuditCheckpoints;
using GitOpsKafka.Core.Certificates;

namespace GitOpsKafka.Tests.Unit.AuditCheckpoints;

public sealed class CheckpointSigningTests : CheckpointTestBase
{
    [Fact]
    public async Task Heads_advance_and_the_chain_of_a_deleted_pod_stays()
    {
        Publish("webhook-1", 2);
        Publish("worker-1", 4);
        await SignAsync();
        Publish("worker-1", 3);

        await CreateSigner().SignAsync(CancellationToken.None);

        Assert.Equal("webhook-1#2 worker-1#7", await ReadHeadsAsync());
        Assert.Equal(9, Topic.RecordsRead);
    }

    [Fact]
    public async Task Idle_log_causes_one_write_per_hour()
    {
        Publish("worker-1", 4);
        await SignAsync();
        var first = await ReadCheckpointAsync();
        var version = (await GetAsync(ConfigMapKey)).ResourceVersion;
        var secretVersion = (await GetAsync(SecretKey)).ResourceVersion;

        Harness.Time.Advance(TimeSpan.FromMinutes(59));
        await SignAsync();
        Assert.Equal(version, (await GetAsync(ConfigMapKey)).ResourceVersion);
        Harness.Time.Advance(TimeSpan.FromMinutes(1));
        await SignAsync();

        var refreshed = await ReadCheckpointAsync();
        Assert.Equal((first.Since, Harness.Time.GetUtcNow()), (refreshed.Since, refreshed.SignedAt));
        Assert.Equal(secretVersion, (await GetAsync(SecretKey)).ResourceVersion);
    }

    [Fact]
    public async Task Head_waits_for_an_event_that_is_in_flight()
    {
        Publish("worker-1", 1);
        var late = Seal("worker-1");
        Publish("worker-1", 2);
        await SignAsync();
        Assert.Equal("worker-1#1", await ReadHeadsAsync());

        Send(late);
        await SignAsync();

        Assert.Equal("worker-1#4", await ReadHeadsAsync());
    }

    [Fact]
    public async Task Permanent_gap_keeps_the_head_before_it_and_later_events_are_signed()
    {
        Publish("worker-1", 1);
        Seal("worker-1");
        Publish("worker-1", 2);
        await SignAsync(times: 2);
        Publish("worker-1", 1);

        await SignAsync();

        Assert.Equal("worker-1#1 worker-1#5", await ReadHeadsAsync());
    }

    [Fact]
    public async Task Duplicate_events_do_not_break_the_chain()
    {
        var links = Enumerable.Range(0, 7).Select(_ => Seal("worker-1")).ToList();
        foreach (var index in new[] { 0, 1, 2, 1, 2, 3, 4, 4, 5, 6 })
            Send(links[index]);

        await SignAsync(times: 3);

        Assert.Equal("worker-1#7", await ReadHeadsAsync());
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task Many_runs_of_duplicates_need_only_one_read(int seed)
    {
        var random = new Random(seed);
        var links = new List<SealedEvent>();
        for (var i = 0; i < 300; i++)
        {
            links.Add(Seal("worker-1"));
            Send(links[^1]);
            if (random.Next(10) == 0)
                links.TakeLast(random.Next(1, 12)).ToList().ForEach(Send);
        }

        await SignAsync();
        Assert.Equal("worker-1#300", await ReadHeadsAsync());
        await SignAsync();

        Assert.Equal(Harness.AuditLog.Count, Topic.RecordsRead);
    }

    [Theory]
    [InlineData(0, "worker-1#5")]
    [InlineData(3, "worker-1#5")]
    [InlineData(5, "worker-1#5")]
    [InlineData(8, "worker-1#5 worker-1#8")]
    public async Task Rewritten_log_never_replaces_a_head(int forgedEvents, string expected)
    {
        Publish("worker-1", 5);
        await SignAsync();
        var genuine = (await ReadCheckpointAsync()).Heads[0];

        Rewrite("worker-1", forgedEvents);
        await SignAsync(times: 3);

        Assert.Equal(expected, await ReadHeadsAsync());
        Assert.Equal(genuine, (await ReadCheckpointAsync()).Heads[0]);
    }

    [Fact]
    public async Task Slow_worker_cannot_move_a_head_backward()
    {
        Publish("worker-1", 1);
        await SignAsync();
        Publish("worker-1", 1);
        Topic.BeforeRead = () =>
        {
            Publish("worker-1", 1);
            return CreateSigner().SignAsync(CancellationToken.None);
        };

        var failure = await Assert.ThrowsAsync<KubernetesApiException>(() => SignAsync());

        Assert.True(failure.IsConflict);
        Assert.Equal("worker-1#3", await ReadHeadsAsync());
    }

    [Fact]
    public async Task Checkpoint_with_an_unknown_key_is_not_signed_again()
    {
        Publish("worker-1", 2);
        await SignAsync();
        using var other = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var forged = SignedCheckpoint.Sign(await ReadCheckpointAsync() with { Heads = [] }, other);
        await StoreAsync(forged);

        var failure = await Assert.ThrowsAsync<AuditCheckpointException>(() => SignAsync());

        Assert.Contains("signed with the untrusted key sha256:", failure.Message, StringComparison.Ordinal);
        Assert.Equal(forged, await ReadSignedAsync());
    }

    [Fact]
    public async Task Key_of_the_user_is_used()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP384);
        await SetSecretEntryAsync(AuditSigningKey.PrivateKeyEntry, key.ExportECPrivateKeyPem());
        Publish("worker-1", 1);

        await SignAsync();

        Assert.Equal(key.ExportSubjectPublicKeyInfoPem() + "\n", (await ReadSignedAsync()).PublicKey);
    }

    [Fact]
    public async Task Immutable_Secret_signs_and_is_never_written()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        await ReplaceWithImmutableSecretAsync((AuditSigningKey.PrivateKeyEntry, key.ExportPkcs8PrivateKeyPem()));
        var version = (await GetAsync(SecretKey)).ResourceVersion;
        Publish("worker-1", 1);
        await SignAsync();
        Publish("worker-1", 1);

        await SignAsync();

        Assert.Equal("worker-1#2", await ReadHeadsAsync());
        Assert.Equal(version, (await GetAsync(SecretKey)).ResourceVersion);
    }

    [Fact]
    public async Task Immutable_Secret_that_lists_the_previous_key_rotates_it()
    {
        Publish("worker-1", 2);
        await SignAsync();
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var publicKey = key.ExportSubjectPublicKeyInfoPem() + "\n";
        await ReplaceWithImmutableSecretAsync(
            (AuditSigningKey.PrivateKeyEntry, key.ExportPkcs8PrivateKeyPem()),
            (AuditSigningKey.PublicKeysEntry, (await ReadSignedAsync()).PublicKey + publicKey)
        );
        var version = (await GetAsync(SecretKey)).ResourceVersion;

        await SignAsync(times: 2);

        Assert.Equal((publicKey, "worker-1#2"), ((await ReadSignedAsync()).PublicKey, await ReadHeadsAsync()));
        Assert.Equal(version, (await GetAsync(SecretKey)).ResourceVersion);
    }

    [Fact]
    public async Task Immutable_Secret_without_a_key_is_reported()
    {
        await ReplaceWithImmutableSecretAsync(("key.pem", "under the wrong name"));
        Publish("worker-1", 1);

        var failure = await Assert.ThrowsAsync<AuditCheckpointException>(() => SignAsync());

        Assert.Contains("is immutable and has no private-key.pem", failure.Message, StringComparison.Ordinal);
        Assert.Null(await Kubernetes.GetAsync(ConfigMapKey, CancellationToken.None));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Rotation_keeps_the_heads_and_revokes_the_previous_key(bool isGenerated)
    {
        Publish("worker-1", 2);
        await SignAsync();
        var before = await ReadSignedAsync();
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);

        await SetSecretEntryAsync(AuditSigningKey.PrivateKeyEntry, isGenerated ? "" : key.ExportPkcs8PrivateKeyPem());
        await SignAsync(times: 2);

        var after = await ReadSignedAsync();
        Assert.NotEqual(before.PublicKey, after.PublicKey);
        Assert.Equal("worker-1#2", await ReadHeadsAsync());
        Assert.Equal(after.PublicKey, SecretText.Read(await GetAsync(SecretKey), AuditSigningKey.PublicKeysEntry));
        await StoreAsync(before);
        await Assert.ThrowsAsync<AuditCheckpointException>(() => SignAsync());
    }

    [Theory]
    [InlineData("text")]
    [InlineData("public")]
    [InlineData("rsa")]
    public async Task Unusable_key_is_reported_without_its_content(string kind)
    {
        using var ecdsa = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var rsa = RSA.Create(2048);
        var pem = kind switch
        {
            "public" => ecdsa.ExportSubjectPublicKeyInfoPem(),
            "rsa" => rsa.ExportPkcs8PrivateKeyPem(),
            _ => "hunter2",
        };
        await SetSecretEntryAsync(AuditSigningKey.PrivateKeyEntry, pem);

        var failure = await Assert.ThrowsAsync<AuditCheckpointException>(() => SignAsync());

        Assert.Contains("is not an unencrypted ECDSA private key", failure.Message, StringComparison.Ordinal);
        Assert.DoesNotContain(pem, failure.ToString(), StringComparison.Ordinal);
        Assert.Equal(pem, SecretText.Read(await GetAsync(SecretKey), AuditSigningKey.PrivateKeyEntry));
    }

    [Fact]
    public async Task Full_checkpoint_keeps_its_heads_and_fits_in_a_ConfigMap()
    {
        Publish("worker-1", 1);
        await SignAsync();
        for (var i = 0; i < ChainFollower.MaxHeads + 10; i++)
            Publish($"{i}".PadLeft(64, 'a'), 1);
        Publish(new string('b', 65), 1);
        Publish("worker-1", 1);

        await SignAsync();

        var heads = (await ReadCheckpointAsync()).Heads;
        Assert.Equal(ChainFollower.MaxHeads, heads.Length);
        Assert.Equal(("worker-1", 2L), (heads[^1].Producer, heads[^1].Sequence));
        Assert.InRange((await ReadSignedAsync()).Content!.Length, 0, 950_000);
    }
}
