using GitOpsKafka.Queries;
using GitOpsKafka.Queries.Diagnosis;
using GitOpsKafka.Queries.History;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Ui;

/// <summary>Checks that <c>status</c> and the console agree on what is a problem and what is in progress.</summary>
public sealed class ClassificationTests : IAsyncLifetime
{
    private const string Cluster = "KafkaCluster/streaming/orders";
    private const string Topic = "KafkaTopic/streaming/invoices";
    private const string InProgress = "inProgress";

    private UiTestHost _host = null!;

    public async Task InitializeAsync()
    {
        _host = await UiTestHost.StartAsync();
        _host.Services.GetRequiredService<AuditIndex>().ReportLive();
    }

    public async Task DisposeAsync() => await _host.DisposeAsync();

    [Theory]
    [InlineData("NodesNotReady", 1, 100, "UnderReplicated", "unhealthy")]
    [InlineData("NodesNotReady", 1, 10, "UnderReplicated", "unhealthy")]
    [InlineData("NodesNotReady", 1, 100, null, "unhealthy")]
    [InlineData("NodesNotReady", 1, 10, null, InProgress)]
    [InlineData("Progressing", 1, 100, "UnderReplicated", InProgress)]
    [InlineData("Progressing", 1, 100, "VotersLag", InProgress)]
    [InlineData("NodesOutdated", 1, 100, "UnderReplicated", InProgress)]
    [InlineData("PartitionsMoving", 0, 3600, "UnderReplicated", InProgress)]
    [InlineData("Progressing", 2, 100, "UnderReplicated", "unhealthy")]
    [InlineData("Progressing", 1, 3600, "UnderReplicated", "unhealthy")]
    [InlineData("Progressing", 1, 100, "OfflinePartitions", "unhealthy")]
    [InlineData("Progressing", 1, 100, "MajorityLost", "unhealthy")]
    [InlineData("Progressing", 1, 100, "DiskNearlyFull", "unhealthy")]
    public async Task Outage_is_a_problem_unless_the_running_change_explains_it(
        string reason,
        int nodesDown,
        int seconds,
        string? check,
        string expected
    )
    {
        await ApplyClusterAsync(0, "Ready True AllNodesReady");
        Advance(3600);
        string[] checks = check is null ? [] : [$"PartitionsHealthy False {check}"];
        await ApplyClusterAsync(nodesDown, [$"Ready Unknown {reason}", $"Reconciling True {reason}", .. checks]);
        Advance(seconds);

        await AssertBothAsync(Cluster, expected);
    }

    [Fact]
    public async Task First_start_of_a_cluster_and_its_topic_is_in_progress()
    {
        await ApplyClusterAsync(
            3,
            "Ready Unknown NodesNotReady",
            "Reconciling True NodesNotReady",
            "QuorumHealthy False MajorityLost"
        );
        await ApplyTopicAsync("Ready False KafkaUnreachable", "Reconciling True KafkaUnreachable");
        Advance(180);

        await AssertBothAsync(Cluster, InProgress);
        await AssertBothAsync(Topic, InProgress);
        var overview = await _host.GetPageAsync("/");
        Assert.Equal("No problems so far", overview.QuerySelector("#attention .empty-title")?.TextContent);
    }

    [Theory]
    [InlineData("Ready True AllNodesReady")]
    [InlineData("Ready False DeadlineExceeded", "Stalled True DeadlineExceeded")]
    public async Task Topic_that_cannot_reach_a_cluster_that_is_not_starting_has_failed(params string[] cluster)
    {
        await ApplyClusterAsync(0, cluster);
        await ApplyTopicAsync("Ready False KafkaUnreachable", "Reconciling True KafkaUnreachable");
        Advance(180);

        await AssertBothAsync(Topic, "failed");
    }

    [Fact]
    public async Task Check_from_the_last_step_of_a_change_is_a_problem_only_if_it_persists()
    {
        var duringRestart = Condition("PartitionsHealthy False UnderReplicated");
        await ApplyClusterAsync(1, "Ready Unknown Progressing", "Reconciling True Progressing");
        Advance(30);
        await ApplyAsync(Cluster, [], [Condition("Ready True AllNodesReady"), duringRestart]);

        await AssertBothAsync(Cluster, InProgress);
        Advance(61);
        await AssertBothAsync(Cluster, "unhealthy");
    }

    private static string? TypeIn(JsonElement list, string resource) =>
        list.GetProperty("items")
            .EnumerateArray()
            .Where(item => item.GetProperty("resource").GetString() == resource)
            .Select(item => item.GetProperty("type").GetString())
            .SingleOrDefault();

    private async Task AssertBothAsync(string resource, string expected)
    {
        var key = ResourceKey.Parse(resource);
        var diagnoser = new ResourceDiagnoser(_host.Kubernetes, _host.Time);
        var ofAll = await diagnoser.DiagnoseAllAsync(null, default);
        var ofOne = await diagnoser.DiagnoseAsync(key, default);
        var page = await _host.GetJsonAsync("/attention");

        Assert.Equal(expected, TypeIn(page.GetProperty(expected == InProgress ? InProgress : "resources"), resource));
        var findings = ofAll.FindAll(finding => finding.Resource == key);
        Assert.Equal(findings, ofOne.Findings.Where(finding => finding.Resource == key));
        Assert.NotEmpty(findings);
        Assert.Equal(expected == InProgress, findings.TrueForAll(finding => finding.InProgress));
        Assert.Equal(expected != InProgress, findings.Exists(finding => finding.Level == StatusLevel.Error));
    }

    private void Advance(int seconds) => _host.Time.Advance(TimeSpan.FromSeconds(seconds));

    /// <param name="text">A type, a status and a reason, separated by spaces. The condition begins now.</param>
    private JsonObject Condition(string text)
    {
        var words = text.Split(' ');
        return new JsonObject
        {
            ["type"] = words[0],
            ["status"] = words[1],
            ["reason"] = words[2],
            ["message"] = "details",
            ["lastTransitionTime"] = _host.Time.GetUtcNow(),
        };
    }

    private Task ApplyTopicAsync(params string[] conditions) => ApplyAsync(Topic, [], conditions.Select(Condition));

    private Task ApplyClusterAsync(int nodesDown, params string[] conditions)
    {
        var nodes = Enumerable
            .Range(0, 3)
            .Select(id => new JsonObject
            {
                ["pod"] = $"orders-brokers-{id}",
                ["id"] = id,
                ["role"] = "combined",
                ["state"] = id < nodesDown ? "NotReady" : "Ready",
            });
        return ApplyAsync(
            Cluster,
            new JsonObject { ["nodes"] = new JsonArray([.. nodes]) },
            conditions.Select(Condition)
        );
    }

    private async Task ApplyAsync(string resource, JsonObject status, IEnumerable<JsonObject> conditions)
    {
        var key = ResourceKey.Parse(resource);
        status["conditions"] = new JsonArray([.. conditions]);
        var spec = resource == Topic ? """{"clusterRef": {"name": "orders"}}""" : "{}";
        await _host.ApplyAsync(
            $$"""
            {"kind": "{{key.Kind}}", "metadata": {"name": "{{key.Name}}", "namespace": "{{key.Namespace}}"},
             "spec": {{spec}}, "status": {{status.ToJsonString()}} }
            """
        );
    }
}
