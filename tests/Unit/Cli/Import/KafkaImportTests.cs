using GitOpsKafka.Cli.Import.Live;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.Unit.Cli.Import;

/// <summary>Tests <c>import --from kafka</c> with a fake cluster.</summary>
public sealed class KafkaImportTests : IDisposable
{
    private static readonly ServerApiException Denied = new(isRejection: true, "describe: AuthorizationFailed");

    private readonly FakeCluster _kafka = new();
    private readonly CliHarness _cli = new();

    public KafkaImportTests() => _cli.UnmanagedKafka = _kafka;

    public void Dispose() => _cli.Dispose();

    [Fact]
    public async Task Cluster_is_pinned_and_observed_and_its_password_is_written_nowhere()
    {
        _cli.Write(
            "client.properties",
            """
            bootstrap.servers=127.0.0.1:9093
            security.protocol=SASL_SSL
            sasl.mechanism=SCRAM-SHA-512
            sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required \
              username="o'brien" password="hunter2";
            """
        );

        var result = await _cli.RunAsync("import", "out", "--command-config", "client.properties", "--name", "legacy");

        Assert.Equal((0, ""), (result.Code, result.Error));
        Assert.EndsWith(
            """
            spec:
              connection:
                bootstrapServers: "127.0.0.1:9093"
                tls: {}
                authentication:
                  type: scram-sha-512
                  secretRef:
                    name: legacy-credentials
              clusterId: c1
              mode: Observe
              deletionDelay: "24h"

            """,
            _cli.Read("out/clusters/legacy.yaml")
        );
        Assert.Contains(
            @"kubectl -n kafka create secret generic legacy-credentials '--from-literal=username=o'\''brien' "
                + "--from-file=password=/dev/stdin",
            result.Output
        );
        Assert.DoesNotContain("hunter2", result.Output);
    }

    [Fact]
    public async Task Expected_server_name_replaces_disabled_host_name_verification()
    {
        using var ca = new CertificateAuthority("legacy");
        _cli.Write("ca.crt", ca.CertificatePem);
        _cli.Write(
            "client.properties",
            $"security.protocol=SSL\nssl.endpoint.identification.algorithm=\nssl.ca.location={_cli.Folder}/ca.crt"
        );

        var disabled = await ImportAsync("--kafka-config", "client.properties", "--dry-run");
        var named = await ImportAsync("--kafka-config", "client.properties", "--tls-server-name", "kafka.example.com");

        Assert.Equal((1, 0), (disabled.Code, named.Code));
        Assert.Contains("with --tls-server-name", disabled.Output);
        Assert.Contains("serverName: kafka.example.com\n", _cli.Read("out/clusters/external.yaml"));
    }

    [Fact]
    public async Task Acls_are_grouped_by_principal_and_resource()
    {
        _kafka.AddUser(
            "CN=billing",
            new QuotaLimits { ProducerByteRate = 10 << 20 },
            Acl(AclOperation.Describe),
            Acl(AclOperation.Read),
            Acl(AclOperation.Read) with
            {
                Permission = AclPermission.Deny,
                Host = "10.0.0.1",
            }
        );

        Assert.Equal(0, (await ImportAsync()).Code);

        Assert.EndsWith(
            """
              principal: User:CN=billing
              acls:
              - resource:
                  type: topic
                  name: orders
                operations:
                - Read
                - Describe
              - resource:
                  type: topic
                  name: orders
                operations:
                - Read
                permission: deny
                host: "10.0.0.1"
              quotas:
                producerByteRate: "10Mi"

            """,
            File.ReadAllText(Assert.Single(Directory.GetFiles(Path.Combine(_cli.Folder, "out", "users"))))
        );
    }

    [Theory]
    [InlineData("", "billing.v1 orders anna")]
    [InlineData("--include-internal", "billing.v1 orders schemas anna")]
    [InlineData("--include topic/*", "billing.v1 orders")]
    [InlineData("--include bill* --include User:anna", "billing.v1 anna")]
    [InlineData("--include * --exclude topic/?rders --exclude user/*", "billing.v1")]
    public async Task Filters_select_objects(string options, string expected)
    {
        foreach (var name in new[] { "orders", "billing.v1", "_schemas", "__remote_log_metadata" })
            _kafka.AddTopic(name);
        _kafka.AddUser("anna", QuotaLimits.None, Acl(AclOperation.Read));

        var result = await ImportAsync([.. options.Split(' ', StringSplitOptions.RemoveEmptyEntries), "-o", "json"]);

        var files = System.Text.Json.JsonElement.Parse(result.Output).GetProperty("files").EnumerateArray();
        Assert.Equal(
            expected.Split(' '),
            files.Skip(1).Select(file => file.GetProperty("name").GetString()!.Split('-')[0])
        );
    }

