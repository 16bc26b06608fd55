using GitOpsKafka.Queries.History;
using GitOpsKafka.Tests.Support.Events;
using GitOpsKafka.Tests.Unit.Cli;
using Microsoft.Extensions.DependencyInjection;

namespace GitOpsKafka.Tests.Unit.Ui.Resources;

/// <summary>Tests how the console and <c>status</c> show pools, automatic actions and the disk forecast.</summary>
public sealed class AutomationPageTests : ResourceConsole
{
    [Fact]
    public async Task Cluster_page_shows_pools_actions_and_the_forecast_as_text()
    {
        await ApplyAutomatedClusterAsync("Waiting", fullInHours: 30);

        var page = await Host.GetPageAsync(ClusterUrl);

        Assert.Equal(
            [
                "spec.brokers|1 of 1|0|ephemeral",
                "fast|0 of 2|100|1Ti nvme",
                "old-disks|1 of 0|200|The pool is being removed",
            ],
            RowsOf(page, "#pools")
        );
        Assert.Equal(
            [
                $"Waiting|replace orders-brokers-0|{Markup} waiting for a quorum|–|just now",
                "Completed|grow data-0|it is full|100% available|just now",
            ],
            RowsOf(page, "#automation")
        );
        Assert.EndsWith(
            "will be full in about 30h.",
            TextOf(page.QuerySelector("#forecast")),
            StringComparison.Ordinal
        );
        Assert.Null(page.QuerySelector("#automation img"));
    }

    [Theory]
    [InlineData("Pending", 30)]
    [InlineData("Pending", 3, "DiskFillingUp")]
    [InlineData("Waiting", 30, "SelfHealingWaiting")]
    [InlineData("Recommended", -1, "SelfHealingRecommended", "DiskFillingUp")]
    public async Task Action_that_is_not_taken_and_a_near_forecast_need_attention(
        string state,
        int fullInHours,
        params string[] reasons
    )
    {
        await ApplyAutomatedClusterAsync(state, fullInHours);

        var page = await Host.GetPageAsync("/attention?type=advisory");

        Assert.Equal(reasons, page.QuerySelectorAll(".problem-facts dt.mono").Select(TextOf));
    }

    [Fact]
    public async Task Status_command_shows_the_same_facts_only_for_the_cluster()
    {
        using var cli = new CliHarness();
        cli.Kubernetes.Add(await ApplyAutomatedClusterAsync("Recommended", fullInHours: 30));
        cli.Kubernetes.Add(KubernetesFake.Topic("clicks", "{}"));

        var result = await cli.RunAsync("status", "kafkacluster/orders");

        Assert.Equal(1, result.Code);
        string[] lines =
        [
            "  pool:    fast: 0 of 2 brokers ready (100), 1Ti nvme\n",
            "  disk:    volume 0 of orders-brokers-0 will be full ",
            "  action:  Completed: grow data-0, because it is full; client impact: 100% available (",
            "SelfHealingRecommended in KafkaCluster/streaming/orders\n",
        ];
        Assert.All(lines, line => Assert.Contains(line, result.Output, StringComparison.Ordinal));
        var json = (await cli.RunAsync("status", "kafkacluster/orders", "-o", "json")).Output;
        Assert.Contains("\"diskForecast\"", json, StringComparison.Ordinal);
        var topic = (await cli.RunAsync("status", "kafkatopic/clicks")).Output;
        Assert.DoesNotContain("SelfHealing", topic, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Automatic_change_shows_its_reason_and_can_be_filtered()
    {
        var log = new HistoryLog(Host.Services.GetRequiredService<AuditIndex>()) { Now = Now };
        var commit = log.Observe("Add a cluster");
        log.Apply(HistoryLog.RequestOf(commit, Orders));
        var cause = CauseData.Of(new Cause.FromKubectl(commit, ["gitopskafka-replace"]) { Reason = Markup });
        var id = log.Apply(HistoryLog.RequestOf(commit, Orders, partitions: 7) with { Cause = cause });

        var row = Assert.Single(
            (await Host.GetPageAsync("/changes?cause=automatic")).QuerySelectorAll(".changes > li")
        );

        Assert.Contains($"automatic because {Markup}", TextOf(row), StringComparison.Ordinal);
        foreach (var url in new[] { $"/changes/{id}", "/" })
            Assert.Contains($"because {Markup}", TextOf((await Host.GetPageAsync(url)).Body), StringComparison.Ordinal);
    }

    private Task<KubeObject> ApplyAutomatedClusterAsync(string state, int fullInHours) =>
        ApplyAsync(
            $"{Orders}",
            """
            "version": "4.2.1", "controllers": { "replicas": 1 }, "brokers": { "replicas": 1 },
            "brokerPools": [{ "name": "fast", "firstId": 100, "replicas": 2,
                              "storage": { "volumes": [{ "id": 0, "size": "1Ti", "class": "nvme" }] } }]
            """,
            $$"""
            "conditions": [{{Ready()}}],
            "nodes": [{ "pod": "orders-brokers-0", "id": 0, "role": "broker", "state": "Ready" },
                      { "pod": "orders-brokers-fast-0", "id": 100, "role": "broker", "state": "Pending" },
                      { "pod": "orders-brokers-old-disks-0", "id": 200, "role": "broker", "state": "Ready" }],
            "diskForecast": { "pod": "orders-brokers-0", "volume": 0, "fullAt": "{{Now.AddHours(fullInHours):O}}" },
            "automation": {
              "actions": [
                { "feature": "SelfHealing", "state": "{{state}}", "action": "replace orders-brokers-0",
                  "reason": "{{Markup}}", "waitingFor": "a quorum", "since": "{{Now:O}}" },
                { "feature": "VolumeGrowth", "state": "Requested", "action": "grow data-0", "reason": "it is full",
                  "since": "{{Now:O}}" }],
              "results": [
                { "feature": "VolumeGrowth", "outcome": "Completed", "action": "grow data-0", "reason": "it is full",
                  "clientImpact": "100% available", "requestedAt": "{{Now:O}}", "endedAt": "{{Now:O}}" }] }
            """
        );
}
