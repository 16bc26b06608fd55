using GitOpsKafka.Tests.Support.Events;
using GitOpsKafka.Tests.Unit.Core.Events;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>The log has a topic that is created at 12:01, updated at 12:11 and deleted at 12:31.</summary>
public sealed class AuditStateTests : IDisposable
{
    private static readonly ResourceKey Orders = SampleEvents.Topic("orders");
    private static readonly ResourceKey Payments = ResourceKey.Parse("KafkaTopic/finance/payments");

    private readonly CliHarness _harness = new();
    private ChainHead _head = ChainHead.Start("gitopskafka-1");

    public AuditStateTests()
    {
        Change(0, Request("create", Orders, ChangeOperation.Create, partitions: 3, FromCommit('a', "Ada")));
        Change(10, Request("grow", Orders, ChangeOperation.Update, partitions: 6, FromCommit('b', "Bob")));
        var drift = CauseData.Of(new Cause.FromDrift(SampleEvents.Commit, ["kubectl-edit"]));
        Change(20, Request("revert", Orders, ChangeOperation.Restore, partitions: 6, drift));
        Change(30, Request("delete", Orders, ChangeOperation.Delete, partitions: 6, FromCommit('c', "Cy")));
    }

    public void Dispose() => _harness.Dispose();

    [Theory]
    [InlineData(1, 3, 'a', "Ada", null)]
    [InlineData(10, 3, 'a', "Ada", "grow")]
    [InlineData(11, 6, 'b', "Bob", null)]
    [InlineData(25, 6, 'b', "Bob", null)]
    public async Task State_is_the_last_applied_manifest_with_its_origin(
        int minute,
        int partitions,
        char sha,
        string author,
        string? unfinished
    )
    {
        var (result, resource) = await StateAsync(Orders, minute);

        Assert.Equal(0, result.Code);
        Assert.Equal("exists", (string?)resource["state"]);
        Assert.Equal(partitions, (int)resource["manifest"]!["spec"]!["partitions"]!);
        Assert.Equal(new string(sha, 40), (string?)resource["commit"]);
        Assert.Equal(author, (string?)resource["author"]);
        Assert.Equal(unfinished, (string?)resource["unfinishedChangeId"]);
    }