    [Fact]
    public async Task Skipped_internal_topics_and_unmatched_patterns_are_noted()
    {
        _kafka.AddTopic("_schemas");

        var result = await ImportAsync("--exclude", "^orders");

        Assert.Equal(0, result.Code);
        Assert.Contains("These internal topics were skipped: _schemas.", result.Output);
        Assert.Contains("--exclude ^orders matched nothing.", result.Output);
    }

    [Fact]
    public async Task Topics_of_kafka_streams_are_imported_with_a_note()
    {
        const string Join = "shop-KTABLE-FK-JOIN-SUBSCRIPTION-RESPONSE-0000000014-topic";
        foreach (var name in new[] { "orders", "shop-totals-changelog", "shop-by-key-repartition", Join })
            _kafka.AddTopic(name);

        var result = await ImportAsync();

        Assert.Equal(0, result.Code);
        Assert.Contains($"Kafka Streams: {Join}, shop-by-key-repartition, shop-totals-changelog.", result.Output);
    }

    [Fact]
    public async Task Second_import_lists_the_selected_objects_that_are_gone()
    {
        foreach (var name in new[] { "orders", "payments", "payroll" })
            _kafka.AddTopic(name);
        _kafka.AddUser("anna", QuotaLimits.None, Acl(AclOperation.Read));
        await ImportAsync();
        _kafka.Topics = _kafka.Topics with { Topics = _kafka.Topics.Topics.RemoveRange(["orders", "payroll"]) };
        _kafka.Users = _kafka.Users with { Users = _kafka.Users.Users.Clear() };

        var result = await ImportAsync("--exclude", "payroll");
        var other = await ImportAsync("--name", "other", "--dry-run");

        Assert.Equal(1, result.Code);
        Assert.Contains(
            "creates them:\n  topics/orders.yaml: topic \"orders\"\n  users/anna.yaml: user \"anna\"\n\n",
            result.Output
        );
        Assert.DoesNotContain("does not report", other.Output);
    }

    [Fact]
    public async Task Import_of_another_cluster_into_the_same_directory_writes_nothing()
    {
        await ImportAsync();
        _kafka.ClusterId = "c2";
        _kafka.AddTopic("orders");

        var result = await ImportAsync("--overwrite");

        Assert.Equal(2, result.Code);
        Assert.Contains("external.yaml pins the cluster ID c1, but the imported cluster has the ID c2", result.Error);
        Assert.False(Directory.Exists(Path.Combine(_cli.Folder, "out", "topics")));
    }

    [Theory]
    [InlineData("topics/orders.yaml", "  name: orders\n", "  topicName: orders\n")]
    [InlineData("users/anna.yaml", "  name: anna\n", "")]
    public async Task Second_import_finds_a_renamed_and_moved_manifest(string path, string name, string addedField)
    {
        _kafka.AddTopic("orders");
        _kafka.AddUser("anna", QuotaLimits.None, Acl(AclOperation.Read));
        await ImportAsync();
        var original = Path.Combine(_cli.Folder, "out", path);
        _cli.Write(
            "out/shop/moved.yaml",
            _cli.Read($"out/{path}").Replace($"metadata:\n{name}", "metadata:\n  name: renamed\n") + addedField
        );
        File.Delete(original);

        Assert.Equal(0, (await ImportAsync()).Code);

        Assert.False(File.Exists(original));
        Assert.Equal(0, (await _cli.RunAsync("validate", "out")).Code);
    }

    [Fact]
    public async Task Second_import_updates_a_moved_manifest_in_place_but_keeps_a_file_with_several_documents()
    {
        _kafka.AddTopic("a");
        _kafka.AddTopic("b");
        _kafka.AddTopic("c");
        await ImportAsync();
        var shared = $"{Edited("a")}---\n{_cli.Read("out/topics/b.yaml")}";
        _cli.Write("out/shared.yaml", shared).Write("out/moved.yaml", Edited("c"));
        Directory.Delete(Path.Combine(_cli.Folder, "out", "topics"), recursive: true);

        var result = await ImportAsync("--overwrite");

        Assert.Equal(1, result.Code);
        Assert.Contains("KafkaTopic a differs from its manifest in shared.yaml", result.Output);
        Assert.DoesNotContain("KafkaTopic b differs", result.Output);
        Assert.Equal(shared, _cli.Read("out/shared.yaml"));
        Assert.Contains("partitions: 1", _cli.Read("out/moved.yaml"));
        Assert.False(Directory.Exists(Path.Combine(_cli.Folder, "out", "topics")));

        string Edited(string topic) => _cli.Read($"out/topics/{topic}.yaml").Replace("partitions: 1", "partitions: 2");
    }

