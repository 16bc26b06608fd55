using System.IO.Pipelines;
using GitOpsKafka.Reconciler.Hooks;

namespace GitOpsKafka.Tests.Unit.Reconciler.Hooks;

public sealed class HookTests
{
    private const string Push = """{"ref": "refs/heads/main", "after": "9f3c2a1b"}""";

    [Theory]
    [InlineData("X-Signature")]
    [InlineData("X-Hub-Signature-256")]
    public async Task Signed_push_triggers_a_reconciliation(string header)
    {
        using var receiver = new HookReceiverFixture();

        var (status, _) = await receiver.SendAsync(Push, (header, HookReceiverFixture.Sign(Push)));

        Assert.Equal(202, status);
        Assert.True(await receiver.WasTriggeredAsync());
    }

    [Fact]
    public async Task Uppercase_signature_is_accepted()
    {
        using var receiver = new HookReceiverFixture();

        Assert.Equal(
            202,
            (await receiver.SendAsync(Push, ("X-Signature", HookReceiverFixture.Sign(Push).ToUpperInvariant()))).Status
        );
    }

    [Theory]
    [InlineData(null)]
    [InlineData("")]
    [InlineData("sha256=")]
    [InlineData("sha256=abcd")]
    [InlineData("sha256=zz14d77ab70a1cf4d3ee0ba0a4f28bd8e4ba0e9a6d0dbcbd38a5b3ad4ab1cd2b")]
    [InlineData("sha1=2fd4e1c67a2d28fced849ee1bb76e7391b93eb12")]
    public async Task Missing_or_malformed_signature_is_rejected_with_a_single_line_response(string? signature)
    {
        using var receiver = new HookReceiverFixture();

        var (status, response) = await receiver.SendAsync(Push, signature is null ? [] : [("X-Signature", signature)]);

        Assert.Equal(401, status);
        Assert.Single(response.TrimEnd('\n').Split('\n'));
        Assert.False(await receiver.WasTriggeredAsync());
    }

    [Theory]
    [InlineData(Push, "another secret")]
    [InlineData("""{"ref": "refs/heads/other"}""", HookReceiverFixture.Secret)]
    public async Task Signature_for_another_secret_or_body_is_rejected(string signedBody, string secret)
    {
        using var receiver = new HookReceiverFixture();

        Assert.Equal(
            401,
            (await receiver.SendAsync(Push, ("X-Signature", HookReceiverFixture.Sign(signedBody, secret)))).Status
        );
        Assert.False(await receiver.WasTriggeredAsync());
    }

    [Fact]
    public async Task Conflicting_signatures_are_rejected()
    {
        using var receiver = new HookReceiverFixture();

        Assert.Equal(
            401,
            (
                await receiver.SendAsync(
                    Push,
                    ("X-Signature", HookReceiverFixture.Sign(Push)),
                    ("X-Hub-Signature-256", HookReceiverFixture.Sign("other"))
                )
            ).Status
        );
        Assert.Equal(
            202,
            (
                await receiver.SendAsync(
                    Push,
                    ("X-Signature", HookReceiverFixture.Sign(Push)),
                    ("X-Hub-Signature-256", HookReceiverFixture.Sign(Push))
                )
            ).Status
        );
    }

    [Theory]
    [InlineData("X-Delivery-Id")]
    [InlineData("X-GitHub-Delivery")]
    [InlineData("X-Gitea-Delivery")]
    public async Task Duplicate_delivery_does_not_trigger_a_reconciliation(string header)
    {
        using var receiver = new HookReceiverFixture();
        (string, string)[] headers =
        [
            ("X-Signature", HookReceiverFixture.Sign(Push)),
            (header, "72d3162e-cc78-11e3-81ab-4c9367dc0958"),
        ];
        await receiver.SendAsync(Push, headers);
        await receiver.WasTriggeredAsync();

        Assert.Equal((200, "already seen\n"), await receiver.SendAsync(Push, headers));
        Assert.False(await receiver.WasTriggeredAsync());
    }

    [Fact]
    public async Task Delivery_id_expires_after_the_retention_period()
    {
        using var receiver = new HookReceiverFixture(("DeduplicationWindow", "01:00:00"));
        (string, string)[] headers = [("X-Signature", HookReceiverFixture.Sign(Push)), ("X-Delivery-Id", "1")];
        await receiver.SendAsync(Push, headers);

        receiver.Time.Advance(TimeSpan.FromMinutes(59));
        Assert.Equal(200, (await receiver.SendAsync(Push, headers)).Status);
        receiver.Time.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal(202, (await receiver.SendAsync(Push, headers)).Status);
    }

    [Fact]
    public async Task Oldest_delivery_id_is_evicted_at_the_limit()
    {
        using var receiver = new HookReceiverFixture(("MaxDeliveryIds", "2"));
        async Task<int> DeliverAsync(string id) =>
            (
                await receiver.SendAsync(Push, ("X-Signature", HookReceiverFixture.Sign(Push)), ("X-Delivery-Id", id))
            ).Status;

        foreach (var id in new[] { "1", "2", "3" })
            Assert.Equal(202, await DeliverAsync(id));
        Assert.Equal(200, await DeliverAsync("3"));
        Assert.Equal(202, await DeliverAsync("1"));
    }

