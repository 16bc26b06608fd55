using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Tests.Support.Admission;

namespace GitOpsKafka.Tests.Unit.Core.Planning;

/// <summary>Tests the risks that a plan and the webhook report without querying a server.</summary>
public sealed class RiskTests
{
    private const string Graceful = """ "authentication":{"type":"scram-sha-512","rotation":{"gracePeriod":"1h"}} """;
    private const string Scram = """ "authentication":{"type":"scram-sha-512"} """;
    private const string Read = """{"resource":{"type":"topic","name":"orders"},"operations":["Read"]}""";
    private const string Deny =
        """{"resource":{"type":"topic","name":"pay"},"operations":["Read"],"permission":"deny"}""";
    private const string Quota = """ "quotas":{"producerByteRate":"1Ki"} """;
    private const string Plain = """{"name":"plain","port":9092}""";
    private const string AllowEveryone = """{"allow.everyone.if.no.acl.found":true}""";

    private static readonly Dictionary<string, (DesiredResource Before, DesiredResource After, string? Risk)> Edits =
        new()
        {
            ["remove an ACL"] = (Acls(Read), Acls(""), "access loss from 1 ACL change"),
            ["add a deny ACL"] = (Acls(Read), Acls($"{Read},{Deny}"), "access loss from 1 ACL change"),
            ["add an ACL"] = (Acls(""), Acls(Read), null),
            ["remove a deny ACL"] = (Acls($"{Read},{Deny}"), Acls(Read), null),
            ["add a quota"] = (Acls(""), World.User(Quota), "reduced availability from a lower quota"),
            ["remove a quota"] = (World.User(Quota), Acls(""), null),
            ["rotate a password"] = (
                World.User(Scram),
                World.User(Scram, """{"gitopskafka.io/rotate":"2027"}"""),
                "access loss from a rotation of the password without a grace period"
            ),
            ["end graceful rotation after a rotation"] = (
                World.User(Graceful, """{"gitopskafka.io/rotate":"2027"}"""),
                World.User(Scram, """{"gitopskafka.io/rotate":"2027"}"""),
                "access loss from the end of graceful rotation, which revokes a credential with another name immediately"
            ),
            ["end graceful rotation that was never used"] = (World.User(Graceful), World.User(Scram), null),
            ["pause a connector"] = (
                World.Connector(),
                World.Connector(spec: """ "state":"paused" """),
                "reduced availability from the state paused"
            ),
            ["tolerate errors"] = (
                World.Connector("{}"),
                World.Connector("""{"errors.tolerance":"all","errors.log.enable":"true"}"""),
                "skipped records from errors.tolerance=all"
            ),
            ["grow a topic"] = (World.Topic(), World.Topic(partitions: 12), "skipped records from partitions 6 → 12"),
            ["drop a replica"] = (
                World.Topic(),
                World.Topic(replicas: 2),
                "reduced availability from replicationFactor 3 → 2"
            ),
            ["cut the retention"] = (
                World.Topic(),
                World.Topic(config: """{"retention.ms":3600000}"""),
                "data loss from retention.ms 7d → 1h"
            ),
            ["require more replicas"] = (
                World.Topic(),
                World.Topic(config: """{"min.insync.replicas":2}"""),
                "reduced availability from min.insync.replicas 1 → 2"
            ),
            ["expire offsets sooner"] = (
                World.Cluster(),
                World.Cluster(config: """{"offsets.retention.minutes":1440}"""),
                "skipped records from offsets.retention.minutes 10080 → 1440"
            ),
            ["remove a listener"] = (
                Listeners($$"""{{Plain}},{"name":"old","port":9094}"""),
                Listeners(Plain),
                "access loss from the removal of listener old"
            ),
            ["name the default listener"] = (World.Cluster(), Listeners(Plain), null),
            ["widen an ACL"] = (Acls(Read), Acls(Prefixed("All")), null),
            ["replace an ACL with another operation"] = (
                Acls(Read),
                Acls(Prefixed("Write")),
                "access loss from 1 ACL change"
            ),
            ["narrow an ACL"] = (Acls(Prefixed("Read")), Acls(Read), "access loss from 1 ACL change"),
            ["limit timestamps"] = (
                World.Topic(),
                World.Topic(config: """{"message.timestamp.before.max.ms":60000}"""),
                "reduced availability from message.timestamp.before.max.ms unlimited → 1m"
            ),
            ["upgrade to the timestamp limit of Kafka 4"] = (
                World.Cluster(version: "3.9.2"),
                World.Cluster(),
                "reduced availability from the topic defaults message.timestamp.after.max.ms unlimited → 1h"
            ),
            ["upgrade within Kafka 4"] = (World.Cluster(version: "4.0.2"), World.Cluster(version: "4.3.1"), null),
            ["limit connections"] = (
                World.Cluster(),
                World.Cluster(config: """{"max.connections":100}"""),
                "reduced availability from max.connections 2147483647 → 100"
            ),
            ["drop a TLS version"] = (
                World.Cluster(),
                World.Cluster(config: """{"ssl.enabled.protocols":"TLSv1.3"}"""),
                "access loss from ssl.enabled.protocols TLSv1.2,TLSv1.3 → TLSv1.3"
            ),
            ["deny by default"] = (
                World.Cluster(config: AllowEveryone),
                World.Cluster(),
                "access loss from allow.everyone.if.no.acl.found true → false"
            ),
            ["configure a plugin"] = (
                World.Cluster(),
                World.Cluster(config: """{"rsm.config.bucket":"b"}"""),
                "reduced availability from the unknown key rsm.config.bucket"
            ),
            ["restrict the sources of a listener"] = (
                Listeners(Plain),
                Listeners(Peers("10.0.0.0/8")),
                "access loss from fewer allowed sources of listener plain"
            ),
            ["add a source to a listener"] = (
                Listeners(Peers("10.0.0.0/8")),
                Listeners(Peers("192.168.0.0/16", "10.0.0.0/8")),
                null
            ),
            ["narrow a grant"] = (
                Grant("shop", "shop."),
                Grant("shop", "shop.eu."),
                "access loss from a narrower grant for namespace shop"
            ),
            ["widen a grant"] = (Grant("shop", "shop.eu."), Grant("shop", "shop."), null),
            ["revoke a grant"] = (
                Grant("shop", "shop."),
                Grant("pay", "shop."),
                "access loss from the removal of the grant of namespace shop"
            ),
            ["drop a topic of a sink"] = (
                World.Connector("""{"topics":"a,b"}"""),
                World.Connector("""{"topics":"a"}"""),
                "skipped records from the removal of a topic"
            ),
            ["add a topic to a sink"] = (
                World.Connector("""{"topics":"a"}"""),
                World.Connector("""{"topics":"b, a"}"""),
                null
            ),
            ["drop the dead letter queue"] = (
                World.Connector(
                    """{"errors.tolerance":"all","errors.log.enable":"true","errors.deadletterqueue.topic.name":"dead"}"""
                ),
                World.Connector("""{"errors.tolerance":"all","errors.log.enable":"true"}"""),
                "skipped records from the removal of the dead letter queue"
            ),
            ["add a transform"] = (
                World.Connector("{}"),
                World.Connector("""{"transforms":"drop","transforms.drop.type":"com.example.Filter"}"""),
                "skipped records from a change of transforms, a change of transforms.drop.type"
            ),
            ["select other tables"] = (
                World.Connector("{}"),
                World.Connector("""{"table.include.list":"orders"}"""),
                "skipped records from a change of table.include.list"
            ),
            ["change a plugin setting"] = (
                World.Connector("{}"),
                World.Connector("""{"connection.url":"db"}"""),
                "reduced availability from a change of connection.url"
            ),
            ["log errors"] = (World.Connector("{}"), World.Connector("""{"errors.log.enable":true}"""), null),
            ["stop preserving a value"] = (
                World.Connector(spec: """ "preservedConfig":["db.login"] """),
                World.Connector(),
                "data loss from the removal of the only copy of db.login"
            ),
            ["stop all proxies"] = (
                World.Proxy(),
                World.Proxy(""" "replicas":0 """),
                "reduced availability from the removal of all pods"
            ),
            ["move a registry to another port"] = (
                World.Registry(),
                World.Registry(""" "port":9000 """),
                "access loss from another port or TLS setting"
            ),
            ["stop checking schemas"] = (
                World.Subject(),
                World.Subject(""" "compatibility":"NONE" """),
                "reduced availability from the end of compatibility checks"
            ),
            ["change the workers' converter"] = (
                World.Connect(),
                World.Connect(""" "config":{"value.converter":"com.example.Avro"} """),
                "reduced availability from a change of value.converter"
            ),
            ["expire backups"] = (
                Backup(""),
                Backup(""" ,"retention":"7d" """),
                "data loss from retention unlimited → 7d"
            ),
            ["keep backups longer"] = (Backup(""" ,"retention":"7d" """), Backup(""" ,"retention":"30d" """), null),
            ["suspend a backup"] = (
                Backup(""),
                Backup(""" ,"suspend":true """),
                "reduced availability from the suspension of the backup"
            ),
            ["mirror fewer topics"] = (
                Mirror("shop.*"),
                Mirror("shop.eu.*"),
                "skipped records from fewer copied topics"
            ),
            ["mirror more topics"] = (Mirror("shop.eu.*"), Mirror("shop.*"), null),
        };