    [Fact]
    public async Task Overwrite_keeps_the_protections_that_were_added_to_a_manifest()
    {
        const string Topic = "out/topics/orders.yaml";
        const string Cluster = "out/clusters/external.yaml";
        _kafka.AddTopic("orders");
        await ImportAsync();
        _cli.Write(
            Topic,
            _cli.Read(Topic).Replace("spec:", "  annotations: {gitopskafka.io/suspend: 'true'}\nspec:")
                + "  deletionProtection: true\n  deletionPolicy: Retain\n"
        );
        _cli.Write(Cluster, _cli.Read(Cluster) + "  principal: User:sa-1\n  ownership: {userPrefixes: []}\n");

        Assert.Equal(0, (await ImportAsync("--overwrite")).Code);

        Assert.Contains("gitopskafka.io/suspend: ", _cli.Read(Topic));
        Assert.Contains("  deletionProtection: true\n  deletionPolicy: Retain\n", _cli.Read(Topic));
        Assert.Contains("  principal: User:sa-1\n", _cli.Read(Cluster));
        Assert.Contains("  ownership:\n    userPrefixes: []\n", _cli.Read(Cluster));
    }

    [Theory]
    [InlineData("tenants: [{namespaces: [shop], topicPrefixes: [shop.]}]", "- shop.\n")]
    [InlineData("policies: [{name: labels, requiredLabels: [team]}]", "- team\n")]
    [InlineData("undeclaredChanges: {policy: Ignore}", "policy: Ignore\n")]
    [InlineData("provider: Aiven", "provider: Aiven\n")]
    public async Task Overwrite_keeps_the_fields_that_a_cluster_cannot_report(string field, string expected)
    {
        const string Cluster = "out/clusters/external.yaml";
        await ImportAsync();
        _cli.Write(Cluster, $"{_cli.Read(Cluster)}  {field}\n");

        var result = await ImportAsync("--overwrite");

        Assert.Equal((0, ""), (result.Code, result.Error));
        Assert.Contains(expected, _cli.Read(Cluster));
    }

    [Fact]
    public async Task Overwrite_keeps_a_managed_password_and_removes_a_quota_that_Kafka_does_not_have()
    {
        const string User = "out/users/anna.yaml";
        const string Fields = "authentication: {type: scram-sha-512}\n  quotas: {requestPercentage: 5}";
        _kafka.AddUser("anna", QuotaLimits.None, Acl(AclOperation.Read));
        await ImportAsync();
        _cli.Write(User, _cli.Read(User).Replace("principal: User:anna", Fields));

        Assert.Equal(0, (await ImportAsync("--overwrite")).Code);

        Assert.Contains("type: scram-sha-512\n", _cli.Read(User));
        Assert.DoesNotContain("principal", _cli.Read(User));
        Assert.DoesNotContain("quotas", _cli.Read(User));
    }

    [Theory]
    [InlineData("  namespace: ", "  # namespace: ", 0)]
    [InlineData("  partitions: ", "  partition: ", 2)]
    public async Task Overwrite_keeps_the_protection_of_an_incomplete_manifest(string text, string edited, int code)
    {
        const string Topic = "out/topics/orders.yaml";
        _kafka.AddTopic("orders");
        await ImportAsync();
        Assert.Contains(text, _cli.Read(Topic));
        _cli.Write(Topic, _cli.Read(Topic).Replace(text, edited) + "  deletionProtection: true\n");

        Assert.Equal(code, (await ImportAsync("--overwrite")).Code);

        Assert.Contains("  deletionProtection: true\n", _cli.Read(Topic));
    }

