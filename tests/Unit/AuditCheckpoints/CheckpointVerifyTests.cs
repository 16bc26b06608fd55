using System.Net;
using System.Security.Cryptography;
using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Clients.AuditCheckpoints;
using GitOpsKafka.Tests.Unit.Cli;
using k8s.Exceptions;

namespace GitOpsKafka.Tests.Unit.AuditCheckpoints;

/// <summary>Runs <c>audit verify</c> with the checkpoints that the signer has written.</summary>
public sealed class CheckpointVerifyTests : CheckpointTestBase
{
    private bool _isForbidden;
    private bool _hasKubeconfig = true;

    [Fact]
    public async Task Intact_log_reports_the_checkpoint_and_the_unsigned_events()
    {
        Publish("worker-1", 4);
        await SignAsync();
        Publish("worker-1", 2);

        var result = await VerifyAsync("-o", "json");

        Assert.Equal(0, result.Code);
        var checkpoint = JsonNode.Parse(result.Output)!["checkpoint"]!;
        Assert.Equal("valid", (string?)checkpoint["status"]);
        Assert.Equal(2, (int)checkpoint["unsignedEvents"]!);
        AssertContains("signed at 2026-03-01 15:00:00Z", result.Error);
        AssertContains("(not pinned)", result.Error);
        Harness.Write("heads.json", result.Output);
        Assert.Equal(0, (await VerifyAsync("--heads", "heads.json")).Code);
    }

    [Fact]
    public async Task Checkpoint_anchors_the_log_only_after_it_has_signed_an_event()
    {
        await SignAsync();
        Publish("worker-1", 2);
        Assert.Equal((3, false), ((await VerifyAsync()).Code, Signer.HasAnchor));

        await SignAsync();
        var result = await VerifyAsync();

        Assert.Equal((0, true), (result.Code, Signer.HasAnchor));
        AssertContains("no event up to the signed checkpoint was altered", result.Error);
    }

    [Theory]
    [InlineData(1, "missing: worker-1 #4, after worker-1 #3")]
    [InlineData(4, "missing: worker-1 #1 to #4")]
    public async Task Removed_tail_is_a_finding(int removed, string expected)
    {
        Publish("worker-1", 4);
        await SignAsync();
        Harness.AuditLog.RemoveRange(4 - removed, removed);
        await SignAsync(times: 2);

        AssertFinding(expected, await VerifyAsync());
    }

    [Fact]
    public async Task Given_bootstrap_servers_need_no_kubeconfig()
    {
        Publish("worker-1", 4);
        _hasKubeconfig = false;

        var result = await VerifyAsync("--bootstrap-servers", "kafka.example.com:9092");

        Assert.Equal(3, result.Code);
        AssertContains("no audit checkpoint was checked: failed to load the kubeconfig", result.Error);
    }

    [Fact]
    public async Task Another_topic_is_not_compared_with_the_checkpoint()
    {
        Publish("worker-1", 4);
        await SignAsync();
        Rewrite("worker-1", 6);

        var result = await VerifyAsync("--bootstrap-servers", "kafka.example.com:9092", "--topic", "staging.changes");

        Assert.Equal(3, result.Code);
    }

    [Fact]
    public async Task Rewritten_log_is_a_finding()
    {
        Publish("worker-1", 4);
        await SignAsync();
        Rewrite("worker-1", 6);
        await SignAsync(times: 2);

        AssertFinding("rewritten: worker-1 #4", await VerifyAsync());
    }

