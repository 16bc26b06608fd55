using GitOpsKafka.Core.Kinds.Undeclared;

namespace GitOpsKafka.Tests.Unit.Core.Planning;

/// <summary>Tests which changes on an external cluster are reported although no resource declares them.</summary>
public sealed class UndeclaredChangeTests
{
    private const string OnLegacy = """ "clusterRef": {"kind": "ExternalKafkaCluster", "name": "legacy"} """;
    private const string OnShared = """
        "clusterRef": {"kind": "ExternalKafkaCluster", "name": "legacy", "namespace": "streaming"}
        """;

    private static readonly ResourceKey Legacy = ExternalWorld.Key;
    private static readonly ServerApiException Denied = new(isRejection: true, "denied");

    private readonly Dictionary<ObjectKey, KubeObject> _live = [];
    private readonly Dictionary<string, TopicView> _topics = [];
    private readonly Dictionary<string, UserView> _users = [];
    private readonly Dictionary<QuotaEntity, QuotaLimits> _quotas = [];
    private readonly List<KubeObject> _retired = [];
    private string[] _unreadableTopics = [];
    private bool _areAclsDenied;
    private Baseline? _baseline;

    public UndeclaredChangeTests() => SetCluster();

    [Fact]
    public void First_scan_reports_nothing_and_each_later_change_is_reported_once()
    {
        Apply("KafkaTopic/streaming/orders", $$"""{{OnLegacy}}, "config": {"segment.ms": 1}""");
        SetTopic("orders", "segment.ms=1");
        SetTopic("old");
        _users["old"] = User(Acl("old"));
        Assert.Empty(Scan());

        SetTopic("orders", "segment.ms=2", "retention.ms=5");
        SetTopic("new");
        _users["eve"] = User(Acl("*", AclOperation.All)) with { Iterations = 4096 };
        _quotas[QuotaOf("eve")] = new() { ProducerByteRate = 10 };
        _quotas[new() { ClientId = QuotaName.Default }] = new() { RequestPercentage = 0.5 };

        Assert.Equal(
            [
                "legacy kafka.topics[new]: absent → \"present\"; kafka.topics[new].partitions: absent → \"1\"",
                "orders kafka.topics[orders].config[retention.ms]: absent → \"5\"",
                "legacy kafka.users[eve].acls: absent → \"allow All on topic *\"",
                "legacy kafka.users[eve].scram.iterations: absent → \"4096\"",
                "legacy kafka.quotas[clientId=<default> requestPercentage]: absent → \"0.5\"",
                "legacy kafka.users[eve].quotas[producerByteRate]: absent → \"10\"",
            ],
            Scan()
        );
        Assert.Empty(Scan());

        SetTopic("orders", "retention.ms=6");
        _users.Remove("old");
        Assert.Equal(
            [
                "orders kafka.topics[orders].config[retention.ms]: \"5\" → \"6\"",
                "legacy kafka.users[old].acls: \"allow Read on topic old\" → absent",
            ],
            Scan()
        );
    }

    [Fact]
    public void Denied_read_reports_no_removal_and_keeps_the_baseline()
    {
        SetTopic("orders", "retention.ms=5");
        _users["eve"] = User(Acl("orders"));
        Scan();

        _unreadableTopics = ["orders"];
        _areAclsDenied = true;
        Assert.Empty(Scan());
        Assert.Empty(Scan(new Inventory()));

        _unreadableTopics = [];
        _areAclsDenied = false;
        SetTopic("orders", "retention.ms=6");
        _users["eve"] = User(Acl("orders"), Acl("loans"));
        Assert.Equal(
            [
                "legacy kafka.topics[orders].config[retention.ms]: \"5\" → \"6\"",
                "legacy kafka.users[eve].acls: absent → \"allow Read on topic loans\"",
            ],
            Scan()
        );
    }

