using System.IO.Pipes;

namespace GitOpsKafka.Tests.Unit.Cli;

public sealed class AuditVerifyTests : AuditTestBase
{
    [Fact]
    public async Task Consistent_chains_alone_are_not_reported_as_intact()
    {
        var result = await Harness.RunAsync("audit", "verify");
        var json = JsonElement.Parse((await Harness.RunAsync("audit", "verify", "-o", "json")).Output);

        Assert.Equal(3, result.Code);
        Assert.Matches(
            "^the hash chains fit together, but .*\n7 records from 2 producers: consistent, but NOT anchored\n$",
            result.Error
        );
        Assert.False(json.GetProperty("isAnchored").GetBoolean());
        Assert.Equal(7, json.GetProperty("unanchoredEvents").GetInt32());
        Assert.StartsWith(
            "PRODUCER       EVENTS   FIRST   LAST   HEAD\nreconciler-1   3        1       3      ",
            result.Output,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Verify_reports_the_position_of_one_altered_byte()
    {
        var bytes = Harness.AuditLog[4].Bytes.ToArray();
        bytes[bytes.AsSpan().IndexOf("retention"u8)] = (byte)'R';
        Harness.AuditLog[4] = Harness.AuditLog[4] with { Bytes = bytes };

        var result = await Harness.RunAsync("audit", "verify");

        Assert.Equal(1, result.Code);
        Assert.Contains("altered: worker-1 #2 (partition 0 offset 4)", result.Output, StringComparison.Ordinal);
        Assert.Equal("7 records from 2 producers: NOT intact, 1 finding\n", result.Error);
    }

    [Fact]
    public async Task Verify_reports_a_duplicate_event_and_succeeds()
    {
        await SaveHeadsAsync();
        Harness.AuditLog.Add(Harness.AuditLog[0] with { Offset = 7 });

        var result = await Harness.RunAsync("audit", "verify", "--heads", "heads.json");

        Assert.Equal(0, result.Code);
        Assert.EndsWith(
            "8 records from 2 producers: intact (1 harmless duplicate)\n",
            result.Error,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "repeated: reconciler-1 #1 (partition 0 offset 7); first at reconciler-1 #1 (partition 0 offset 0)",
            result.Output,
            StringComparison.Ordinal
        );
    }

    /// <summary>A shell passes a pipe for <c>--file &lt;(zcat audit.jsonl.gz)</c>.</summary>
    [Fact]
    public async Task Verify_rejects_a_pipe_that_it_would_have_to_read_twice()
    {
        Harness.AuditLog.Add(Harness.AuditLog[0] with { Offset = 7 });
        var exported = (await Harness.RunAsync("audit", "export")).Output;
        await using var pipe = new AnonymousPipeServerStream(PipeDirection.Out);
        using var readHandle = pipe.ClientSafePipeHandle;
        await pipe.WriteAsync(Encoding.UTF8.GetBytes(exported));
        await pipe.DisposeAsync();

        var result = await Harness.RunAsync("audit", "verify", "--file", $"/dev/fd/{readHandle.DangerousGetHandle()}");

        Assert.Equal(2, result.Code);
        Assert.Contains("save it as a file first", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Verify_detects_a_truncated_log_only_with_saved_heads()
    {
        await SaveHeadsAsync();
        Harness.AuditLog.RemoveAt(Harness.AuditLog.Count - 1);

        Assert.Equal(3, (await Harness.RunAsync("audit", "verify")).Code);
        var result = await Harness.RunAsync("audit", "verify", "--heads", "heads.json");

        Assert.Equal(1, result.Code);
        Assert.Contains("missing: worker-1 #4", result.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Exported_audit_log_is_verified_without_Kafka()
    {
        Harness.Write("trail.jsonl", (await Harness.RunAsync("audit", "export")).Output);
        Harness.AuditLog.RemoveAt(Harness.AuditLog.Count - 1);
        await SaveHeadsAsync();
        Harness.AuditLog.Clear();
        Harness.Environment.Clear();

        Assert.Equal(
            "no event up to the saved heads was altered, removed, inserted or reordered; for 1 newer event, only the "
                + "hash chains were checked\n7 records from 2 producers: intact\n",
            (await Harness.RunAsync("audit", "verify", "--file", "trail.jsonl", "--heads", "heads.json")).Error
        );
        Assert.Equal("3 changes, 1 open\n", (await Harness.RunAsync("audit", "list", "--file", "trail.jsonl")).Error);
    }

    [Fact]
    public async Task Malformed_line_of_an_exported_audit_log_is_reported()
    {
        Harness.Write("trail.jsonl", (await Harness.RunAsync("audit", "export")).Output + "{\"partition\":\n");

        Assert.Contains(
            "trail.jsonl:8: not a valid record of an audit log export",
            (await Harness.RunAsync("audit", "verify", "--file", "trail.jsonl")).Error,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Heads_of_an_empty_log_anchor_nothing()
    {
        var records = Harness.AuditLog.ToList();
        Harness.AuditLog.Clear();
        await SaveHeadsAsync();
        Harness.AuditLog.AddRange(records);

        Assert.Equal(3, (await Harness.RunAsync("audit", "verify", "--heads", "heads.json")).Code);
    }

    private async Task SaveHeadsAsync() =>
        Harness.Write("heads.json", (await Harness.RunAsync("audit", "verify", "-o", "json")).Output);
}
