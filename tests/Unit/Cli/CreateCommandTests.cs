using GitOpsKafka.Tests.Unit.Docs;

namespace GitOpsKafka.Tests.Unit.Cli;

public sealed class CreateCommandTests : IDisposable
{
    private const string Cluster = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaCluster
        metadata: {name: shared, namespace: streaming}
        spec:
          version: 4.2.1
          controllers: {replicas: 3, storage: {ephemeral: true} }
          brokers: {replicas: 3, storage: {ephemeral: true} }
          internalTls: true
          authorization: {type: simple}
          listeners:
            - {name: clients, port: 9093, tls: true, authentication: {type: scram-sha-512}}
          tenants:
            - {namespaces: [shop], topicPrefixes: [shop.], groupPrefixes: [shop.], userPrefixes: [shop-]}
          policies:
            - name: teams
              scope: Tenant
              message: Ask the platform team.
              requiredLabels: [owner]
              topics:
                replicationFactor: {values: [3]}
                config:
                  retention.ms: {max: 3d}
              users:
                maxQuotas: {producerByteRate: 10Mi}
                forbiddenAcls:
                  - {type: topic, operations: [Delete]}

        """;

    private const string User = """
        # The storefront.
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaUser
        metadata: {name: shop-web, namespace: shop, labels: {owner: shop}}
        spec:
            clusterRef: {name: shared, namespace: streaming}
            acls:
              - resource: {type: topic, name: shop.orders}
                operations: [Read] # since INC-12

            # Agreed with the platform team.
            quotas: {producerByteRate: 1Mi}

        """;

    private static readonly string[] Target = ["-n", "shop", "--cluster", "streaming/shared", "--label", "owner=shop"];

    private readonly CliHarness _cli = new();

    public CreateCommandTests() => _cli.Write("platform/cluster.yaml", Cluster).Write("team/README.md", "");

    public void Dispose() => _cli.Dispose();

    [Fact]
    public async Task New_topic_gets_the_nearest_values_that_the_policy_allows()
    {
        var result = await CreateAsync(["topic", "shop.Orders_v1", "--partitions", "6", .. Target]);

        Assert.True(result.Code == 0, result.Error);
        Assert.Contains("retention.ms is 3d, because policy \"teams\"", result.Error, StringComparison.Ordinal);
        Assert.Equal(
            """
            apiVersion: gitopskafka.io/v1alpha1
            kind: KafkaTopic
            metadata:
              name: shop.orders-v1
              namespace: shop
              labels:
                owner: shop
            spec:
              clusterRef:
                name: shared
                namespace: streaming
              topicName: shop.Orders_v1
              partitions: 6
              config:
                retention.ms: 259200000

