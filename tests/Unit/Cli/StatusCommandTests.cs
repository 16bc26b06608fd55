using System.Net;
using GitOpsKafka.Core.Kinds.Clusters.Rolling;
using GitOpsKafka.Queries.Diagnosis;

namespace GitOpsKafka.Tests.Unit.Cli;

public sealed class StatusCommandTests : IDisposable
{
    private static readonly string Ready = Condition("Ready", "True", "Ready", "up to date");

    private readonly CliHarness _cli = new();

    public StatusCommandTests()
    {
        Add("GitSource/gitopskafka/platform", Ready);
        Add("KafkaCluster/streaming/main", Ready);
        Add("KafkaTopic/streaming/orders", Ready);
        var @namespace = JsonNode.Parse("""{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"streaming"}}""");
        _cli.Kubernetes.Add(KubeObject.Of(ResourceType.Namespaces, @namespace!.AsObject()));
    }

    public void Dispose() => _cli.Dispose();

    [Fact]
    public async Task Ready_resource_has_no_findings() =>
        Assert.Equal(
            new CliResult(
                0,
                "KafkaTopic/streaming/orders: ready\n  source:  GitSource/gitopskafka/platform\n  commit:  aaaaaaaa\n",
                ""
            ),
            await _cli.RunAsync("status", "kafkatopic/orders")
        );