    [Fact]
    public void First_successful_read_after_a_denial_is_a_baseline()
    {
        SetTopic("orders", "retention.ms=5");
        _users["eve"] = User(Acl("orders"));
        _unreadableTopics = ["orders"];
        _areAclsDenied = true;
        Scan();

        _unreadableTopics = [];
        _areAclsDenied = false;

        Assert.Empty(Scan());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Creation_and_removal_of_resources_is_not_reported(bool isDeletedInKafka)
    {
        Scan();
        Apply("KafkaTopic/streaming/orders", $$"""{{OnLegacy}}, "config": {"retention.ms": 5}""");
        Apply("KafkaUser/streaming/shop", $$"""{{OnLegacy}}, "authentication": {"type": "scram-sha-512"} """);
        SetTopic("orders", "retention.ms=5", "vendor.default=1");
        _users["shop"] = User(Acl("orders")) with { Iterations = 4096 };
        Assert.Empty(Scan());

        // The resources are not retired, as after a restart.
        Remove("KafkaTopic/streaming/orders");
        Remove("KafkaUser/streaming/shop");
        if (isDeletedInKafka)
        {
            _topics.Clear();
            _users.Clear();
        }

        Assert.Empty(Scan());
        SetTopic("orders", "retention.ms=6", "vendor.default=1");
        Assert.Contains("config[retention.ms]", Assert.Single(Scan()));
    }

    [Fact]
    public void Resource_that_existed_only_between_two_scans_is_not_reported()
    {
        Scan();
        Apply("KafkaTopic/streaming/orders", OnLegacy);
        SetTopic("orders");
        _retired.Add(Remove("KafkaTopic/streaming/orders"));

        Assert.Empty(Scan());
        Assert.Empty(Scan());
    }

    [Fact]
    public void Quota_and_password_that_a_user_omits_are_reported_for_that_user()
    {
        Apply("KafkaUser/streaming/shop", $$"""{{OnLegacy}}, "quotas": {"requestPercentage": 5}""");
        Scan();

        _quotas[QuotaOf("shop")] = new() { RequestPercentage = 7, ConsumerByteRate = 1 };
        _users["shop"] = User(Acl("orders")) with { Iterations = 8192 };

        Assert.Equal(
            [
                "shop kafka.users[shop].scram.iterations: absent → \"8192\"",
                "shop kafka.users[shop].quotas[consumerByteRate]: absent → \"1\"",
            ],
            Scan()
        );
    }

    [Theory]
    [InlineData("c1", 0)]
    [InlineData("c2", 1)]
    [InlineData(null, 1)]
    public void Topic_of_another_cluster_resource_counts_if_that_resource_reached_the_same_cluster(
        string? reportedId,
        int reports
    )
    {
        Apply(
            "ExternalKafkaCluster/bank/legacy",
            $$""" "connection": {"bootstrapServers": "127.0.0.2:9092"}, "clusterId": "{{reportedId ?? "c1"}}" """,
            new JsonObject { ["clusterId"] = reportedId }
        );
        Apply("KafkaTopic/bank/loans", OnLegacy);
        Scan();

        SetTopic("loans", "retention.ms=5");

        Assert.Equal(reports, Scan().Count);
    }

    [Fact]
    public void Tenant_receives_only_its_own_topics_and_cannot_hide_others()
    {
        SetCluster(""", "tenants": [{"namespaces": ["shop"], "topicPrefixes": ["shop."]}]""");
        Apply("KafkaTopic/shop/shop.orders", OnShared);
        Apply("KafkaTopic/shop/bank.loans", $$"""{{OnShared}}, "config": {"retention.ms": 5}""");
        SetTopic("shop.orders");
        SetTopic("bank.loans");
        Scan();

        SetTopic("shop.orders", "retention.ms=5");
        SetTopic("bank.loans", "retention.ms=5");

        Assert.Equal(["legacy", "shop.orders"], Scan().Select(report => report.Split(' ')[0]));
    }

    [Fact]
    public void Internal_topics_throttles_and_Connect_topics_are_not_reported()
    {
        Apply("KafkaConnect/streaming/etl", """ "bootstrapServers": "127.0.0.1:9092" """);
        SetTopic("orders");
        Scan();

        SetTopic("orders", "leader.replication.throttled.replicas=0:1", "follower.replication.throttled.replicas=0:2");
        foreach (var name in new[] { "__remote_log_metadata", "gitopskafka-drill.orders", "etl-configs", "etl-status" })
            SetTopic(name, "cleanup.policy=compact");
        _users["*"] = User(Acl("gitopskafka-drill.orders") with { Permission = AclPermission.Deny });

        Assert.Empty(Scan());
    }

    [Fact]
    public void Connect_in_another_namespace_cannot_hide_a_topic()
    {
        Apply("KafkaConnect/apps/etl", """ "bootstrapServers": "127.0.0.1:9092" """);
        Scan();

        SetTopic("etl-configs");

        Assert.Contains("kafka.topics[etl-configs]", Assert.Single(Scan()));
    }

    [Fact]
    public void Restore_covers_its_topics_and_its_fence_until_it_has_finished()
    {
        var spec = $$"""{{OnLegacy}}, "topics": {"include": ["orders"]}, "rename": [{"from": "*", "to": "old.*"}]""";
        Scan();
        Apply("KafkaRestore/streaming/undo", spec);
        SetTopic("old.orders", "retention.ms=-1");
        SetTopic("other");
        _users["*"] = User(Acl("old.orders") with { Permission = AclPermission.Deny });
        Assert.Contains("kafka.topics[other]", Assert.Single(Scan()));

        Apply("KafkaRestore/streaming/undo", spec, new JsonObject { ["phase"] = "Completed" });
        SetTopic("old.orders", "retention.ms=5");
        _users.Clear();
        Assert.Empty(Scan());

        SetTopic("old.orders", "retention.ms=6");
        Assert.Single(Scan());
    }

    [Fact]
    public void Mirror_covers_the_topics_that_it_copies()
    {
        Apply("KafkaConnect/streaming/etl", """ "bootstrapServers": "127.0.0.1:9092" """);
        Apply(
            "KafkaMirror/streaming/copy",
            """
            "connectRef": {"name": "etl"}, "sourceRef": {"name": "west"}, "naming": "Prefixed",
            "topics": {"include": ["orders*"]}
            """
        );
        Scan();

        foreach (var name in new[] { "west.orders", "west.checkpoints.internal", "mm2-offset-syncs.west.internal" })
            SetTopic(name, "retention.ms=5");
        SetTopic("west.loans");

        Assert.Contains("kafka.topics[west.loans]", Assert.Single(Scan()));
    }

    [Fact]
    public void Names_outside_the_scope_are_ignored_and_a_wider_scope_starts_with_a_baseline()
    {
        SetCluster(
            """
            , "ownership": {"topicPrefixes": ["shop."]},
            "undeclaredChanges": {"ignoreTopics": ["*-changelog"], "ignoreUsers": ["bank-*"]}
            """
        );
        Scan();
        SetTopic("bank.loans");
        SetTopic("shop.counts-changelog");
        SetTopic("shop.orders");
        _users["bank-app"] = User(Acl("bank.loans"));
        Assert.Contains("kafka.topics[shop.orders]", Assert.Single(Scan()));

        SetCluster();
        Assert.Empty(Scan());

        _topics.Remove("bank.loans");
        Assert.Contains("kafka.topics[bank.loans]: \"present\" → absent", Assert.Single(Scan()));
    }

    [Fact]
    public void Another_cluster_ID_starts_with_a_baseline()
    {
        SetTopic("orders");
        Scan();

        SetCluster(""", "clusterId": "c2" """);
        _topics.Clear();

        Assert.Empty(Scan());
    }

    [Fact]
    public void Secret_value_reaches_neither_the_event_nor_the_baseline()
    {
        SetTopic("orders");
        Scan();

        SetTopic("orders", "remote.password=opensesame");

        Assert.Contains("config[remote.password]", Assert.Single(Scan()));
        Assert.DoesNotContain("opensesame", JsonSerializer.Serialize(_baseline));
    }

    [Fact]
    public void Changes_beyond_the_limit_of_a_scan_are_reported_by_the_next()
    {
        Scan();
        for (var number = 0; number < BaselineComparison.MaxChanges + 5; number++)
            SetTopic($"orders.{number}");

        var first = Scan();
        var second = Scan();

        Assert.Equal((BaselineComparison.MaxChanges, 5), (first.Count, second.Count));
        Assert.Empty(first.Intersect(second));
        Assert.Empty(Scan());
    }

    private static QuotaEntity QuotaOf(string user) => new() { User = new QuotaName(user) };

    private static UserView User(params AclBinding[] acls) => UserView.None with { Acls = [.. acls] };

    private static AclBinding Acl(string topic, AclOperation operation = AclOperation.Read) =>
        new(new AclResource { Type = AclResourceType.Topic, Name = topic }, operation, AclPermission.Allow, "*");

    private static string Describe(PlatformEvent.DriftDetected drift) =>
        $"{drift.Resource.Name} {string.Join("; ", drift.Deltas)}";

    private void SetCluster(string spec = "") =>
        Apply(
            Legacy.ToString(),
            $$""" "connection": {"bootstrapServers": "127.0.0.1:9092"} {{spec}} """,
            new JsonObject { ["clusterId"] = "c1" }
        );

    private void SetTopic(string name, params string[] config) =>
        _topics[name] = new TopicView(
            name,
            [new PartitionView(0, 0, [0], [0])],
            config.Select(entry => entry.Split('=')).ToImmutableSortedDictionary(pair => pair[0], pair => pair[1])
        );

    private void Apply(string resource, string spec, JsonObject? status = null)
    {
        var key = ResourceKinds.ObjectOf(ResourceKey.Parse(resource));
        var json = JsonNode.Parse(
            $$"""
            {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "{{key.Type.Kind}}",
             "metadata": {"name": "{{key.Name}}", "namespace": "{{key.Namespace}}"}, "spec": { {{spec}} } }
            """
        )!;
        if (status is not null)
            json["status"] = status;
        _live[key] = KubeObject.Of(key.Type, json);
        Assert.NotNull(LiveRelatedResources.Read(_live[key]));
    }

    private KubeObject Remove(string resource)
    {
        Assert.True(_live.Remove(ResourceKinds.ObjectOf(ResourceKey.Parse(resource)), out var live));
        return live;
    }

    private List<string> Scan()
    {
        var topics = new TopicListing(_topics.ToImmutableSortedDictionary().RemoveRange(_unreadableTopics))
        {
            Unreadable = _unreadableTopics.ToImmutableDictionary(name => name, _ => Denied),
        };
        var users = _areAclsDenied
            ? new UserListing(ImmutableSortedDictionary<string, UserView>.Empty) { AclsFailure = Denied }
            : new UserListing(_users.ToImmutableSortedDictionary());
        return Scan(new Inventory().AddTopics(topics).AddUsers(users).AddQuotas(_quotas));
    }

    private List<string> Scan(Inventory inventory)
    {
        var observed = new ObservedState(
            ResourceKinds.All.ToImmutableDictionary(
                kind => kind.Type,
                kind => _live.Where(live => live.Key.Type == kind.Type).ToImmutableDictionary()
            )
        );
        var comparison = new BaselineComparison(
            _baseline,
            inventory,
            ScanScope.Of(_live[ResourceKinds.ObjectOf(Legacy)])!,
            new DeclaredObjects(Legacy, observed, []),
            new DeclaredObjects(Legacy, observed, _retired)
        );
        _baseline = comparison.Next;
        _retired.Clear();
        return [.. comparison.Changes.SelectMany(change => change.ToEvents(Legacy, "1", observed)).Select(Describe)];
    }
}