            """,
            _cli.Read("team/topics/shop.orders-v1.yaml")
        );
        Assert.Equal(0, (await _cli.RunAsync("validate", "team", "--among", "platform")).Code);
    }

    [Theory]
    [InlineData("payments", "1d", "[TN-02]")]
    [InlineData("shop.orders", "4d", "Ask the platform team.) [PO-05]")]
    public async Task Topic_outside_the_grant_or_a_policy_is_not_written(string name, string retention, string error)
    {
        var result = await CreateAsync(["topic", name, "--retention", retention, .. Target]);

        Assert.Equal(1, result.Code);
        Assert.Contains(error, result.Error, StringComparison.Ordinal);
        Assert.False(Directory.Exists(Path.Combine(_cli.Folder, "team", "topics")));
    }

    [Theory]
    [InlineData("--retention", "7", "use a unit")]
    [InlineData("--retention", "1M", "is not a duration")]
    [InlineData("--retention", "1w", "use a unit (d, h, m, s or ms)")]
    [InlineData("--retention-bytes", "10GB", "is not a size; use a unit (Ki, Mi, Gi")]
    [InlineData("--retention-bytes", "5000m", "is not a size")]
    [InlineData("--retention-bytes", "500", "is not a size")]
    [InlineData("--config", "retention.bytes=500m", "is not a size")]
    public async Task Retention_needs_a_known_unit(string flag, string value, string error)
    {
        var result = await CreateAsync(["topic", "shop.orders", flag, value, .. Target]);

        Assert.Equal(2, result.Code);
        Assert.Contains(error, result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Access_adds_only_the_missing_ACLs_and_keeps_the_comments()
    {
        _cli.Write("team/web.yaml", User);
        string[] access = ["access", "shop-web", "--role", "consumer", "--topic", "shop.orders", "--group", "shop.web"];

        var first = await CreateAsync(access);
        var second = await CreateAsync(access);

        Assert.True(first.Code == 0, first.Error);
        Assert.StartsWith("unchanged", second.Output, StringComparison.Ordinal);
        const string Added =
            "      - resource:\n          type: group\n          name: shop.web\n        operations:\n        - Read\n";
        Assert.Equal(
            User.Replace("INC-12\n", $"INC-12\n{Added}", StringComparison.Ordinal),
            _cli.Read("team/web.yaml")
        );
    }

    [Theory]
    [InlineData("shop.cart", true)]
    [InlineData("shop.carts", false)]
    [InlineData("shop.*", false)]
    public async Task Access_to_a_topic_without_a_manifest_gets_a_note(string topic, bool hasNote)
    {
        _cli.Write("team/web.yaml", User);
        await CreateAsync(["topic", "shop.carts", .. Target]);

        var result = await CreateAsync(["access", "shop-web", "--role", "producer", "--topic", topic]);

        Assert.True(result.Code == 0, result.Error);
        Assert.Equal(hasNote, result.Error.Contains("no manifest here declares topic", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Streams_role_omits_what_the_grant_and_the_policy_forbid()
    {
        var result = await CreateAsync([
            "user",
            "shop-sums",
            "--role",
            "streams",
            "--group",
            "shop.sums",
            "--topic",
            "shop.*",
            .. Target,
        ]);

        Assert.True(result.Code == 0, result.Error);
        Assert.Contains("may not delete processed records", result.Error, StringComparison.Ordinal);
        Assert.Contains("may not use transactions", result.Error, StringComparison.Ordinal);
        var user = _cli.Read("team/users/shop-sums.yaml");
        Assert.Contains("name: shop.sums-\n      patternType: prefixed", user, StringComparison.Ordinal);
        Assert.Contains("- Create", user, StringComparison.Ordinal);
        Assert.DoesNotContain("- Delete", user, StringComparison.Ordinal);
        Assert.Contains("producerByteRate: \"10Mi\"", user, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Existing_topic_is_edited_in_its_file()
    {
        await CreateAsync(["topic", "shop.orders", "--retention", "1d", .. Target]);
        var before = $"# Owned by checkout.\n{_cli.Read("team/topics/shop.orders.yaml")}";
        _cli.Write("team/topics/shop.orders.yaml", before);

        var result = await CreateAsync(["topic", "shop.orders", "--retention", "2d"]);

        Assert.True(result.Code == 0, result.Error);
        Assert.Equal(
            before.Replace("86400000", "172800000", StringComparison.Ordinal),
            _cli.Read("team/topics/shop.orders.yaml")
        );
    }

    [Fact]
    public async Task Edit_that_a_live_topic_would_not_allow_only_warns()
    {
        await CreateAsync(["topic", "shop.orders", "--partitions", "6", .. Target]);

        var result = await CreateAsync(["topic", "shop.orders", "--partitions", "3"]);

        Assert.True(result.Code == 0, result.Error);
        Assert.Contains("if the previous manifest is already applied", result.Error, StringComparison.Ordinal);
        Assert.Contains("partitions: 3", _cli.Read("team/topics/shop.orders.yaml"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task New_file_is_listed_in_its_kustomization()
    {
        _cli.Write("team/web.yaml", User).Write("team/kustomization.yaml", "resources:\n  - web.yaml # first\n");

        var result = await CreateAsync(["topic", "shop.orders", .. Target]);

        Assert.True(result.Code == 0, result.Error);
        Assert.Equal(
            "resources:\n  - web.yaml # first\n  - topics/shop.orders.yaml\n",
            _cli.Read("team/kustomization.yaml")
        );
    }

    [Fact]
    public async Task File_that_nothing_would_read_is_not_written()
    {
        _cli.Write("team/.sourceignore", "archive/\n");

        var result = await CreateAsync(["topic", "shop.orders", "--file", "team/archive/orders.yaml", .. Target]);

        Assert.Equal(2, result.Code);
        Assert.False(File.Exists(Path.Combine(_cli.Folder, "team", "archive", "orders.yaml")));
    }

    [Fact]
    public async Task Manifest_for_another_cluster_is_not_edited()
    {
        _cli.Write("team/web.yaml", User);

        var result = await CreateAsync(["user", "shop-web", "--cluster", "streaming/other", "--label", "tier=web"]);

        Assert.Equal(2, result.Code);
        Assert.Equal(User, _cli.Read("team/web.yaml"));
    }

    [Fact]
    public async Task Without_the_cluster_it_says_what_was_not_checked()
    {
        var result = await _cli.RunAsync([
            "create",
            "topic",
            "payments",
            "-C",
            "team",
            "--offline",
            "--dry-run",
            .. Target,
        ]);

        Assert.Equal(0, result.Code);
        Assert.Contains("the grant and the policies were not checked", result.Error, StringComparison.Ordinal);
        Assert.Contains("kind: KafkaTopic", result.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Lists_are_split_at_commas()
    {
        _cli.Write("team/web.yaml", User);

        await CreateAsync(["access", "shop-web", "--role", "producer", "--topic", "shop.a,shop.b"]);
        await CreateAsync([
            "topic",
            "shop.a",
            "--label",
            "owner=shop,tier=web",
            "--config",
            "cleanup.policy=compact,delete,segment.ms=1d",
        ]);

        Assert.Matches(@"(?s)name: shop\.a\n.*name: shop\.b\n", _cli.Read("team/web.yaml"));
        Assert.Matches("(?s)tier: web.*compact,delete.*segment.ms: 86400000", _cli.Read("team/shop.a.yaml"));
    }

    [Theory]
    [InlineData("shop.a;shop.b", "shop.web", "matches no topic")]
    [InlineData("shop.*.v1", "shop.web", "matches no topic")]
    [InlineData("shop.a", "shop.web,shop.app", "must be one ID")]
    public async Task ACL_that_would_allow_nothing_is_not_written(string topic, string group, string error)
    {
        _cli.Write("team/web.yaml", User);

        var result = await CreateAsync([
            "access",
            "shop-web",
            "--role",
            "consumer",
            "--topic",
            topic,
            "--group",
            group,
        ]);

        Assert.Contains(error, result.Error, StringComparison.Ordinal);
        Assert.Equal(User, _cli.Read("team/web.yaml"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Commands_of_the_manual_satisfy_the_policy_of_the_manual(bool isExternal)
    {
        UseClusterOfTheManual(isExternal);
        var script = FirstBlockOf("tenants.md", "sh").Replace("\\\n", "", StringComparison.Ordinal);

        foreach (var line in script.Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            var result = await CreateAsync(line.Split(' ', StringSplitOptions.RemoveEmptyEntries)[2..]);
            Assert.True(result.Code == 0, result.Error);
        }
    }

    [Theory]
    [InlineData("retention.bytes=1Gi,cleanup.policy=compact", "cleanup.policy")]
    [InlineData("cleanup.policy=delete", "retention.bytes")]
    public async Task Storage_budget_names_the_key_that_leaves_the_size_unlimited(string config, string key)
    {
        UseClusterOfTheManual(isExternal: false);

        var result = await CreateAsync(["topic", "shop.orders", "--config", config, .. Target]);

        var denial = Assert.Single(result.Error.Split('\n'), line =>
            line.EndsWith("[PO-07]", StringComparison.Ordinal)
        );
        Assert.Contains($"spec.config[{key}]: ", denial, StringComparison.Ordinal);
    }

    private static string FirstBlockOf(string guide, string language) =>
        CodeBlock.InManual().First(block => block.Page == $"docs/guides/{guide}" && block.Language == language).Text;

    private void UseClusterOfTheManual(bool isExternal)
    {
        const string External = """
            apiVersion: gitopskafka.io/v1alpha1
            kind: ExternalKafkaCluster
            metadata: {name: shared, namespace: streaming}
            spec:
              connection: {bootstrapServers: "kafka.example.com:9092"}
              mode: Manage

            """;
        var cluster = FirstBlockOf("tenants.md", "yaml");
        var grants = cluster[cluster.IndexOf("  tenants:", StringComparison.Ordinal)..];
        _cli.Write("platform/cluster.yaml", isExternal ? External + grants : cluster);
    }

    private Task<CliResult> CreateAsync(string[] args) =>
        _cli.RunAsync(["create", .. args, "-C", "team", "--among", "platform"]);
}