    [Fact]
    public async Task Unauthenticated_request_cannot_mark_a_delivery_as_seen()
    {
        using var receiver = new HookReceiverFixture();
        await receiver.SendAsync(
            Push,
            ("X-Signature", HookReceiverFixture.Sign(Push, "guessed")),
            ("X-Delivery-Id", "1")
        );

        Assert.Equal(
            202,
            (
                await receiver.SendAsync(Push, ("X-Signature", HookReceiverFixture.Sign(Push)), ("X-Delivery-Id", "1"))
            ).Status
        );
    }

    [Theory]
    [InlineData("""{"ref": "refs/heads/main"}""", "main")]
    [InlineData("""{"ref": "refs/tags/main"}""", "refs/tags/main")]
    [InlineData("""{"branch": "main"}""", "main")]
    [InlineData("""{"zen": "Keep it logically awesome."}""", null)]
    [InlineData("[]", null)]
    [InlineData("payload=%7B%7D", null)]
    [InlineData("", null)]
    public void Branch_is_read_from_the_body_if_present(string body, string? branch) =>
        Assert.Equal(branch, PushEvent.Read(Encoding.UTF8.GetBytes(body)).Refs.SingleOrDefault());

    [Fact]
    public async Task Oversized_content_length_is_rejected_without_reading_the_body()
    {
        using var receiver = new HookReceiverFixture(("MaxBodyBytes", "10"));

        Assert.Equal(
            413,
            (
                await receiver.SendAsync(
                    new Pipe().Reader,
                    ("X-Signature", HookReceiverFixture.Sign("")),
                    ("Content-Length", "11")
                )
            ).Status
        );
    }

    [Fact]
    public async Task Body_that_exceeds_the_size_limit_is_rejected()
    {
        using var receiver = new HookReceiverFixture(("MaxBodyBytes", "10"));
        var (fits, tooLarge) = (new string('x', 10), new string('x', 11));

        Assert.Equal(202, (await receiver.SendAsync(fits, ("X-Signature", HookReceiverFixture.Sign(fits)))).Status);
        Assert.Equal(
            413,
            (await receiver.SendAsync(tooLarge, ("X-Signature", HookReceiverFixture.Sign(tooLarge)))).Status
        );
    }

    [Fact]
    public async Task Slow_body_times_out()
    {
        using var receiver = new HookReceiverFixture();
        var pendingResponse = receiver.SendAsync(new Pipe().Reader, ("X-Signature", HookReceiverFixture.Sign("")));
        receiver.Time.Advance(TimeSpan.FromSeconds(29));
        Assert.False(pendingResponse.IsCompleted);

        receiver.Time.Advance(TimeSpan.FromSeconds(1));

        Assert.Equal(408, (await pendingResponse).Status);
    }

    [Fact]
    public async Task Rotated_secret_is_used_for_the_next_request()
    {
        using var receiver = new HookReceiverFixture();
        receiver.WriteSecret("new secret of 2026");

        Assert.Equal(401, (await receiver.SendAsync(Push, ("X-Signature", HookReceiverFixture.Sign(Push)))).Status);
        Assert.Equal(
            202,
            (
                await receiver.SendAsync(Push, ("X-Signature", HookReceiverFixture.Sign(Push, "new secret of 2026")))
            ).Status
        );
    }

    [Theory]
    [InlineData("")]
    [InlineData(" \n")]
    [InlineData(null)]
    public async Task Requests_are_rejected_while_the_secret_is_missing_or_empty(string? secret)
    {
        using var receiver = new HookReceiverFixture();
        if (secret is null)
            File.Delete(receiver.SecretFile);
        else
            receiver.WriteSecret(secret);

        Assert.Equal(503, (await receiver.SendAsync(Push, ("X-Signature", HookReceiverFixture.Sign(Push, "")))).Status);
        Assert.False(await receiver.WasTriggeredAsync());
    }

    [Fact]
    public async Task Log_contains_no_body_secret_or_signature()
    {
        using var receiver = new HookReceiverFixture();
        await receiver.SendAsync(
            Push,
            ("X-Signature", HookReceiverFixture.Sign(Push)),
            ("X-Delivery-Id", "line\nbreak")
        );
        await receiver.SendAsync(Push, ("X-Signature", HookReceiverFixture.Sign(Push, "other")));

        Assert.Equal(2, receiver.Log.Lines.Count);
        foreach (
            var sensitive in new[]
            {
                "9f3c2a1b",
                HookReceiverFixture.Secret,
                HookReceiverFixture.Sign(Push)[7..],
                "line\nbreak",
            }
        )
            Assert.DoesNotContain(receiver.Log.Lines, line =>
                line.Contains(sensitive, StringComparison.OrdinalIgnoreCase)
            );
    }
}
