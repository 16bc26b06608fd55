using GitOpsKafka.Clients.Kafka.Admin;

namespace GitOpsKafka.Benchmarks.Imports;

/// <summary>
/// A cluster in which each topic has one partition, two settings and five ACLs of two principals. Each principal owns
/// ten topics and has a quota. Immutable.
/// </summary>
internal sealed record ImportWorkload(int Topics)
{
    private const int TopicsPerUser = 10;
    private const int AclsPerTopic = 5;
    private const int TopicsPerBatch = 500;

    private static readonly Dictionary<string, string> BrokerSettings = new(StringComparer.Ordinal)
    {
        ["authorizer.class.name"] = "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        ["super.users"] = "User:ANONYMOUS",

        // The broker would otherwise map 20 MiB of index files for each partition.
        ["log.index.size.max.bytes"] = "4096",
    };

    private static readonly Dictionary<string, string> TopicSettings = new(StringComparer.Ordinal)
    {
        ["retention.ms"] = "1209600000",
        ["compression.type"] = "zstd",
    };

    public int Users => Topics / TopicsPerUser;

    public int Acls => Topics * AclsPerTopic;

    public async Task<KafkaBroker> StartBrokerAsync(CancellationToken cancellationToken)
    {
        var broker = await KafkaBroker.FormatNewAsync(cancellationToken, settings: BrokerSettings);

        // A test broker uses only the fast JIT tier. That would slow down the describe calls and improve the ratio.
        broker.JavaOptions = ["-Xms1g", "-Xmx2g", "-XX:TieredStopAtLevel=4"];
        try
        {
            await broker.StartAsync(cancellationToken);
            await FillAsync(broker, cancellationToken);
            return broker;
        }
        catch
        {
            await broker.DisposeAsync();
            throw;
        }
    }

    /// <exception cref="InvalidOperationException">A client has not read the whole cluster.</exception>
    public void Check(int topics, int acls)
    {
        if (topics != Topics || acls != Acls)
            throw new InvalidOperationException($"Read {topics} of {Topics} topics and {acls} of {Acls} ACLs.");
    }

    private async Task FillAsync(KafkaBroker broker, CancellationToken cancellationToken)
    {
        using var admin = new KafkaAdmin(broker.BootstrapServers, TimeSpan.FromMinutes(5));
        foreach (var batch in Enumerable.Range(0, Topics).Chunk(TopicsPerBatch))
        {
            await Task.WhenAll(batch.SelectMany(topic => GrantAccess(admin, topic, cancellationToken)));
            await Task.WhenAll(
                batch.Select(topic => admin.CreateTopicAsync(NameOf(topic), 1, 1, TopicSettings, cancellationToken))
            );
        }

        // The broker creates the logs after it has reported the topics, and that would disturb the measurement.
        while (Directory.GetDirectories(broker.DataFolder).Length <= Topics)
            await Task.Delay(TimeSpan.FromSeconds(1), cancellationToken);
    }

    private IEnumerable<Task> GrantAccess(KafkaAdmin admin, int topic, CancellationToken cancellationToken)
    {
        var owner = $"service-{topic / TopicsPerUser}";
        var reader = $"service-{((topic / TopicsPerUser) + 1) % Users}";
        yield return Grant(owner, AclOperation.Write, AclOperation.Create, AclOperation.Describe);
        yield return Grant(reader, AclOperation.Read, AclOperation.DescribeConfigs);
        if (topic % TopicsPerUser == 0)
        {
            yield return admin.SetQuotaAsync(
                new QuotaEntity { User = new QuotaName(owner) },
                new QuotaLimits { ProducerByteRate = 10 << 20 },
                cancellationToken
            );
        }

        Task Grant(string user, params AclOperation[] operations)
        {
            var resource = new AclResource { Type = AclResourceType.Topic, Name = NameOf(topic) };
            return admin.AddAclsAsync(
                user,
                [.. operations.Select(operation => new AclBinding(resource, operation, AclPermission.Allow, "*"))],
                cancellationToken
            );
        }
    }

    private static string NameOf(int topic) => $"team-{topic / TopicsPerUser}.events-{topic}.v1";
}
