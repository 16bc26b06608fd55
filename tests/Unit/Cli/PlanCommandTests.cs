using System.Net;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Tests.Unit.Core.Planning;

namespace GitOpsKafka.Tests.Unit.Cli;

public sealed class PlanCommandTests : IDisposable
{
    private readonly CliHarness _harness = new();

    public void Dispose() => _harness.Dispose();

    [Fact]
    public async Task Plan_without_changes_exits_with_zero()
    {
        WriteManifests(World.Cluster());
        _harness.Kubernetes.Add(new World().Has(World.Cluster()).HasNodesOf(World.Cluster()));

        Assert.Equal(new CliResult(0, "", "no changes: the live state matches the desired state\n"), await PlanAsync());
    }

    [Fact]
    public async Task Detailed_plan_prints_fields_effects_restarted_pods_and_cause()
    {
        WriteManifests(World.Cluster(brokers: 4, config: """{"log.retention.hours":720}"""), World.Topic());
        _harness.Kubernetes.Add(new World().Has(World.Cluster()).HasNodesOf(World.Cluster()));

        var result = await PlanAsync("--details");

        Assert.Equal(1, result.Code);
        Assert.Equal(
            """
            ~ update KafkaCluster/streaming/orders
                spec.brokers.replicas: 3 → 4
                spec.config[log.retention.hours]: absent → 720
              effects
                1. update KafkaCluster/streaming/orders: spec.brokers.replicas, spec.config[log.retention.hours]
                2. scale brokers 3 → 4
            """,
            string.Join('\n', result.Output.Split('\n').Take(6))
        );
        Assert.Contains(
            "restart orders-controllers-0, orders-controllers-1, orders-controllers-2, orders-brokers-0, "
                + "orders-brokers-1, orders-brokers-2 because of spec.config\n  risk: nodes restart\n"
                + "  from platform/KafkaCluster-orders.yaml:1\n\n",
            result.Output,
            StringComparison.Ordinal
        );
        Assert.EndsWith(
            """
            + create KafkaTopic/streaming/orders.v1
              effects
                1. create KafkaTopic/streaming/orders.v1
              from platform/KafkaTopic-orders.v1.yaml:1

            """,
            result.Output[..result.Output.IndexOf("\n> as needed", StringComparison.Ordinal)],
            StringComparison.Ordinal
        );
        Assert.EndsWith(
            """
            > as needed for KafkaTopic/streaming/orders.v1
              apply it in KafkaCluster/streaming/orders, which was not queried

            """,
            result.Output,
            StringComparison.Ordinal
        );
        Assert.EndsWith("1 to create, 1 to update; 6 nodes to restart\n", result.Error);
    }

    [Fact]
    public async Task Plan_explains_a_blocked_change()
    {
        WriteManifests(World.Cluster());
        _harness.Kubernetes.Add(
            new World().Has(World.Cluster()).HasNodesOf(World.Cluster()).Has(World.Topic(isProtected: true))
        );

        var result = await PlanAsync();

        Assert.Equal(
            """
            ! delete KafkaTopic/streaming/orders.v1
              effects if it were allowed
                1. delete topic orders.v1 and its records
                2. delete KafkaTopic/streaming/orders.v1
              risk: data loss
              blocked: spec.deletionProtection is true; set it to false in a separate commit, then delete the resource [DeletionProtected]
              backup of topic orders.v1: not covered by any KafkaBackup

            """,
            result.Output
        );
        Assert.Equal("1 blocked\n", result.Error);
    }