    [Theory]
    [InlineData("no signature", "it has no signature")]
    [InlineData("bad signature", "its signature is not base64")]
    [InlineData("no content", "it has no checkpoint.json")]
    [InlineData("edited", "its signature does not match")]
    [InlineData("no key", "its signature does not match")]
    public async Task Damaged_checkpoint_is_a_finding(string damage, string expected)
    {
        Publish("worker-1", 4);
        await SignAsync();
        var signed = await ReadSignedAsync();
        await StoreAsync(
            damage switch
            {
                "no signature" => signed with { Signature = "" },
                "bad signature" => signed with { Signature = "?" },
                "no content" => signed with { Content = "" },
                "no key" => signed with { PublicKey = "" },
                _ => signed with { Content = signed.Content + " " },
            }
        );

        AssertFinding($"invalid audit checkpoint: {expected}", await VerifyAsync());
    }

    [Theory]
    [InlineData("""{"format":1}""", 1, "its content is malformed")]
    [InlineData("null", 1, "its content is malformed")]
    [InlineData("""{"format":2}""", 3, "it has format 2, which needs a newer release")]
    public async Task Signed_content_that_cannot_be_read_is_reported(string content, int code, string expected)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        await StoreAsync(SignedCheckpoint.Sign(content, key));

        var result = await VerifyAsync();