    public static TheoryData<string> EditNames { get; } = [.. Edits.Keys];

    [Theory]
    [MemberData(nameof(EditNames))]
    public void Plan_and_webhook_report_the_same_risk(string edit)
    {
        var (before, after, risk) = Edits[edit];
        string[] expected = risk is null ? [] : [$"risk: {risk}"];
        var world = new World().Has(World.Cluster()).Has(before).HasInGit(after);

        var change = world.Plan().Changes.Single(candidate => candidate.Key == after.Key);
        var review = Reviews.Update(
            before.Manifest.Json.GetRawText(),
            after.Manifest.Json.GetRawText(),
            after.Key.Kind
        );

        Assert.Equal(expected, change.ToLines().Select(line => line.Trim()).Where(IsRisk));
        Assert.Equal(expected, Reviews.Submit(review, world.Observed).Warnings().Where(IsRisk));
    }

    [Fact]
    public void Single_replica_weakens_durability_and_needs_no_approval()
    {
        var world = new World().Has(World.Topic()).HasInGit(World.Topic(replicas: 1));

        var change = RatedChange(world, World.Topic());

        Assert.Equal((RiskClass.Durability, null), (change.Risk, change.NeededApproval));
        Assert.Equal(RiskClass.Durability, RatedChange(world.HasTopic("orders.v1", 6), World.Topic()).Risk);
    }

