using GitOpsKafka.Cli.Report;
using GitOpsKafka.Queries.Access;
using GitOpsKafka.Queries.Resources;
using GitOpsKafka.Queries.Topics;
using GitOpsKafka.Queries.Usage;

namespace GitOpsKafka.Tests.Unit.Cli;

public sealed class ReportOutputTests
{
    private static readonly UsageRequest Request = new(
        TimeSpan.FromDays(30),
        null,
        DateTimeOffset.UnixEpoch.AddYears(57)
    );

    private static readonly ResourceEntry Cluster = Entry(
        "KafkaCluster",
        "streaming",
        "shared",
        """
        {
          "version": "4.2.1",
          "brokers": { "replicas": 3 },
          "tenants": [
            { "namespaces": ["shop"], "topicPrefixes": ["shop."], "maxPartitions": 50 },
            { "namespaces": ["bank"], "topicPrefixes": ["bank."] }
          ],
          "policies": [{ "name": "teams", "scope": "Tenant", "topics": { "storageBudget": "1Gi" } }]
        }
        """
    );

    private static readonly ResourceEntry Orders = Entry(
        "KafkaTopic",
        "shop",
        "shop.orders",
        """
        {
          "clusterRef": { "name": "shared", "namespace": "streaming" },
          "partitions": 2,
          "replicationFactor": 3,
          "config": { "retention.bytes": 1000, "segment.bytes": 2000000 }
        }
        """
    );

    private static readonly UsageFacts Facts = new(
        new Dictionary<string, TopicFacts>
        {
            ["shop.orders"] = new(2, 600, 1.5, IsWritten: true, IsRead: false),
            ["shop.old"] = new(1, 40, 0, IsWritten: false, IsRead: false),
            ["shop.orders.dlq"] = new(1, 2, 0, IsWritten: false, IsRead: false),
            ["bank.loans"] = new(3, null, null, IsWritten: false, IsRead: null),
            ["__consumer_offsets"] = new(50, 10, 0, IsWritten: true, IsRead: false),
        },
        Problem: null
    );

    [Fact]
    public void Teams_have_their_sums_and_budgets_and_unknown_values_stay_empty() =>
        Assert.Equal(
            [
                "cluster,team,topics,partitions,maxPartitions,bytes,reservedBytes,budgetBytes,recordsPerSecond,unusedTopics",
                "\"KafkaCluster/streaming/shared\",\"(internal)\",1,50,,10,,,0,0",
                "\"KafkaCluster/streaming/shared\",\"bank\",1,3,,,0,1073741824,,0",
                "\"KafkaCluster/streaming/shared\",\"shop\",3,4,50,642,12006000,1073741824,1.5,1",
                "",
            ],
            ReportOutput.TeamsAsCsv([UsageOf(Viewer.Unrestricted)]).Split("\r\n")
        );

    [Fact]
    public void Tenant_sees_only_its_topics_with_their_type_and_activity() =>
        Assert.Equal(
            ["shop.old application unused", "shop.orders application in use", "shop.orders.dlq dead-letter unused"],
            UsageOf(Viewer.OfNamespaces("shop")).Topics.Select(topic => $"{topic.Topic} {topic.Type} {topic.Activity}")
        );

    [Theory]
    [InlineData("connect-configs", "internal")]
    [InlineData("prod.connect-cluster.status", "internal")]
    [InlineData("gitopskafka.changes", "internal")]
    [InlineData("shop.connections.status", "application")]
    public void Type_follows_from_the_name(string name, string type)
    {
        var scope = ClusterScope.Of(Viewer.Unrestricted, Cluster)!;
        var facts = Facts with { Topics = new Dictionary<string, TopicFacts> { [name] = new(1, 1, 0, false, false) } };

        Assert.Equal(type, Assert.Single(UsageReport.Of(scope, [], facts, Request, Viewer.Unrestricted).Topics).Type);
    }

    [Fact]
    public void Without_Kafka_no_sum_is_zero()
    {
        var scope = ClusterScope.Of(Viewer.Unrestricted, Cluster)!;

        var usage = UsageReport.Of(scope, [Orders], new UsageFacts(null, "no broker"), Request, Viewer.Unrestricted);

        Assert.Equal(new TeamUsage("bank", null, null, null, null, 0, 1 << 30, null, null), usage.Teams[0]);
    }

    [Fact]
    public void Topic_that_Kafka_lacks_is_missing_and_is_not_counted()
    {
        var scope = ClusterScope.Of(Viewer.Unrestricted, Cluster)!;
        var facts = Facts with { Topics = Facts.Topics!.Where(topic => topic.Key != "shop.orders").ToDictionary() };

        var usage = UsageReport.Of(scope, [Orders], facts, Request, Viewer.Unrestricted);

        Assert.Equal(new TeamUsage("shop", 2, 2, 50, 42, 12_006_000, 1 << 30, 0, 1), usage.Teams[^1]);
        Assert.Contains("\"missing\",,,\r\n", ReportOutput.TopicsAsCsv([usage]), StringComparison.Ordinal);
        Assert.Matches(
            @"^shop\.orders .* missing +- +- +-",
            ReportOutput.Tables(usage, false).ElementAt(^2).ToString()
        );
    }

    [Fact]
    public void Table_shows_an_unknown_size_as_unknown() =>
        Assert.Matches(
            @"^bank +1 +3 +- +unknown ",
            ReportOutput.Tables(UsageOf(Viewer.Unrestricted), false).ElementAt(3).ToString()
        );

    [Theory]
    [InlineData("=1+1", "\"'=1+1\"")]
    [InlineData("-2+3", "\"'-2+3\"")]
    [InlineData("\t@x", "\"'\\u0009@x\"")]
    [InlineData("1e5", "\"'1e5\"")]
    [InlineData("mar-1", "\"'mar-1\"")]
    [InlineData("TRUE", "\"'TRUE\"")]
    [InlineData("market \"a\",b", "\"market \"\"a\"\",b\"")]
    public void Text_in_CSV_stays_text(string text, string cell) =>
        Assert.Equal(
            $"name\r\n{cell}\r\n",
            Csv.Write(
                ["name"],
                [
                    [text],
                ]
            )
        );

    private static ClusterUsage UsageOf(Viewer viewer) =>
        UsageReport.Of(ClusterScope.Of(viewer, Cluster)!, [Orders], Facts, Request, viewer);

    private static ResourceEntry Entry(string kind, string @namespace, string name, string spec)
    {
        var json = new JsonObject
        {
            ["apiVersion"] = ResourceKinds.ApiVersion,
            ["kind"] = kind,
            ["metadata"] = new JsonObject { ["namespace"] = @namespace, ["name"] = name },
            ["spec"] = JsonNode.Parse(spec),
        };
        return new ResourceEntry(KubeObject.Of(ResourceKinds.Get(kind).Type, json));
    }
}