    [Fact]
    public async Task Everything_that_a_manifest_cannot_express_is_listed_and_the_rest_is_valid()
    {
        _kafka.AddTopic(
            "orders",
            ("leader.replication.throttled.replicas", "*"),
            ("message.format.version", ""),
            ("vendor.api.secret", "hunter2"),
            ("vendor.tier.enable", "true")
        );
        _kafka.Topics = _kafka.Topics with { Unreadable = _kafka.Topics.Unreadable.Add("payroll", Denied) };
        _kafka.AddUser("anna", new QuotaLimits { RequestPercentage = 1e9 }, Acl(AclOperation.Read));
        _kafka.AddUser("(a:b)", new QuotaLimits { RequestPercentage = 1 });
        _kafka.Users = _kafka.Users with { UnknownAcls = [new UnknownAcl("anna", 99, "link", 3, 3)] };
        _kafka.Quotas[new QuotaEntity { User = QuotaName.Default, ClientId = new QuotaName("etl") }] = new()
        {
            ProducerByteRate = 5,
        };

        var result = await ImportAsync();

        Assert.Equal(1, result.Code);
        Assert.All(
            [
                "topic \"orders\": leader.replication.throttled.replicas: ",
                "topic \"orders\": message.format.version: Kafka does not reveal",
                "topic \"orders\": vendor.api.secret: the value may be a secret",
                "topic \"payroll\": describe: AuthorizationFailed; grant DescribeConfigs",
                "principal \"User:anna\": requestPercentage: ",
                "principal \"User:anna\": ACL on \"link\": a manifest cannot specify resource type 99",
                "quota of user \"(a:b)\": ",
            ],
            line => Assert.Contains(line, result.Output)
        );
        Assert.EndsWith("  config:\n    vendor.tier.enable: true\n", _cli.Read("out/topics/orders.yaml"));
        Assert.DoesNotContain("hunter2", result.Output);
        Assert.DoesNotContain("etl", result.Output);
        Assert.Equal(0, (await _cli.RunAsync("validate", "out")).Code);
    }

