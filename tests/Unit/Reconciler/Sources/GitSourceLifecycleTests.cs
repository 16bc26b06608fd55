using System.Net;
using System.Net.Sockets;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Reconciler.Hooks;
using GitOpsKafka.Tests.Support.Git;
using GitOpsKafka.Tests.Unit.Reconciler.Git;

namespace GitOpsKafka.Tests.Unit.Reconciler.Sources;

/// <summary>Creates, updates and deletes GitSources while the reconciler runs against Git's HTTP backend.</summary>
public sealed class GitSourceLifecycleTests : IAsyncLifetime
{
    private const string Topic = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaTopic
        metadata: {name: invoices, namespace: payments}
        spec: {clusterRef: {name: main}, partitions: 3, replicationFactor: 3}
        """;

    private readonly ReconcilerFixture _fixture = new();
    private readonly GitServerCa _ca = new();
    private readonly OriginRepository _payments;
    private GitServer _server = null!;

    public GitSourceLifecycleTests() => _payments = new OriginRepository(_fixture.Folder.Folder("payments.git"));

    public async Task InitializeAsync()
    {
        _server = await GitServer.StartAsync(_fixture.Folder.Path);
        await _fixture.StartAsync();
    }

    public async Task DisposeAsync()
    {
        await _fixture.DisposeAsync();
        _server.Dispose();
        _payments.Dispose();
        _ca.Dispose();
    }

    [Fact]
    public async Task New_source_is_tracked_and_is_restarted_when_its_spec_changes()
    {
        var sha = _payments.Commit("main", ("topics/invoices.yaml", Topic));
        await _fixture.ApplySourceAsync("payments", $$"""{"url":"{{Url}}","interval":"24h"}""");

        // Filter by kind: the GitSource was applied with kubectl, so a change is requested for it too.
        var change = await _fixture.WaitForEventAsync<PlatformEvent.ChangeRequested>(requested =>
            requested.Resource.Kind == KafkaTopic.KindName
        );
        var status = await _fixture.WaitForReasonAsync("payments", "RevisionInForce");
        Assert.Equal(
            ("KafkaTopic/payments/invoices", "GitSource/payments/payments", sha),
            (change.Resource.ToString(), change.Cause.Commit.Source.ToString(), change.Cause.Commit.Sha)
        );
        Assert.Equal((sha, sha), (status.Commit, status.Head));
        Assert.NotNull(status.LastReadAt);
        // No worker applies the requested change.
        Assert.Null(status.AppliedCommit);

        await _fixture.ApplySourceAsync("payments", $$"""{"url":"{{Url}}","interval":"24h","branch":"next"}""");
        Assert.Equal(sha, (await _fixture.WaitForReasonAsync("payments", "BranchNotFound")).Commit);
    }

    [Fact]
    public async Task Older_default_branch_is_rejected_until_the_source_names_it()
    {
        var older = _payments.Commit("old", ("invoices.yaml", Topic));
        var active = _payments.Commit("main", ("invoices.yaml", Topic));
        await _fixture.ApplySourceAsync("payments", $$"""{"url":"{{Url}}","interval":"24h"}""");
        await _fixture.WaitForReasonAsync("payments", "RevisionInForce");
        _payments.PointHeadTo("old");

        await _fixture.ApplySourceAsync("payments", $$"""{"url":"{{Url}}","interval":"23h"}""");
        Assert.Equal(active, (await _fixture.WaitForReasonAsync("payments", "RevisionRejected")).Commit);

        await _fixture.ApplySourceAsync("payments", $$"""{"url":"{{Url}}","interval":"23h","branch":"old"}""");
        Assert.Equal(older, (await _fixture.WaitForReasonAsync("payments", "RevisionInForce")).Commit);
    }

    /// <summary>A changed spec restarts the tracking, which then knows only what Kubernetes has stored.</summary>
    [Fact]
    public async Task Rejected_push_deletes_nothing_even_after_a_restart()
    {
        var kept = Topic.Replace("invoices", "refunds", StringComparison.Ordinal);
        var valid = _payments.Commit("main", ("invoices.yaml", Topic), ("refunds.yaml", kept));
        await _fixture.ApplySourceAsync("payments", $$"""{"url":"{{Url}}","interval":"24h"}""");
        await _fixture.WaitForReasonAsync("payments", "RevisionInForce");
        _payments.Commit("main", ("invoices.yaml", null));
        _payments.Commit(
            "main",
            ("team/invoices.yaml", Topic.Replace("partitions", "partitons", StringComparison.Ordinal))
        );

        await _fixture.ApplySourceAsync("payments", $$"""{"url":"{{Url}}","interval":"23h"}""");

        Assert.Equal(valid, (await _fixture.WaitForReasonAsync("payments", "RevisionRejected")).Commit);
        await _fixture.ApplyTopicAsync("receipts", "payments_payments");
        var blocked = await _fixture.WaitForEventAsync<PlatformEvent.ChangeBlocked>(change =>
            change.Resource.Name == "receipts"
        );
        Assert.Equal(("RevisionRejected", valid), (blocked.Reason.Code, blocked.Cause.Commit.Sha));
    }

    /// <summary>A changed spec also discards the local copy.</summary>
    [Fact]
    public async Task Tag_that_moves_back_during_a_restart_is_rejected_until_its_commit_is_pinned()
    {
        var older = _payments.Commit("main", ("invoices.yaml", Topic));
        var refunds = Topic.Replace("invoices", "refunds", StringComparison.Ordinal);
        var newer = _payments.Commit("main", ("refunds.yaml", refunds));
        _payments.Tag("prod", newer);
        await _fixture.ApplySourceAsync("payments", $$"""{"url":"{{Url}}","tag":"prod","interval":"24h"}""");
        await _fixture.WaitForReasonAsync("payments", "RevisionInForce");
        _payments.Tag("prod", older);

        await _fixture.ApplySourceAsync("payments", $$"""{"url":"{{Url}}","tag":"prod","interval":"23h"}""");

        var status = await _fixture.WaitForReasonAsync("payments", "RevisionRejected");
        Assert.Equal((newer, older, "prod"), (status.Commit, status.Head, status.Tag));
        await _fixture.WaitForEventAsync<PlatformEvent.RevisionRejected>(rejected =>
            rejected.Commit.Branch == "refs/tags/prod"
        );

        await _fixture.ApplySourceAsync("payments", $$"""{"url":"{{Url}}","tag":"prod","commit":"{{older}}"}""");

        var pinned = await _fixture.WaitForReasonAsync("payments", "RevisionInForce");
        Assert.Equal(older, pinned.Commit);
        Assert.True(pinned.Sequence > status.Sequence);
    }

    /// <summary>No poll interval ends during the test, so only the deletion makes the source b poll.</summary>
    [Fact]
    public async Task Manifest_that_one_commit_moves_to_another_source_is_not_deleted()
    {
        var refunds = Topic.Replace("invoices", "refunds", StringComparison.Ordinal);
        var receipts = Topic.Replace("invoices", "receipts", StringComparison.Ordinal);
        _payments.Commit(
            "main",
            ("a/invoices.yaml", Topic),
            ("a/refunds.yaml", refunds),
            ("b/receipts.yaml", receipts)
        );
        await _fixture.ApplyTopicAsync("invoices", "payments_a");
        await _fixture.ApplySourceAsync("b", $$"""{"url":"{{Url}}","path":"b","interval":"24h"}""");
        await _fixture.WaitForReasonAsync("b", "RevisionInForce");
        _payments.Commit("main", ("a/invoices.yaml", null), ("b/invoices.yaml", Topic));

        await _fixture.ApplySourceAsync("a", $$"""{"url":"{{Url}}","path":"a","interval":"24h"}""");

        var change = await _fixture.WaitForEventAsync<PlatformEvent.ChangeRequested>(requested =>
            requested.Resource.Name == "invoices"
        );
        Assert.Equal((ChangeOperation.Update, "b"), (change.Operation, change.Cause.ActiveCommit.Source.Name));
    }

    [Fact]
    public async Task Commit_that_adds_a_source_deletes_nothing_before_that_source_is_read()
    {
        var source = $$"""
            apiVersion: gitopskafka.io/v1alpha1
            kind: GitSource
            metadata: {name: team, namespace: payments}
            spec: {url: "{{Url}}", path: team}
            """;
        _payments.Commit("main", ("platform/team.yaml", source), ("team/invoices.yaml", Topic));
        await _fixture.ApplyTopicAsync("invoices", "payments_payments");

        await _fixture.ApplySourceAsync("payments", $$"""{"url":"{{Url}}","path":"platform","interval":"24h"}""");

        var blocked = await _fixture.WaitForEventAsync<PlatformEvent.ChangeBlocked>(change =>
            change.Resource.Name == "invoices"
        );
        Assert.StartsWith("GitSource/payments/team may now", blocked.Reason.Explanation, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Requested_deletion_is_blocked_as_soon_as_a_push_is_rejected()
    {
        await _fixture.ApplyTopicAsync("receipts", "payments_payments");
        _payments.Commit("main", ("invoices.yaml", Topic));
        await _fixture.ApplySourceAsync("payments", $$"""{"url":"{{Url}}","interval":"24h"}""");
        await _fixture.WaitForEventAsync<PlatformEvent.ChangeRequested>(change => change.Resource.Name == "receipts");

        _payments.Commit("main", ("receipts.yaml", Topic.Replace("partitions", "partitons", StringComparison.Ordinal)));
        _fixture.Sources.All.Single(source => source.Key.Name == "payments").Trigger.Signal();

        var blocked = await _fixture.WaitForEventAsync<PlatformEvent.ChangeBlocked>(change =>
            change.Resource.Name == "receipts"
        );
        Assert.Equal("RevisionRejected", blocked.Reason.Code);
    }

    [Fact]
    public async Task Commit_without_changes_is_reported_as_applied()
    {
        var sha = _payments.Commit("main", ("README.md", "Nothing yet"));

        await _fixture.ApplySourceAsync("payments", $$"""{"url":"{{Url}}"}""");

        Assert.Equal(sha, (await _fixture.WaitForReasonAsync("payments", "RevisionInForce")).AppliedCommit);
    }

    [Fact]
    public async Task Unresponsive_source_does_not_block_other_sources()
    {
        using var unresponsive = new TcpListener(IPAddress.Loopback, 0);
        unresponsive.Start();
        _payments.Commit("main", ("topics/invoices.yaml", Topic));
        await _fixture.ApplySourceAsync(
            "hanging",
            $$"""{"url":"http://{{unresponsive.LocalEndpoint}}/payments.git"}"""
        );
        await _fixture.ApplySourceAsync("payments", $$"""{"url":"{{Url}}"}""");

        await _fixture.WaitForReasonAsync("payments", "RevisionInForce");
        await _fixture.WaitForReasonAsync("hanging", "Reading");
    }

    [Fact]
    public async Task Credentials_are_read_from_a_Secret_and_never_appear_in_the_status_or_events()
    {
        _payments.Commit("main", ("topics/invoices.yaml", Topic));
        using var server = await GitServer.StartAsync(_fixture.Folder.Path, _ca.Issue("localhost"), "reader:s3cret");
        await _fixture.ApplySecretAsync(
            "payments-git",
            ("username", "reader"),
            ("password", "wr0ng"),
            ("ca.crt", _ca.Pem)
        );
        await _fixture.ApplySourceAsync(
            "payments",
            $$"""{"url":"{{server.Url("payments.git")}}","interval":"1s","credentials":{"name":"payments-git"},"trustedCertificates":{"secretKeyRef":{"name":"payments-git","key":"ca.crt"} } }"""
        );
        var rejected = await _fixture.WaitForReasonAsync("payments", "AuthenticationFailed");

        await _fixture.ApplySecretAsync(
            "payments-git",
            ("username", "reader"),
            ("password", "s3cret"),
            ("ca.crt", _ca.Pem)
        );
        var accepted = await _fixture.WaitForReasonAsync("payments", "RevisionInForce");

        var output =
            JsonSerializer.Serialize(new[] { rejected, accepted }) + string.Join('\n', _fixture.Publisher.Events);
        Assert.DoesNotContain("wr0ng", output, StringComparison.Ordinal);
        Assert.DoesNotContain("s3cret", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Missing_Secret_is_reported()
    {
        await _fixture.ApplySourceAsync(
            "payments",
            """{"url":"https://git.example.com/payments.git","credentials":{"name":"payments-git"} }"""
        );

        Assert.Contains(
            "Secret payments-git cannot be used: it does not exist",
            (await _fixture.WaitForReasonAsync("payments", "SecretUnusable")).Conditions[0].Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Source_can_manage_other_namespaces_only_from_the_namespace_of_the_reconciler()
    {
        _payments.Commit("main", ("topics/invoices.yaml", Topic));
        await _fixture.ApplySourceAsync("payments", $$"""{"url":"{{Url}}"}""", "orders");
        Assert.Contains(
            "topics/invoices.yaml:1:1: metadata.namespace: Forbidden",
            (await _fixture.WaitForReasonAsync("payments", "RevisionRejected")).Conditions[0].Message,
            StringComparison.Ordinal
        );

        await _fixture.ApplySourceAsync("shared", $$"""{"url":"{{Url}}"}""", "gitopskafka");
        await _fixture.WaitForReasonAsync("shared", "RevisionInForce");
    }

    [Fact]
    public async Task Deleting_a_source_does_not_prune_its_resources()
    {
        _payments.Commit("main", ("topics/invoices.yaml", Topic), ("notes/README.md", "Nothing yet"));
        await _fixture.ApplyTopicAsync("invoices", "payments_payments");
        await _fixture.ApplySourceAsync("payments", $$"""{"url":"{{Url}}"}""");
        await _fixture.WaitForReasonAsync("payments", "RevisionInForce");

        await _fixture.DeleteSourceAsync("payments");
        await _fixture.ApplySourceAsync("another", $$"""{"url":"{{Url}}","path":"notes"}""");
        await _fixture.WaitForReasonAsync("another", "RevisionInForce");

        Assert.DoesNotContain(_fixture.Publisher.Events.OfType<PlatformEvent.ChangeRequested>(), change =>
            change.Operation == ChangeOperation.Delete
        );
    }

    [Fact]
    public async Task Source_with_the_name_of_the_configured_source_is_rejected()
    {
        await _fixture.ApplySourceAsync("platform", $$"""{"url":"{{Url}}"}""", "gitopskafka");

        await _fixture.WaitForReasonAsync("platform", "NameTaken");
    }

    [Theory]
    [InlineData("""{"ref":"refs/heads/main","repository":{"name":"payments"}}""", "payments")]
    [InlineData("""{"ref":"refs/heads/main","repository":"https://git.example.com/payments.git"}""", "payments")]
    [InlineData("""{"ref":"refs/heads/main","repository":{"name":"known-by-another-name"}}""", "platform,payments")]
    [InlineData("""{"ref":"refs/heads/main"}""", "platform,payments")]
    [InlineData("""{"ref":"refs/heads/draft","repository":{"name":"payments"}}""", "")]
    public async Task Git_webhook_triggers_the_sources_that_track_the_pushed_branch(string body, string triggered)
    {
        _payments.Commit("main", ("topics/invoices.yaml", Topic));
        await _fixture.WaitForEventAsync<PlatformEvent.RevisionObserved>(observed =>
            observed.Commit.Source.Name == "platform"
        );
        await _fixture.ApplySourceAsync("payments", $$"""{"url":"{{Url}}"}""");
        await _fixture.WaitForReasonAsync("payments", "RevisionInForce");

        Assert.Equal(
            triggered,
            string.Join(
                ',',
                PushTargets
                    .Find(
                        _fixture.Sources.All,
                        source => source.Current?.Commit,
                        PushEvent.Read(Encoding.UTF8.GetBytes(body))
                    )
                    .Select(source => source.Key.Name)
            )
        );
    }

    [Fact]
    public async Task Git_webhook_for_an_unknown_repository_triggers_all_sources_even_if_one_was_never_read()
    {
        await _fixture.WaitForEventAsync<PlatformEvent.RevisionObserved>(observed =>
            observed.Commit.Source.Name == "platform"
        );
        await _fixture.ApplySourceAsync("broken", $$"""{"url":"{{Url}}"}""");
        await _fixture.WaitForReasonAsync("broken", "RepositoryEmpty");

        var triggered = PushTargets.Find(
            _fixture.Sources.All,
            source => source.Current?.Commit,
            new PushEvent(["main"], ["known-by-another-name"], null)
        );

        Assert.Equal(["platform", "broken"], triggered.Select(source => source.Key.Name));
    }

    private string Url => _server.Url("payments.git");
}