    [Fact]
    public void First_partition_count_is_compared_with_the_status()
    {
        var world = new World().Has(World.TopicWithDefaults(), json => json["status"]!["partitions"] = 1);

        Assert.Equal(["skipped records from partitions 1 → 6"], RisksOf(world, World.Topic()));
    }

    [Theory]
    [InlineData("", new[] { RiskClass.Availability })]
    [InlineData(""" ,"acls":true """, new[] { RiskClass.Availability, RiskClass.AccessLoss })]
    [InlineData(""" ,"acceptRecordLoss":true """, new[] { RiskClass.Availability, RiskClass.DataLoss })]
    public void New_restore_is_rated(string spec, RiskClass[] risks)
    {
        var restore = Restore(spec);

        var change = RatedChange(new World().Has(World.Cluster()).HasInGit(restore), restore);

        Assert.Equal(risks, change.Hazards.Select(hazard => hazard.Risk));
    }

    [Theory]
    [InlineData("Restoring", RiskClass.SkippedRecords)]
    [InlineData("Completed", RiskClass.Safe)]
    public void Deletion_of_a_restore_is_safe_only_if_it_is_complete(string phase, RiskClass risk)
    {
        var world = new World().Has(Restore(""), json =>
        {
            json["status"]!["phase"] = phase;
            json["status"]!["point"] = JsonNode.Parse("""{"checkpoint":1,"time":"2027-01-01T00:00:00Z","hash":"a"}""");
        });

        Assert.Equal(risk, RatedChange(world.HasInGit(World.Topic()), Restore("")).Risk);
    }

    [Fact]
    public void First_ACL_on_a_resource_locks_out_the_clients_that_need_none()
    {
        var open = new World().Has(World.Cluster(config: AllowEveryone));
        var other = World.Desired(Acls(Prefixed("Write")).Manifest.Json.GetRawText().Replace("checkout", "billing"));

        Assert.Equal(
            ["access loss from an ACL on topic \"orders\", which may be open to every client today"],
            RisksOf(open, Acls(Read))
        );
        Assert.Empty(RisksOf(open.Has(other), Acls(Read)));
        Assert.Empty(RisksOf(new World().Has(World.Cluster()), Acls(Read)));
    }

    [Fact]
    public void Adoption_of_a_user_replaces_its_password_and_its_quota()
    {
        var world = new World().Has(World.Cluster()).HasUser("checkout", UserView.None with { Iterations = 4096 });

        Assert.Equal(
            [
                "reduced availability from a lower quota",
                "access loss from the takeover of the existing user checkout, which loses its password",
            ],
            RisksOf(world, World.User($"{Scram},{Quota}"))
        );
    }

    [Fact]
    public void Correction_of_a_connector_is_compared_with_Kafka_Connect()
    {
        var connector = World.Connector("""{"topics":"a"}""");
        var config = ConnectorConfig.Of((KafkaConnector)connector.Value).SetItem("topics", "a,b");
        var world = new World().Has(connector).HasConnectors(new ConnectorView(config, "RUNNING", []));

        Assert.Equal(["skipped records from the removal of a topic"], RisksOf(world, connector));
    }