    [Theory]
    [InlineData("user/*", false, true)]
    [InlineData("user/etl", false, true)]
    [InlineData("user/other", true, true)]
    [InlineData("user/other", false, false)]
    public async Task Overwrite_keeps_the_quotas_that_it_has_not_read(string exclude, bool isDenied, bool isKept)
    {
        _kafka.Quotas[new QuotaEntity { ClientId = new QuotaName("etl") }] = new() { RequestPercentage = 5 };
        await ImportAsync();
        _kafka.Quotas.Clear();
        _kafka.Users = _kafka.Users with { QuotasFailure = isDenied ? Denied : null };

        await ImportAsync("--overwrite", "--exclude", exclude);

        Assert.Equal(isKept, _cli.Read("out/clusters/external.yaml").Contains("etl", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Overwrite_keeps_the_unreadable_quotas_of_a_user()
    {
        const string User = "out/users/anna.yaml";
        _kafka.AddUser("anna", QuotaLimits.None, Acl(AclOperation.Read));
        await ImportAsync();
        _cli.Write(User, _cli.Read(User) + "  quotas: {requestPercentage: 5}\n");
        _kafka.Users = _kafka.Users with { QuotasFailure = Denied };

        await ImportAsync("--overwrite");

        Assert.Contains("requestPercentage: 5\n", _cli.Read(User));
    }

    [Fact]
    public async Task User_whose_acls_are_unreadable_gets_no_manifest()
    {
        _kafka.AddTopic("orders");
        _kafka.AddUser("anna", new QuotaLimits { RequestPercentage = 50 });
        _kafka.Users = _kafka.Users with { AclsFailure = Denied };

        var result = await ImportAsync();

        Assert.Equal(1, result.Code);
        Assert.Contains("Imported 1 ExternalKafkaCluster, 1 KafkaTopic into out.", result.Output);
        Assert.Contains("all ACLs: describe: AuthorizationFailed; grant Describe on the cluster", result.Output);
        Assert.Contains("principal \"User:anna\": its ACLs are unknown", result.Output);
    }

    [Fact]
    public async Task Largest_user_is_valid_and_a_larger_one_is_never_truncated()
    {
        _kafka.AddUser("largest", QuotaLimits.None, AclsOn(2048));
        _kafka.AddUser("larger", QuotaLimits.None, AclsOn(2049));

        var result = await ImportAsync();

        Assert.Equal(1, result.Code);
        Assert.Contains("users/larger.yaml.rejected: spec.acls: ", result.Output);
        Assert.Contains("name: t2047\n", _cli.Read("out/users/largest.yaml"));
        Assert.Equal(0, (await _cli.RunAsync("validate", "out")).Code);

        static AclBinding[] AclsOn(int topics) =>
            [
                .. from topic in Enumerable.Range(0, topics)
                from operation in new[] { AclOperation.Read, AclOperation.Write, AclOperation.Describe }
                select Acl(operation, $"t{topic}"),
            ];
    }

    [Theory]
    [InlineData("", "specify what to import with --bootstrap-servers")]
    [InlineData("--bootstrap-servers ssl://a:hunter2@127.0.0.1:9092", "must not contain credentials")]
    [InlineData("--bootstrap-servers 127.0.0.1", "must have the form HOST:PORT")]
    [InlineData("--kafka-config missing.properties", "--kafka-config missing.properties: ")]
    [InlineData("--bootstrap-servers 127.0.0.1:9092 --name Legacy", "--name Legacy: must be")]
    [InlineData("--bootstrap-servers 127.0.0.1:9092 --include topic/", "the pattern is empty")]
    [InlineData("--bootstrap-servers 127.0.0.1:9092 --tls-server-name kafka", "requires TLS and a truststore")]
    [InlineData("--bootstrap-servers 127.0.0.1:9092 --timeout 0s", "--timeout 0s: ")]
    public async Task Invalid_option_is_reported_before_anything_is_written(string options, string error)
    {
        var result = await _cli.RunAsync([
            "import",
            "out",
            .. options.Split(' ', StringSplitOptions.RemoveEmptyEntries),
        ]);

        Assert.Equal(2, result.Code);
        Assert.Contains(error, result.Error);
        Assert.DoesNotContain("hunter2", result.Error);
        Assert.False(Directory.Exists(Path.Combine(_cli.Folder, "out")));
    }

    [Theory]
    [InlineData("b-1.shop.abc123.c2.kafka.eu-west-1.amazonaws.com:9098,other:1", KafkaProvider.AmazonMSK)]
    [InlineData("boot-abc.c1.kafka-serverless.eu-west-1.amazonaws.com:9098", KafkaProvider.AmazonMSKServerless)]
    [InlineData("pkc-1.eu-west-1.aws.confluent.cloud:9092", KafkaProvider.ConfluentCloud)]
    [InlineData("ec2-1.eu-west-1.compute.amazonaws.com:9092", KafkaProvider.Generic)]
    [InlineData("[::1]:9092", KafkaProvider.Generic)]
    public void Provider_is_derived_from_the_domain(string servers, KafkaProvider provider) =>
        Assert.Equal(provider, ClusterImporter.DetectProvider(servers));

    private static AclBinding Acl(AclOperation operation, string topic = "orders") =>
        new(new AclResource { Type = AclResourceType.Topic, Name = topic }, operation, AclPermission.Allow, "*");

    private Task<CliResult> ImportAsync(params string[] options) =>
        _cli.RunAsync(["import", "out", "--bootstrap-servers", "127.0.0.1:9092", .. options]);

    /// <summary>A cluster that can only be described. Any write fails the test.</summary>
    private sealed class FakeCluster : KafkaAdminStub
    {
        public string ClusterId { get; set; } = "c1";

        public TopicListing Topics { get; set; } = new(ImmutableSortedDictionary<string, TopicView>.Empty);

        public UserListing Users { get; set; } = new(ImmutableSortedDictionary<string, UserView>.Empty);

        public Dictionary<QuotaEntity, QuotaLimits> Quotas { get; } = [];

        public void AddTopic(string name, params (string Key, string Value)[] config)
        {
            var overrides = config.ToImmutableSortedDictionary(pair => pair.Key, pair => pair.Value);
            var view = new TopicView(name, [new PartitionView(0, 1, [1], [1])], overrides);
            Topics = Topics with { Topics = Topics.Topics.Add(name, view) };
        }

        public void AddUser(string name, QuotaLimits quotas, params AclBinding[] acls) =>
            Users = Users with { Users = Users.Users.Add(name, new UserView(4096, [.. acls], quotas)) };

        public override Task<KafkaView> DescribeClusterAsync(CancellationToken cancellationToken) =>
            Task.FromResult(new KafkaView(ClusterId, 1, []));

        public override Task<TopicListing> ListTopicsAsync(CancellationToken cancellationToken) =>
            Task.FromResult(Topics);

        public override Task<UserListing> ListUsersAsync(string? name, CancellationToken cancellationToken) =>
            Task.FromResult(Users);

        public override Task<ImmutableDictionary<QuotaEntity, QuotaLimits>> DescribeQuotasAsync(
            CancellationToken cancellationToken
        ) => Task.FromResult(Quotas.ToImmutableDictionary());
    }
}