        Assert.Equal(code, result.Code);
        AssertContains(expected, result.Output + result.Error);
    }

    [Theory]
    [InlineData(false, "does not exist")]
    [InlineData(true, "you lack the RBAC permission")]
    public async Task Unavailable_checkpoint_anchors_nothing_and_is_a_finding_with_a_pinned_key(
        bool isForbidden,
        string expected
    )
    {
        _isForbidden = isForbidden;
        Publish("worker-1", 4);
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        Harness.Write("audit.pub", key.ExportSubjectPublicKeyInfoPem());

        var result = await VerifyAsync();

        Assert.Equal(3, result.Code);
        Assert.StartsWith("note: no audit checkpoint was checked: ", result.Error, StringComparison.Ordinal);
        AssertContains(expected, result.Error);
        AssertFinding(expected, await VerifyAsync("--public-key", "audit.pub"));
    }

    [Fact]
    public async Task Old_checkpoint_causes_a_warning()
    {
        Publish("worker-1", 1);
        await SignAsync();
        Harness.Time.Advance(TimeSpan.FromHours(4));

        var result = await VerifyAsync();

        Assert.Equal(0, result.Code);
        AssertContains("warning: the audit checkpoint is 4h old", result.Error);
    }

    [Fact]
    public async Task Export_is_verified_offline_with_a_pinned_key()
    {
        Settings.Retention = TimeSpan.FromDays(7);
        Publish("worker-1", 4);
        await SignAsync();
        using var other = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var export = (await Harness.RunAsync("audit", "export")).Output;
        Harness.Write("checkpoint.json", (await GetAsync(ConfigMapKey)).Json.GetRawText());
        Harness.Write("other.pub", other.ExportSubjectPublicKeyInfoPem() + "\n");
        Harness.Write("both.pub", Harness.Read("other.pub") + (await ReadSignedAsync()).PublicKey);
        Harness.Write("whole.jsonl", export);
        Harness.Write("cut.jsonl", string.Join('\n', export.Split('\n').Take(3)));
        Harness.Time.Advance(TimeSpan.FromDays(365));

        var intact = await VerifyExportAsync("whole.jsonl", "both.pub");

        Assert.Equal(0, intact.Code);
        AssertContains("(pinned)", intact.Error);
        Assert.DoesNotContain("warning", intact.Error, StringComparison.Ordinal);
        AssertFinding("missing: worker-1 #4", await VerifyExportAsync("cut.jsonl", "both.pub"));
        AssertFinding("signed with the untrusted key", await VerifyExportAsync("whole.jsonl", "other.pub"));
    }

    [Theory]
    [InlineData("--public-key absent.pub", "no such file")]
    [InlineData("--public-key notes.txt", "expected an ECDSA key")]
    [InlineData("--public-key audit.pub", "--public-key needs an audit checkpoint")]
    [InlineData("--checkpoint absent.json", "no such file")]
    [InlineData("--checkpoint notes.txt", "expected the output of 'kubectl get configmap")]
    public async Task Unusable_flag_is_an_error(string flags, string expected)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        Harness.Write("audit.pub", key.ExportSubjectPublicKeyInfoPem()).Write("notes.txt", "notes");

        var result = await Harness.RunAsync(["audit", "verify", .. flags.Split(' ')]);

        Assert.Equal(2, result.Code);
        AssertContains(expected, result.Error);
    }

    [Fact]
    public async Task Declared_retention_is_not_tampering_but_a_removed_tail_is()
    {
        Settings.Retention = TimeSpan.FromDays(7);
        await PublishAndExpireAsync();

        var beforeSigning = await VerifyAsync();
        await SignAsync();

        Assert.True(beforeSigning.Code == 0, beforeSigning.Output);
        Assert.Equal("worker-1#8", await ReadHeadsAsync());
        Assert.Equal(0, (await VerifyAsync()).Code);
        Harness.AuditLog.RemoveAt(Harness.AuditLog.Count - 1);
        AssertFinding("missing: worker-1 #8", await VerifyAsync());
    }

    [Fact]
    public async Task Gap_is_accepted_only_if_it_starts_before_the_retention()
    {
        Settings.Retention = TimeSpan.FromDays(7);
        await PublishAndExpireAsync();

        Harness.AuditLog.RemoveAt(1);
        Assert.Equal(0, (await VerifyAsync()).Code);
        Harness.AuditLog.RemoveAt(Harness.AuditLog.Count - 2);

        AssertFinding("missing: worker-1 #7", await VerifyAsync());
    }

    [Fact]
    public async Task Expiry_without_a_declared_retention_is_a_finding()
    {
        await PublishAndExpireAsync();

        AssertFinding("missing: webhook-1 #1 to #2", await VerifyAsync());
    }

    /// <summary>Leaves the events 3 and 4 of a worker, which are 8 days old, and 5 to 8, which are newer.</summary>
    private async Task PublishAndExpireAsync()
    {
        Publish("webhook-1", 2);
        Publish("worker-1", 4);
        await SignAsync();
        Harness.Time.Advance(TimeSpan.FromDays(6));
        Publish("worker-1", 4);
        await SignAsync();
        Harness.Time.Advance(TimeSpan.FromDays(2));
        Topic.Expire(4);
    }

    private static void AssertContains(string expected, string text) =>
        Assert.Contains(expected, text, StringComparison.Ordinal);

    private static void AssertFinding(string expected, CliResult result)
    {
        AssertContains(expected, result.Output);
        Assert.Equal(1, result.Code);
    }

    private Task<CliResult> VerifyExportAsync(string export, string keys) =>
        Harness.RunAsync("audit", "verify", "--file", export, "--checkpoint", "checkpoint.json", "--public-key", keys);

    private async Task<CliResult> VerifyAsync(params string[] flags)
    {
        await using var output = new StringWriter { NewLine = "\n" };
        await using var error = new StringWriter { NewLine = "\n" };
        IKubernetesApi api = _isForbidden ? new ForbiddingApi() : Kubernetes;
        var services = Harness.CreateServices(new CliConsole(output, error)) with
        {
            Kubernetes = _ =>
                _hasKubeconfig
                    ? new KubernetesAccess(api, () => Namespace)
                    : throw new KubeConfigException("not found"),
        };
        string[] arguments = ["audit", "verify", "--install-namespace", Namespace, .. flags];
        var code = await CommandRunner.InvokeAsync(arguments, services, CancellationToken.None);
        return new CliResult(code, output.ToString(), error.ToString());
    }

    private sealed class ForbiddingApi : KubernetesApiStub
    {
        public override Task<KubeObject?> GetAsync(ObjectKey key, CancellationToken cancellationToken) =>
            throw new KubernetesApiException(HttpStatusCode.Forbidden, "Forbidden", $"{key} is forbidden");
    }
}