    [Theory]
    [InlineData("CaughtUp", "False", "RecordsSkipped", 1)]
    [InlineData("CaughtUp", "False", "MirrorStalled", 1)]
    [InlineData("OffsetsSynced", "False", "GroupAheadInTarget", 1)]
    [InlineData("CaughtUp", "False", "MirrorBehind", 0)]
    [InlineData("CaughtUp", "Unknown", "RecordsUnverified", 0)]
    public async Task Mirror_that_waits_for_a_user_is_a_finding(string type, string status, string reason, int code)
    {
        Add("KafkaMirror/streaming/legacy", Ready, Condition(type, status, reason, "the details"));

        var result = await _cli.RunAsync("status", "-A");

        Assert.Equal(code, result.Code);
        Assert.Equal(code == 1, result.Output.Contains($"{reason} in KafkaMirror", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Cluster_with_a_canary_shows_its_service_levels()
    {
        var cluster = Resource("KafkaCluster/streaming/measured", Ready).ToNode();
        cluster["status"]!["sla"] = JsonNode.Parse(
            """
            {"window": "30d", "availability": "99.982%", "latencyP99": "12ms", "availabilityBudgetRemaining": "82%",
             "lostRecords": 0, "lastChange": "from commit aaaaaaaa: 100% available"}
            """
        );
        _cli.Kubernetes.Add(KubeObject.Of(ResourceKinds.Get("KafkaCluster").Type, cluster));

        var result = await _cli.RunAsync("status", "kafkacluster/measured");

        Assert.Equal(0, result.Code);
        Assert.EndsWith(
            """
              sla:     99.982% available, p99 12ms, 0 lost in 30d
              budget:  82% left for availability
              change:  from commit aaaaaaaa: 100% available

            """,
            result.Output,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("Blocked", "True", "the topic has 6 partitions")]
    [InlineData("DiskHealthy", "False", "the topic has 4 partitions")]
    public async Task Problem_that_two_conditions_report_is_one_finding(string type, string status, string message)
    {
        Add(
            "KafkaTopic/streaming/orders",
            Condition("Ready", "False", "PartitionsCannotDecrease", "the topic has 4 partitions"),
            Condition(type, status, "PartitionsCannotDecrease", message)
        );

        var result = await _cli.RunAsync("status", "topic", "orders");

        var finding = Assert.Single(result.Output.Split('\n'), line =>
            line.StartsWith("  message:", StringComparison.Ordinal)
        );
        Assert.EndsWith(message, finding, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Remedy_for_a_paused_change_is_not_to_wait()
    {
        var reconciling = Condition("Reconciling", "True", "Progressing", "the change is paused");
        var ready = Condition("Ready", "Unknown", "Progressing", "the change is paused");
        var cluster = Resource("KafkaCluster/streaming/paused", reconciling, ready);
        var json = cluster.ToNode();
        json["status"]!["conditions"]![0]!["details"] = new JsonObject
        {
            ["remedy"] = ClusterGateFacts.PausedRestarts.Message,
        };
        _cli.Kubernetes.Add(KubeObject.Of(cluster.Key.Type, json));

        var result = await _cli.RunAsync("status", "kafkacluster", "paused");

        Assert.Contains($"remove the annotation {MetadataKeys.Paused}", result.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Unknown", "NodesNotReady")]
    [InlineData("Unknown", "Progressing")]
    [InlineData("False", "DeadlineExceeded")]
    public async Task Remedy_for_a_failing_pod_is_its_next_step(string status, string reason)
    {
        const string Cause = "2 of 3 nodes are ready; cause: pod main-brokers-1 ran out of memory";
        var problem = new PodProblem("OutOfMemory", "pod main-brokers-1 ran out of memory", "raise the limit");
        var ready = Condition("Ready", status, reason, "2 of 3 nodes are ready");
        var written = PodCauses.AddTo(JsonElement.Parse($$"""{"conditions":[{{ready}}]}"""), [problem]);
        Add("KafkaCluster/streaming/main", written.GetProperty("conditions")[0].GetRawText());

        var result = await _cli.RunAsync("status", "kafkacluster", "main");

        Assert.Equal(1, result.Code);
        Assert.Contains($"  message: {Cause}\n", result.Output, StringComparison.Ordinal);
        Assert.Contains("  remedy:  Raise the limit.\n", result.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Causes_in_the_resource_its_parent_and_its_source_are_explained()
    {
        var blocked = Condition("Blocked", "True", "PartitionsCannotDecrease", "the topic has 6 partitions");
        Add("KafkaTopic/streaming/orders", Ready, blocked);
        Add("KafkaCluster/streaming/main", Ready, Condition("DiskHealthy", "False", "DiskNearlyFull", "91% used"));
        Add("GitSource/gitopskafka/platform", Condition("Ready", "False", "RepositoryEmpty", "no commits"));

        var result = await _cli.RunAsync("status", "topic", "orders");

        Assert.Equal(1, result.Code);
        Assert.Equal(
            """
            KafkaTopic/streaming/orders: blocked
              source:  GitSource/gitopskafka/platform
              commit:  aaaaaaaa

            PartitionsCannotDecrease in KafkaTopic/streaming/orders
              message: the topic has 6 partitions
              since:   2026-03-01 12:00:00Z (3h ago)
              remedy:  Raise spec.partitions. Deleting and recreating the topic also works, but loses its records.

            DiskNearlyFull in KafkaCluster/streaming/main
              message: 91% used
              since:   2026-03-01 12:00:00Z (3h ago)
              remedy:  Expand the volumes (see 'gitopskafka docs guides/storage.md#expand-volumes').

            RepositoryEmpty in GitSource/gitopskafka/platform
              message: no commits
              since:   2026-03-01 12:00:00Z (3h ago)
              remedy:  Push a commit.

            """,
            result.Output
        );
    }

    [Fact]
    public async Task Missing_parent_and_missing_status_are_reported_as_json()
    {
        Add("KafkaTopic/payments/invoices");

        var result = await _cli.RunAsync("status", "KafkaTopic/payments/invoices", "-o", "json");

        Assert.Equal(1, result.Code);
        Assert.Equal(
            ["warning NoStatus KafkaTopic/payments/invoices", "error NotFound KafkaCluster/payments/main"],
            Findings(result)
        );
    }

    [Theory]
    [InlineData("deletionTimestamp", "\"2026-03-01T14:00:00Z\"", "Deleting")]
    [InlineData("generation", "3", "StatusOutdated")]
    [InlineData("annotations", """{"gitopskafka.io/suspend":"true"}""", "Suspended")]
    public async Task Metadata_is_explained(string field, string value, string reason)
    {
        var live = Resource("KafkaTopic/streaming/orders", Ready);
        var json = live.ToNode();
        json["metadata"]![field] = JsonNode.Parse(value);
        _cli.Kubernetes.Add(KubeObject.Of(live.Key.Type, json));

        var result = await _cli.RunAsync("status", "topic/orders", "-o", "json");

        Assert.Equal([$"warning {reason} KafkaTopic/streaming/orders"], Findings(result));
    }

    [Fact]
    public async Task Suspension_and_the_change_that_it_blocks_are_one_finding()
    {
        var blocked = Condition("Blocked", "True", "Paused", "the change risks data loss; this resource is suspended");
        var live = Resource("KafkaTopic/streaming/edited", Ready, blocked);
        var json = live.ToNode();
        json["metadata"]!["annotations"]!["gitopskafka.io/suspend"] = "true";
        _cli.Kubernetes.Add(KubeObject.Of(live.Key.Type, json));

        var result = await _cli.RunAsync("status", "topic/edited", "-o", "json");

        Assert.Equal(["error Suspended KafkaTopic/streaming/edited"], Findings(result));
        Assert.Contains("a change is waiting: the change risks data loss", result.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Misspelled_namespace_is_an_error() =>
        Assert.Equal(
            new CliResult(2, "", "error: namespace straeming does not exist; check -n, or use -A\n"),
            await _cli.RunAsync("status", "-n", "straeming")
        );

    [Fact]
    public async Task Repository_of_an_installation_in_another_namespace_is_checked()
    {
        var stalled = Condition("Ready", "False", "RevisionRejected", "commit aaaaaaaa was rejected");
        var configMap = JsonNode.Parse(
            """
            {"apiVersion": "v1", "kind": "ConfigMap", "data": {"name": "kafka"}, "metadata": {"namespace": "tools",
             "name": "gitopskafka-repository", "labels": {"gitopskafka.io/cluster": "repository.gitopskafka"}}}
            """
        )!;
        configMap["data"]!["status"] = $$"""{"observedGeneration": 1, "conditions": [{{stalled}}]}""";
        _cli.Kubernetes.Add(KubeObject.Of(ResourceType.ConfigMaps, configMap.AsObject()));

        var result = await _cli.RunAsync("status", "-A", "-o", "json");

        Assert.Equal(["error RevisionRejected GitSource/tools/kafka"], Findings(result));
    }

    [Fact]
    public async Task Without_a_resource_everything_that_needs_attention_is_listed()
    {
        Assert.Equal(
            new CliResult(0, "", "nothing needs attention in namespace streaming\n"),
            await _cli.RunAsync("status")
        );
        Add("KafkaTopic/payments/invoices", Condition("Ready", "False", "KafkaUnreachable", "timed out"));
        Add("GitSource/gitopskafka/platform", Condition("Ready", "Unknown", "Reading", "reading"));

        var local = await _cli.RunAsync("status", "-o", "json");
        var all = await _cli.RunAsync("status", "-A", "-o", "json");

        Assert.Equal(["warning Reading GitSource/gitopskafka/platform"], Findings(local));
        Assert.Equal(
            ["warning Reading GitSource/gitopskafka/platform", "error KafkaUnreachable KafkaTopic/payments/invoices"],
            Findings(all)
        );
    }

    [Fact]
    public async Task Source_that_RBAC_hides_is_a_note_and_not_a_failure()
    {
        _cli.Kubernetes.ListFailure = new KubernetesApiException(HttpStatusCode.Forbidden, "Forbidden", "forbidden");

        var result = await _cli.RunAsync("status", "topic/refunds", "-n", "gitopskafka", "-o", "json");

        Assert.Equal(
            ["error NotFound KafkaTopic/gitopskafka/refunds", "neutral AccessDenied GitSource/gitopskafka/*"],
            Findings(result)
        );
    }

    [Fact]
    public async Task Resources_of_a_deleted_namespace_are_named()
    {
        var missing = Condition(
            "Ready",
            "False",
            "ResourcesMissing",
            "Git declares 41 resources that the cluster lacks"
        );
        var source = Resource("GitSource/gitopskafka/platform", missing).ToNode();
        source["status"]!["missingCount"] = 41;
        source["status"]!["missing"] = JsonNode.Parse(
            """
            [{"namespace": "payments", "kind": "KafkaTopic", "reason": "ResourceDeleted",
              "count": 41, "names": ["invoices"]}]
            """
        );
        _cli.Kubernetes.Add(KubeObject.Of(ResourceKinds.Get("GitSource").Type, source));
        const string Summary = "error ResourcesMissing GitSource/gitopskafka/platform";
        const string Named = "error ResourceDeleted KafkaTopic/payments/invoices";
        const string Rest = "error ResourceDeleted KafkaTopic/payments/*";

        var all = await _cli.RunAsync("status", "-A", "-o", "json");

        Assert.Equal(1, all.Code);
        Assert.Equal([Summary, Named, Rest], Findings(all));
        Assert.Matches("(?s)namespace payments does not exist.*disaster-recovery.*40 more", all.Output);
        Assert.Equal([Summary, Named, Rest], await FindingsAsync("source/gitopskafka/platform"));
        Assert.Equal([Named, Rest], await FindingsAsync("-n", "payments"));
        Assert.Equal([Named], await FindingsAsync("topic/payments/invoices"));
        Assert.Equal(
            ["error NotFound KafkaTopic/payments/refunds", Rest],
            await FindingsAsync("topic/payments/refunds")
        );
        Assert.Empty(await FindingsAsync("-n", "streaming"));
        Assert.Empty(await FindingsAsync("topic/orders"));
    }

    [Fact]
    public async Task Health_that_could_not_be_checked_is_one_finding()
    {
        Add(
            "KafkaCluster/streaming/main",
            Ready,
            Condition("PartitionsHealthy", "Unknown", "KafkaUnreachable", "Kafka did not respond"),
            Condition("DiskHealthy", "Unknown", "KafkaUnreachable", "Kafka did not respond")
        );

        Assert.Equal(["warning KafkaUnreachable KafkaCluster/streaming/main"], await FindingsAsync("-A"));
        Assert.Equal(1, (await _cli.RunAsync("status", "topic/orders")).Code);
    }

    [Theory]
    [InlineData("gitopskafka-reconciler", "ReconcilerNotRunning")]
    [InlineData("gitopskafka-worker", "WorkerNotRunning")]
    public async Task Status_is_unknown_a_minute_after_the_last_renewal_of_a_Lease(string name, string reason)
    {
        AddLease(name);
        var whileRunning = await FindingsAsync("-A");
        _cli.Time.Advance(TimeSpan.FromSeconds(61));

        var topic = await _cli.RunAsync("status", "topic/orders");

        Assert.Empty(whileRunning);
        Assert.Equal([$"error {reason} GitSource/gitopskafka/*"], await FindingsAsync("-A"));
        Assert.Equal([$"error {reason} GitSource/gitopskafka/*"], await FindingsAsync("-n", "streaming"));
        Assert.Equal(1, topic.Code);
        Assert.StartsWith("KafkaTopic/streaming/orders: unknown\n", topic.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Full_spool_of_a_worker_is_a_finding_until_its_Lease_is_a_minute_old()
    {
        AddLease("gitopskafka-worker-spool");

        Assert.Equal(["error SpoolFull GitSource/gitopskafka/*"], await FindingsAsync("-A"));
        Assert.Equal(1, (await _cli.RunAsync("status", "topic/orders")).Code);
        _cli.Time.Advance(TimeSpan.FromSeconds(61));
        Assert.Empty(await FindingsAsync("-A"));
    }

    [Fact]
    public async Task Leases_of_the_installation_that_applied_the_resources_decide()
    {
        Add("GitSource/team-b/apps", Ready);
        var cluster = Resource("KafkaCluster/team-b/main", Ready).ToNode();
        cluster["metadata"]!["labels"]![MetadataKeys.Source] = "team-b_apps";
        _cli.Kubernetes.Add(KubeObject.Of(ResourceKinds.Get("KafkaCluster").Type, cluster));
        AddLease("gitopskafka-reconciler");
        AddLease("gitopskafka-worker", "team-b");
        _cli.Time.Advance(TimeSpan.FromSeconds(61));

        Assert.Equal(["error WorkerNotRunning GitSource/team-b/*"], await FindingsAsync("-n", "team-b"));
    }

    [Fact]
    public async Task Lease_of_an_uninstalled_installation_has_a_remedy()
    {
        AddLease("gitopskafka-worker", "old");
        _cli.Time.Advance(TimeSpan.FromSeconds(61));

        var result = await _cli.RunAsync("status", "-A", "-o", "json");

        Assert.Contains("kubectl -n old delete lease gitopskafka-worker", result.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Old_heartbeat_of_run_is_a_finding_until_an_installation_takes_over()
    {
        var configMap = JsonNode.Parse(
            """
            {"apiVersion": "v1", "kind": "ConfigMap", "data": {"name": "laptop"},
             "metadata": {"namespace": "gitopskafka",
             "name": "gitopskafka-repository", "labels": {"gitopskafka.io/cluster": "repository.gitopskafka"}}}
            """
        )!;
        configMap["data"]!["status"] = $$"""{"observedGeneration": 1, "conditions": [{{Ready}}]}""";
        _cli.Kubernetes.Add(KubeObject.Of(ResourceType.ConfigMaps, configMap));
        AddLease("gitopskafka-run", renewedAt: "14:00");

        var killed = await FindingsAsync("-A");
        AddLease("gitopskafka-reconciler");
        AddLease("gitopskafka-worker");

        Assert.Equal(
            ["error ReconcilerNotRunning GitSource/gitopskafka/*", "error WorkerNotRunning GitSource/gitopskafka/*"],
            killed
        );
        Assert.Empty(await FindingsAsync("-A"));
    }

    [Fact]
    public async Task Resources_from_Git_without_any_reconciler_are_a_finding()
    {
        using var cli = new CliHarness();
        cli.Kubernetes.Add(Resource("KafkaCluster/streaming/main", Ready));

        var result = await cli.RunAsync("status", "-A", "-o", "json");

        Assert.Equal(1, result.Code);
        Assert.Equal(["warning ReconcilerNotRunning GitSource/gitopskafka/platform"], Findings(result));
    }

    [Fact]
    public void Same_reason_has_a_remedy_for_each_section()
    {
        Assert.Equal("Rename the GitSource.", Remedies.Find("NameTaken", Remedies.Sources));
        Assert.StartsWith(
            "Find out who owns the object",
            Remedies.Find("NameTaken", Remedies.Failures),
            StringComparison.Ordinal
        );
        Assert.Null(Remedies.Find("NameTaken", Remedies.Blocks));
    }

    [Theory]
    [InlineData(Remedies.Blocks)]
    [InlineData(Remedies.Failures)]
    public void Reason_of_a_policy_has_a_remedy_as_a_block_and_as_a_failure(string section) =>
        Assert.Contains("gitopskafka plan", Remedies.Find("PolicyViolated", section), StringComparison.Ordinal);

    private static string[] Findings(CliResult result) =>
        [
            .. JsonElement
                .Parse(result.Output)
                .GetProperty("findings")
                .EnumerateArray()
                .Select(item =>
                    $"{item.GetProperty("level")} {item.GetProperty("reason")} {item.GetProperty("resource")}"
                ),
        ];

    private static string Condition(string type, string status, string reason, string message) =>
        $$"""
            {"type":"{{type}}","status":"{{status}}","reason":"{{reason}}","message":"{{message}}",
             "lastTransitionTime":"2026-03-01T12:00:00Z"}
            """;

    private static KubeObject Resource(string name, params string[] conditions)
    {
        var key = ResourceKinds.ObjectOf(ResourceKey.Parse(name));
        var json = $$"""
            {"metadata":{"name":"{{key.Name}}","namespace":"{{key.Namespace}}","generation":2,
               "labels":{"gitopskafka.io/source":"platform"},"annotations":{"gitopskafka.io/commit":"aaaaaaaabbbb"} },
             "spec":{"clusterRef":{"name":"main"} },
             "status":{"observedGeneration":2,"conditions":[{{string.Join(',', conditions)}}]} }
            """;
        return KubeObject.Of(key.Type, JsonElement.Parse(json));
    }

    private async Task<string[]> FindingsAsync(params string[] arguments) =>
        Findings(await _cli.RunAsync(["status", .. arguments, "-o", "json"]));

    private void AddLease(string name, string @namespace = "gitopskafka", string renewedAt = "15:00")
    {
        var lease = JsonNode.Parse(
            $$"""
            {"metadata": {"name": "{{name}}", "namespace": "{{@namespace}}",
               "labels": {"app.kubernetes.io/name": "gitopskafka"} },
             "spec": {"leaseDurationSeconds": 15, "renewTime": "2026-03-01T{{renewedAt}}:00.000000Z"} }
            """
        )!;
        _cli.Kubernetes.Add(KubeObject.Of(ResourceType.Leases, lease));
    }

    private void Add(string name, params string[] conditions) => _cli.Kubernetes.Add(Resource(name, conditions));
}