    [Fact]
    public void Renamed_topic_is_compared_with_the_resource_that_it_takes_over_from()
    {
        var renamed = World.Manifest(
            "KafkaTopic",
            "new",
            """ "clusterRef":{"name":"orders"},"topicName":"orders.v1","config":{"retention.ms":60000} """
        );
        var plan = new World().Has(World.Cluster()).Has(World.Topic()).HasInGit(renamed).Plan();

        Assert.Equal("retention.ms 7d → 1m", plan.Changes.Single(change => change.Key == renamed.Key).DataLoss);
    }

    [Fact]
    public void Deletion_of_an_external_user_names_what_is_revoked()
    {
        var world = new ExternalWorld(""" ,"allowDeletion":true """);
        world.World.Has(ExternalWorld.User($"\"acls\":[{Read}],{Quota}"), json =>
            json["status"]!["userName"] = "checkout"
        );
        world.Topics = null;

        Assert.Matches(
            "^remove from user checkout: the quotas producerByteRate=1024; the ACL .*Read.*orders",
            world.Effects()[0]
        );
        Assert.Equal(RiskClass.AccessLoss, world.Change().Risk);
    }

    [Fact]
    public void Deletion_of_a_connector_with_preserved_values_loses_data()
    {
        var connector = World.Connector(spec: """ "preservedConfig":["db.login"] """);
        var change = new World()
            .Has(connector)
            .HasInGit(World.Topic())
            .Plan()
            .Changes.Single(c => c.Key == connector.Key);

        Assert.StartsWith("delete connector letters and the only copy of db.login", change.Effects[0].Describe());
        Assert.Equal(RiskClass.DataLoss, change.Risk);
    }

    [Fact]
    public void Event_has_the_most_severe_risk_and_a_stored_list_takes_precedence()
    {
        var data = EffectData.Of(new UserEffect.TakePassword("checkout"));

        var stored = data with { Risk = RiskClass.Safe, Risks = [RiskClass.AccessLoss] };

        Assert.Equal((RiskClass.AccessLoss, null), (data.Risk, data.Risks));
        Assert.All([data, stored], effect => Assert.Equal([RiskClass.AccessLoss], effect.AllRisks().ToArray()));
    }

    /// <summary>Only a plan knows the pods that restart.</summary>
    private static bool IsRisk(string line) =>
        line.StartsWith("risk: ", StringComparison.Ordinal) && line != "risk: nodes restart";

    private static Change RatedChange(World world, DesiredResource resource) =>
        world.Plan().Changes.Single(change => change.Key == resource.Key);

    private static string[] RisksOf(World world, DesiredResource desired) =>
        [.. RatedChange(world.HasInGit(desired), desired).Hazards.Select(hazard => hazard.ToString())];

    private static string Prefixed(string operation) =>
        $$"""{"resource":{"type":"topic","name":"ord","patternType":"prefixed"},"operations":["{{operation}}"]}""";

    private static string Peers(params string[] ranges)
    {
        var peers = string.Join(',', ranges.Select(range => $$"""{"ipBlock":{"cidr":"{{range}}"} }"""));
        return $$"""{"name":"plain","port":9092,"networkPolicyPeers":[{{peers}}]}""";
    }

    private static DesiredResource Grant(string @namespace, string prefix) =>
        World.Cluster(config: $$"""{},"tenants":[{"namespaces":["{{@namespace}}"],"topicPrefixes":["{{prefix}}"]}]""");

    private static DesiredResource Backup(string spec) =>
        Manifest("KafkaBackup", $$""" "clusterRef":{"name":"orders"},"storage":{"s3":{"bucket":"kafka"} } {{spec}}""");

    private static DesiredResource Restore(string spec) =>
        Manifest("KafkaRestore", $$""" "clusterRef":{"name":"orders"},"storage":{"s3":{"bucket":"kafka"} } {{spec}}""");

    private static DesiredResource Mirror(string topics) =>
        Manifest(
            "KafkaMirror",
            $$""" "connectRef":{"name":"shop"},"sourceRef":{"name":"legacy"},"topics":{"include":["{{topics}}"]} """
        );

    private static DesiredResource Manifest(string kind, string spec) => World.Manifest(kind, "nightly", spec);

    private static DesiredResource Acls(string acls) => World.User($"\"acls\":[{acls}]");

    private static DesiredResource Listeners(string listeners) =>
        World.Cluster(config: $"{{}},\"listeners\":[{listeners}]");
}