    [Theory]
    [InlineData(-1, "unknown", "does not reach back to 2026-03-01 11:59:00Z; it starts at 2026-03-01 12:00:00Z")]
    [InlineData(0, "absent", "did not exist at 2026-03-01 12:00:00Z: no change had created it")]
    [InlineData(40, "deleted", "did not exist at 2026-03-01 12:40:00Z: it was deleted at 2026-03-01 12:31:00Z")]
    public async Task Resource_without_a_state_is_explained(int minute, string state, string expected)
    {
        var (result, resource) = await StateAsync(Orders, minute);

        Assert.Equal(1, result.Code);
        Assert.Equal(state, (string?)resource["state"]);
        Assert.Null(resource["manifest"]);
        Assert.Contains(expected, result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Failed_change_is_reported_but_does_not_replace_the_state()
    {
        Change(40, Request("one", Payments, ChangeOperation.Create, partitions: 1, FromCommit('d', "Di")));
        Publish(50, Request("two", Payments, ChangeOperation.Update, partitions: 2, FromCommit('e', "Ed")));
        Publish(50, new PlatformEvent.ChangeStarted("two", Payments, "worker-1", 1));
        Publish(51, new PlatformEvent.ChangeFailed("two", Payments, "Refused", "Kafka refused it.", false, 1));
        Publish(52, new PlatformEvent.ChangeUnchanged("one", Payments));

        var (result, resource) = await StateAsync(Payments, 60);

        Assert.Equal("one", (string?)resource["changeId"]);
        Assert.Equal("two", (string?)resource["unfinishedChangeId"]);
        Assert.Contains("may have been partly applied", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Outcome_that_precedes_its_request_in_the_topic_counts()
    {
        Publish(41, new PlatformEvent.ChangeApplied("one", Payments, [], 1, false));
        Publish(40, Request("one", Payments, ChangeOperation.Create, partitions: 1, FromCommit('d', "Di")));

        Assert.Equal("Di", (string?)(await StateAsync(Payments, 45)).Resource["author"]);
    }

    [Fact]
    public async Task Resource_outside_Git_has_no_commit_and_its_deletion_names_the_user()
    {
        var kubectl = new CauseData("kubectl", SampleEvents.Commit, ["kubectl-apply"]) { IsHandApplied = true };
        Change(40, Request("one", Payments, ChangeOperation.Update, partitions: 1, kubectl));
        Publish(50, new PlatformEvent.AdmissionReviewed("u1", true, Payments, "DELETE", "eve", [], false, []));

        var existing = (await StateAsync(Payments, 45)).Resource;
        var deleted = (await StateAsync(Payments, 55)).Resource;

        Assert.Null(existing["commit"]);
        Assert.Equal("kubectl-apply", (string?)existing["author"]);
        Assert.Equal("deleted", (string?)deleted["state"]);
        Assert.Equal("eve", (string?)deleted["author"]);
    }

    [Fact]
    public async Task Resource_exists_until_its_finalizer_has_finished()
    {
        var kubectl = new CauseData("kubectl", SampleEvents.Commit, ["kubectl-apply"]) { IsHandApplied = true };
        Change(40, Request("one", Payments, ChangeOperation.Update, partitions: 1, kubectl));
        Publish(50, new PlatformEvent.AdmissionReviewed("u1", true, Payments, "DELETE", "eve", [], false, []));
        Publish(50, Request("two", Payments, ChangeOperation.Delete, partitions: 1, kubectl));
        Publish(60, new PlatformEvent.ChangeApplied("two", Payments, [], 1, false));

        Assert.Equal("exists", (string?)(await StateAsync(Payments, 55)).Resource["state"]);
        Assert.Equal("deleted", (string?)(await StateAsync(Payments, 65)).Resource["state"]);
    }

    [Theory]
    [InlineData(3, 10)]
    [InlineData(4, 15)]
    public async Task Expired_change_makes_the_state_unknown(int expired, int minute)
    {
        Assert.Equal("absent", (string?)(await StateAsync(Payments, minute)).Resource["state"]);

        _harness.AuditLog.RemoveRange(0, expired);

        Assert.Equal("unknown", (string?)(await StateAsync(Orders, minute)).Resource["state"]);
        Assert.Equal("unknown", (string?)(await StateAsync(Payments, minute)).Resource["state"]);
        var all = await _harness.RunAsync("audit", "state", "--at", TimeOf(minute));
        Assert.Contains("has lost its oldest events", all.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(25, null, 0, "KafkaTopic/finance/payments KafkaTopic/streaming/orders")]
    [InlineData(25, "finance", 0, "KafkaTopic/finance/payments")]
    [InlineData(5, null, 0, "KafkaTopic/streaming/orders")]
    [InlineData(40, null, 0, "KafkaTopic/finance/payments")]
    [InlineData(-5, "streaming", 1, "KafkaTopic/streaming/orders")]
    public async Task All_resources_are_listed(int minute, string? scope, int code, string expected)
    {
        Change(15, Request("one", Payments, ChangeOperation.Create, partitions: 1, FromCommit('d', "Di")));
        Publish(16, new PlatformEvent.RevisionObserved(SampleEvents.Commit, 2, []));
        string[] flags = scope is null ? [] : ["-n", scope];

        var result = await _harness.RunAsync(["audit", "state", "--at", TimeOf(minute), "-o", "json", .. flags]);

        var resources = JsonNode.Parse(result.Output)!["resources"]!.AsArray();
        Assert.Equal(code, result.Code);
        Assert.Equal(expected, string.Join(' ', resources.Select(resource => (string?)resource!["resource"])));
    }

    [Fact]
    public async Task Export_is_read_and_the_default_output_is_YAML()
    {
        _harness.Write("audit.jsonl", (await _harness.RunAsync("audit", "export")).Output);
        _harness.AuditLog.Clear();

        var result = await _harness.RunAsync("audit state topic/orders -n streaming --at 2h45m -f audit.jsonl".Split());

        Assert.Equal(0, result.Code);
        Assert.Contains("partitions: 6\n", result.Output, StringComparison.Ordinal);
        Assert.Contains("author: Bob\n", result.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Values_that_may_be_secrets_are_redacted()
    {
        // A literal api.token causes only a warning, so it reaches the audit log.
        const string Manifest = """
            {"metadata": {"annotations": {"kubectl.kubernetes.io/last-applied-configuration": "{\"token\":\"s3cret\"}"}},
             "spec": {
              "config": {"api.token": "s3cret", "pin.password": 53353, "connection.url": "https://ada:s3cret@db.test",
                         "db.password": "${secrets:db:password}", "use.password": true, "topics": "orders"},
              "secretName": "mine", "secretRef": {"name": "theirs"},
              "env": [{"name": "API_TOKEN", "value": "s3cret"}, {"name": "ZONE", "value": "a"}],
              "file": "zone=a\ntoken=s3cret",
              "pem": "-----BEGIN PRIVATE KEY-----\ns3cret\n-----END PRIVATE KEY-----"}}
            """;
        var key = ResourceKey.Parse("KafkaConnector/streaming/sink");
        var request = Request("sink", key, ChangeOperation.Create, partitions: 0, FromCommit('d', "Di"));
        Change(40, request with { Manifest = SampleEvents.Json(Manifest) });

        var (result, resource) = await StateAsync(key, 50);

        Assert.DoesNotContain("s3cret", result.Output, StringComparison.Ordinal);
        const string Expected = """
            {"config": {"api.token": "<redacted>", "pin.password": "<redacted>", "connection.url": "<redacted>",
                        "db.password": "${secrets:db:password}", "use.password": true, "topics": "orders"},
             "secretName": "mine", "secretRef": {"name": "theirs"},
             "env": [{"name": "API_TOKEN", "value": "<redacted>"}, {"name": "ZONE", "value": "a"}],
             "file": "zone=a\ntoken=<redacted>", "pem": "<redacted>"}
            """;
        Assert.True(JsonNode.DeepEquals(JsonNode.Parse(Expected), resource["manifest"]!["spec"]), result.Output);
    }

    [Theory]
    [InlineData("--at yesterday", "--at yesterday: expected a duration")]
    [InlineData("--at 2030-01-01T00:00:00Z", "the time is in the future")]
    [InlineData("orders", "resource orders: expected KIND/NAMESPACE/NAME")]
    public async Task Invalid_argument_is_an_error(string arguments, string expected)
    {
        var result = await _harness.RunAsync(["audit", "state", .. arguments.Split(' ')]);

        Assert.Equal(2, result.Code);
        Assert.Contains(expected, result.Error, StringComparison.Ordinal);
    }

    private static string TimeOf(int minute) => $"{SampleEvents.Noon.AddMinutes(minute):O}";

    private static CauseData FromCommit(char sha, string author) =>
        CauseData.Of(new Cause.FromCommit(SampleEvents.Commit with { Sha = new string(sha, 40), Author = author }));

    private static PlatformEvent.ChangeRequested Request(
        string id,
        ResourceKey key,
        ChangeOperation operation,
        int partitions,
        CauseData cause
    ) =>
        SampleEvents.Requested(id, key) with
        {
            Operation = operation,
            Cause = cause,
            Manifest = SampleEvents.Json($$"""{"kind":"KafkaTopic","spec":{"partitions":{{partitions}} } }"""),
        };

    /// <summary>Publishes a change that starts immediately and takes one minute.</summary>
    private void Change(int minute, PlatformEvent.ChangeRequested request)
    {
        Publish(minute, request);
        Publish(minute, new PlatformEvent.ChangeStarted(request.ChangeId, request.Resource, "worker-1", 1));
        Publish(minute + 1, new PlatformEvent.ChangeApplied(request.ChangeId, request.Resource, [], 60_000, false));
    }

    private void Publish(int minute, PlatformEvent data)
    {
        var link = EventChain.Seal(data, SampleEvents.Noon.AddMinutes(minute), "/gitopskafka", _head, null);
        _head = link.Head;
        _harness.AuditLog.Add(SampleAuditLog.Record(link, 0, _harness.AuditLog.Count));
    }

    private async Task<(CliResult Result, JsonNode Resource)> StateAsync(ResourceKey key, int minute)
    {
        var result = await _harness.RunAsync("audit", "state", key.ToString(), "--at", TimeOf(minute), "-o", "json");
        return (result, Assert.Single(JsonNode.Parse(result.Output)!["resources"]!.AsArray())!);
    }
}