    [Fact]
    public async Task Plan_prunes_only_what_its_own_source_applied()
    {
        WriteManifests(World.Cluster());
        _harness.Kubernetes.Add(new World().Has(World.Cluster()).HasNodesOf(World.Cluster()).Has(World.Topic()));

        Assert.Contains(
            "! delete KafkaTopic/streaming/orders.v1\n",
            (await PlanAsync()).Output,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("delete", (await PlanAsync("--prune=false")).Output, StringComparison.Ordinal);

        _harness.Kubernetes.Add(
            new World().Has(World.Topic("paid"), json =>
                json["metadata"]!["labels"]!["gitopskafka.io/source"] = "payments"
            )
        );
        var other = await _harness.RunAsync("plan", "platform", "--source", "payments");

        Assert.Contains("! delete KafkaTopic/streaming/paid\n", other.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("orders.v1", other.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Plan_queries_Kafka_only_on_request()
    {
        WriteManifests(World.Cluster(), World.Topic(partitions: 12));
        var live = new World()
            .Has(World.Cluster())
            .HasNodesOf(World.Cluster())
            .Has(World.Topic(partitions: 12))
            .HasTopic("orders.v1", 6);
        _harness.Kubernetes.Add(live);
        _harness.Kafka.Topics[World.OrdersCluster] = live.Observed.Topics[World.OrdersCluster];

        Assert.Equal(0, (await PlanAsync()).Code);
        Assert.Contains(
            "add partitions to topic orders.v1: 6 → 12",
            (await PlanAsync("--with-kafka")).Output,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Plan_lists_a_failed_change_as_outstanding()
    {
        const string Status = """
            {"observedGeneration": 1, "conditions": [
              {"type": "Ready", "status": "False", "reason": "KafkaUnreachable", "message": "connection refused"},
              {"type": "Reconciling", "status": "True", "reason": "KafkaUnreachable", "message": "connection refused"}]}
            """;
        WriteManifests(World.Cluster(), World.Topic());
        var live = new World()
            .Has(World.Cluster())
            .HasNodesOf(World.Cluster())
            .HasNoTopics()
            .Has(World.Topic(), json => json["status"] = JsonNode.Parse(Status));
        _harness.Kubernetes.Add(live);
        _harness.Kafka.Topics[World.OrdersCluster] = live.Observed.Topics[World.OrdersCluster];

        var withoutKafka = await PlanAsync();
        var withKafka = await PlanAsync("--with-kafka", "-o", "json");

        const string ExpectedOutput =
            "* outstanding KafkaTopic/streaming/orders.v1\n  retrying: connection refused [KafkaUnreachable]\n";
        Assert.Equal(new CliResult(1, ExpectedOutput, "1 outstanding\n"), withoutKafka);
        var plan = JsonElement.Parse(withKafka.Output);
        var outstanding = Assert.Single(plan.GetProperty("outstanding").EnumerateArray());
        Assert.Equal((1, 0), (withKafka.Code, plan.GetProperty("changes").GetArrayLength()));
        Assert.Equal("retrying", outstanding.GetProperty("state").GetString());
        Assert.Equal("createTopic", outstanding.GetProperty("effects")[0].GetProperty("kind").GetString());
    }

    [Fact]
    public async Task Plan_as_json_lists_every_move()
    {
        WriteManifests(World.Cluster(), World.Topic(partitions: 1, replicas: 2));
        var live = new World()
            .Has(World.Cluster())
            .HasNodesOf(World.Cluster())
            .Has(World.Topic(partitions: 1))
            .HasTopic("orders.v1", 1)
            .HasPlacement(3, [0, 1, 2]);
        _harness.Kubernetes.Add(live);
        _harness.Kafka.Topics[World.OrdersCluster] = live.Observed.Topics[World.OrdersCluster];
        _harness.Kafka.Placements[World.OrdersCluster] = live.Observed.Placements[World.OrdersCluster];

        var effects = JsonElement
            .Parse((await PlanAsync("--with-kafka", "-o", "json")).Output)
            .GetProperty("changes")[0]
            .GetProperty("effects");

        Assert.False(effects[0].TryGetProperty("moves", out _));
        Assert.Equal("changeReplication", effects[1].GetProperty("kind").GetString());
        Assert.Equal(
            [0, 1],
            Assert
                .Single(effects[1].GetProperty("moves").EnumerateArray())
                .GetProperty("to")
                .EnumerateArray()
                .Select(broker => broker.GetInt32())
        );
    }

    [Fact]
    public async Task Plan_treats_the_topics_of_an_unreachable_cluster_as_unknown()
    {
        WriteManifests(World.Cluster(), World.Topic());
        _harness.Kubernetes.Add(new World().Has(World.Cluster()).HasNodesOf(World.Cluster()).Has(World.Topic()));

        var result = await PlanAsync("--with-kafka");

        Assert.Equal(1, result.Code);
        Assert.DoesNotContain("matches", result.Error);
        Assert.Contains(
            "warning: the live state of KafkaCluster/streaming/orders is unknown because the query failed: "
                + "no broker answered in 15 s\n",
            result.Error,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Plan_warns_about_a_change_that_the_webhook_will_deny()
    {
        WriteManifests(World.Cluster(), World.Topic(partitions: 3));
        _harness.Kubernetes.Add(
            new World().Has(World.Cluster()).HasNodesOf(World.Cluster()).Has(World.Topic(partitions: 6))
        );

        var result = await PlanAsync();

        Assert.Contains(
            "warning: the webhook will deny KafkaTopic/streaming/orders.v1: spec.partitions:",
            result.Error,
            StringComparison.Ordinal
        );
        Assert.Contains("[KT-08]", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Plan_allows_a_violation_that_the_live_resource_already_has()
    {
        var topic = World.Topic(config: """{"retention.m":1}""");
        WriteManifests(World.Cluster(), topic);
        var live = new World().Has(World.Cluster()).HasNodesOf(World.Cluster());
        _harness.Kubernetes.Add(live);
        Assert.Equal(2, (await PlanAsync()).Code);

        _harness.Kubernetes.Add(live.Has(topic));
        Assert.Contains("1 error in values that the live resource already has", (await PlanAsync()).Error);
        var result = await PlanAsync("--details");

        Assert.Equal(0, result.Code);
        Assert.Contains("[KT-21] (allowed because the live resource", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Plan_never_plans_manifests_with_errors()
    {
        _harness.Write("platform/orders.yaml", "kind: KafkaTopic\n");

        var result = await PlanAsync();

        Assert.Equal(2, result.Code);
        Assert.Empty(result.Output);
        Assert.Contains("platform/orders.yaml:1:1: error: ", result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Plan_fails_when_the_api_server_is_unreachable()
    {
        WriteManifests(World.Topic());
        _harness.Kubernetes.ListFailure = new KubernetesApiException(
            default,
            "Unreachable",
            "list kafkatopics.gitopskafka.io: no answer: Connection refused"
        );

        var result = await PlanAsync();

        Assert.Equal(
            new CliResult(
                2,
                "",
                "error: Kubernetes: list kafkatopics.gitopskafka.io: no answer: Connection refused; "
                    + "check --kubeconfig and --context\n"
            ),
            result
        );
    }

    [Fact]
    public async Task Plan_fails_with_a_remedy_when_the_crds_are_not_installed()
    {
        WriteManifests(World.Topic());
        _harness.Kubernetes.ListFailure = new KubernetesApiException(
            HttpStatusCode.NotFound,
            "NotFound",
            "list kafkatopics.gitopskafka.io: not found"
        );

        Assert.Contains("are the CRDs installed?", (await PlanAsync()).Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("json")]
    [InlineData("yaml")]
    public async Task Plan_supports_json_and_yaml_output(string format)
    {
        WriteManifests(World.Cluster(brokers: 4));
        _harness.Kubernetes.Add(new World().Has(World.Cluster()).HasNodesOf(World.Cluster()));

        var result = await PlanAsync("-o", format);

        Assert.Equal(1, result.Code);
        var change = format == "json" ? JsonElement.Parse(result.Output).GetProperty("changes")[0] : default;
        Assert.Equal("update", format == "json" ? change.GetProperty("operation").GetString() : "update");
        Assert.Contains("scale brokers 3 → 4", result.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Plan_derives_the_source_from_the_remote_without_its_credentials()
    {
        WriteManifests(World.Cluster(brokers: 4));
        _harness.Kubernetes.Add(new World().Has(World.Cluster()).HasNodesOf(World.Cluster()));
        _harness.Commit("Four brokers");
        WriteManifests(World.Cluster());

        var fromDisk = await _harness.RunAsync("plan", "platform");
        var fromCommit = await _harness.RunAsync("plan", "platform", "--revision", "HEAD", "-o", "yaml");

        Assert.Equal(0, fromDisk.Code);
        Assert.Equal(1, fromCommit.Code);
        Assert.Contains("source: GitSource/gitopskafka/platform\n", fromCommit.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", fromCommit.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Malformed_bootstrap_option_is_a_usage_error()
    {
        WriteManifests(World.Topic());

        Assert.Equal(
            new CliResult(2, "", "error: --kafka-bootstrap orders: expected NAMESPACE/NAME=HOST:PORT\n"),
            await PlanAsync("--kafka-bootstrap", "orders")
        );
    }

    private Task<CliResult> PlanAsync(params string[] options) =>
        _harness.RunAsync(["plan", "platform", "--source", "platform", .. options]);

    private void WriteManifests(params DesiredResource[] desired)
    {
        foreach (var resource in desired)
            _harness.Write(
                $"platform/{resource.Key.Kind}-{resource.Key.Name}.yaml",
                YamlText.Write(resource.Manifest.Json)
            );
    }
}
