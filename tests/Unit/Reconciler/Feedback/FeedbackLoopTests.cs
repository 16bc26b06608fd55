using GitOpsKafka.Queries;
using GitOpsKafka.Queries.Diagnosis;
using GitOpsKafka.Tests.Support.Git;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Reconciler.Git;
using GitOpsKafka.Tests.Unit.Reconciler.Sources;

namespace GitOpsKafka.Tests.Unit.Reconciler.Feedback;

/// <summary>Runs the reconciler with a Git server and a receiver on loopback. No worker applies the changes.</summary>
public sealed class FeedbackLoopTests : IAsyncLifetime, IDisposable
{
    private readonly FakeReceiver _receiver = new();
    private readonly TemporaryFolder _folder = new();
    private readonly OriginRepository _repository;
    private GitServer _server = null!;

    public FeedbackLoopTests() => _repository = new OriginRepository(_folder.Folder("team/payments.git"));

    public async Task InitializeAsync()
    {
        await _receiver.StartAsync();
        _server = await GitServer.StartAsync(_folder.Path);
    }

    public Task DisposeAsync() => Task.CompletedTask;

    public void Dispose()
    {
        _server.Dispose();
        _receiver.Dispose();
        _repository.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task GitSource_reports_its_commits_with_the_current_token()
    {
        var first = _repository.Commit("main", ("a.yaml", Topic("a", 3)));
        await using var fixture = new ReconcilerFixture(configure: keys =>
            keys["Feedback:NotificationDelay"] = "00:00:00"
        );
        await StartSourceAsync(fixture);

        var pending = await _receiver.NextAsync(request => request.Field("state") == "pending");
        Assert.Equal($"POST /repos/team/payments/statuses/{first}", pending.Line);
        Assert.Equal(
            ("Bearer one", "gitopskafka/payments/payments"),
            (pending.Authorization, pending.Field("context"))
        );

        // The first commit after a start is superseded only if the provider reports it as pending.
        _receiver.RespondWith(200, """{"statuses":[{"context":"gitopskafka/payments/payments","state":"pending"}]}""");
        await ApplySecretAsync(fixture, "two");
        var second = _repository.Commit("main", ("a.yaml", null), ("README.md", "Nothing yet"));
        var superseded = await _receiver.NextAsync(request => request.Field("state") == "error");
        var success = await _receiver.NextAsync(request => request.Field("state") == "success");
        Assert.EndsWith(first, superseded.Line, StringComparison.Ordinal);
        Assert.EndsWith(second, success.Line, StringComparison.Ordinal);
        Assert.Equal("Bearer two", success.Authorization);

        _repository.Commit("main", ("a.yaml", Topic("a", 0)));
        var notification = await _receiver.NextAsync(request => request.Line == "POST /s3cret");
        Assert.Contains("Rejected [KT-07] a.yaml:", notification.Field("text"), StringComparison.Ordinal);
        Assert.Empty(notification.Authorization);
    }

    [Fact]
    public async Task Receiver_that_hangs_does_not_delay_changes()
    {
        _receiver.Hang();
        _repository.Commit("main", ("a.yaml", Topic("a", 3)));
        // The timeout is longer than the test may take.
        await using var fixture = new ReconcilerFixture(configure: keys => keys["Feedback:Timeout"] = "00:05:00");
        await StartSourceAsync(fixture);
        await _receiver.NextAsync();

        var sha = _repository.Commit("main", ("b.yaml", Topic("b", 3)));

        var change = await fixture.WaitForEventAsync<PlatformEvent.ChangeRequested>(next => next.Resource.Name == "b");
        Assert.Equal(sha, change.Cause.Commit.Sha);
    }

    [Fact]
    public async Task Full_spool_is_an_error_of_the_source_until_it_has_room()
    {
        _repository.Commit("main", ("README.md", "Nothing yet"));
        await using var fixture = new ReconcilerFixture(configure: keys =>
            keys["Reconciler:ResyncInterval"] = "00:00:01"
        );
        await StartSourceAsync(fixture);
        await fixture.WaitForReasonAsync("payments", "RevisionInForce");

        fixture.Publisher.Failure = new SpoolException("the spool is full") { IsFull = true };
        var sha = _repository.Commit("main", ("README.md", "Still nothing"));
        var status = await fixture.WaitForReasonAsync("payments", "SpoolFull");

        Assert.NotEqual(sha, status.AppliedCommit);
        var source = await fixture.Api.GetAsync(
            ResourceKinds.ObjectOf(ResourceKey.Of("GitSource", "payments", "payments")),
            default
        );
        var finding = Assert.Single(ResourceFindings.Of(source!), found => found.Level == StatusLevel.Error);
        Assert.Contains("spool is full", finding.Message, StringComparison.Ordinal);
        Assert.Contains("event topic", finding.Remedy, StringComparison.Ordinal);

        fixture.Publisher.Failure = null;
        await fixture.WaitForReasonAsync("payments", "RevisionInForce");
    }

    [Fact]
    public async Task Failing_passes_are_reported_until_one_succeeds()
    {
        var sha = _repository.Commit("main", ("README.md", "Nothing yet"));
        await using var fixture = new ReconcilerFixture(configure: keys =>
        {
            keys["Feedback:NotificationDelay"] = "00:00:00";
            keys["Reconciler:ResyncInterval"] = "00:00:01";
        });
        fixture.Publisher.Failure = new IOException("s3cret");
        await StartSourceAsync(fixture);

        List<ReceivedRequest> reports = [];
        while (reports.Count < 2)
            reports.Add(
                await _receiver.NextAsync(next => next.Field("state") == "failure" || next.Line == "POST /s3cret")
            );
        Assert.All(reports, report =>
        {
            var text = report.Field("description") ?? report.Field("text");
            Assert.Contains("Failed [ReconciliationFailed] GitSource/payments/", text, StringComparison.Ordinal);
            Assert.DoesNotContain("s3cret", report.Body, StringComparison.Ordinal);
        });

        fixture.Publisher.Failure = null;
        var success = await _receiver.NextAsync(request => request.Field("state") == "success");
        Assert.EndsWith(sha, success.Line, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Own_repository_reports_a_rejected_commit_and_drift()
    {
        _repository.Commit("main", ("a.yaml", Topic("a", 3)));
        await using var fixture = new ReconcilerFixture(configure: keys =>
        {
            keys["Git:Url"] = _server.Url("team/payments.git");
            keys["Git:PollInterval"] = "00:00:01";
            keys["Feedback:Provider"] = "gitea";
            keys["Feedback:ApiUrl"] = _receiver.Url;
            keys["Feedback:TokenFile"] = _folder.File("token", "t0ken\n");
            keys["Feedback:ApiCaFile"] = keys["Feedback:NotificationCaFile"] = _folder.File("ca.crt", _receiver.CaPem);
            keys["Feedback:NotificationUrlFile"] = _folder.File("url", $"{_receiver.Url}/hook");
            keys["Feedback:NotificationFormat"] = "json";
            keys["Feedback:NotificationDelay"] = "00:00:00";
        });
        await fixture.StartAsync();
        await ApplyWithDriftAsync(fixture, await fixture.WaitForEventAsync<PlatformEvent.ChangeRequested>(_ => true));

        var drift = await _receiver.NextAsync(request => request.Line == "POST /hook");
        Assert.EndsWith(": 1 drifted resource", drift.Field("summary"), StringComparison.Ordinal);

        var rejected = _repository.Commit("main", ("a.yaml", Topic("a", 0)));
        var failure = await _receiver.NextAsync(request => request.Field("state") == "failure");
        Assert.Equal(
            ($"POST /repos/team/payments/statuses/{rejected}", "token t0ken"),
            (failure.Line, failure.Authorization)
        );
    }

    private static string Topic(string name, int partitions) => SampleRepository.Topic(name, partitions, "payments");

    /// <summary>Writes the resource of a change as a worker does, but with another partition count.</summary>
    private static Task<KubeObject> ApplyWithDriftAsync(
        ReconcilerFixture fixture,
        PlatformEvent.ChangeRequested request
    )
    {
        var desired = DesiredResource.FromManifest(
            KubeObject.Of(ResourceKinds.Get("KafkaTopic").Type, request.Manifest)
        );
        var observed = new World().Observed;
        var json = ResourceWrite.Plan(desired, request.Cause.Commit, observed)!.Desired.ToNode();
        json["spec"]!["partitions"] = 4;
        return fixture.Api.ApplyAsync(
            KubeObject.Of(desired.Manifest.Key.Type, json),
            new ApplyOptions("kubectl"),
            default
        );
    }

    private Task ApplySecretAsync(ReconcilerFixture fixture, string token) =>
        fixture.ApplySecretAsync(
            "feedback",
            ("token", token),
            ("url", $"{_receiver.Url}/s3cret"),
            ("ca.crt", _receiver.CaPem)
        );

    private async Task StartSourceAsync(ReconcilerFixture fixture)
    {
        await fixture.StartAsync();
        await ApplySecretAsync(fixture, "one");
        await fixture.ApplySourceAsync(
            "payments",
            $$"""
            {"url":"{{_server.Url("team/payments.git")}}","interval":"1s",
             "commitStatus":{"provider":"github","apiUrl":"{{_receiver.Url}}","secretRef":{"name":"feedback"} },
             "notifications":{"format":"slack","secretRef":{"name":"feedback"} } }
            """
        );
    }
}
