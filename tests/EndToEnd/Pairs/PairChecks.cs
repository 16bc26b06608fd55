using Confluent.Kafka;
using GitOpsKafka.Tests.Support.Scenarios;

namespace GitOpsKafka.Tests.EndToEnd.Pairs;

/// <summary>Checks that each feature of a cluster has its effect, with librdkafka and Kafka's tools. Not thread-safe.</summary>
/// <param name="client">A client that has the ACLs.</param>
internal sealed class PairChecks(RealPlatform platform, PairCluster cluster, ClientConfig client)
{
    /// <summary>Fills two segments of the tiered topic.</summary>
    private const int LettersPerCheck = 250;

    private readonly List<string> _cards = [];
    private int _letters;

    private PairManifests Manifests => cluster.Manifests;

    public async Task CheckFeaturesAsync()
    {
        await CheckBrokersAsync();
        foreach (var listener in Manifests.Listeners)
            await CheckListenerAsync(listener);
        var segments = cluster.CountRemoteFiles();
        await BulkRecords.WriteAsync(client, "letters", partitions: 1, LettersPerCheck);
        _letters += LettersPerCheck;
        if (Manifests.Has(Feature.TieredStorage))
            await Eventually.TrueAsync(
                () => Task.FromResult(cluster.CountRemoteFiles() > segments),
                "new tiered segments"
            );
        if (Manifests.Has(Feature.Connect))
            await Eventually.TrueAsync(HasArchivedAllCardsAsync, "the connector to copy every record");
        if (Manifests.Has(Feature.Canary))
            await CheckCanaryAsync();
    }

    /// <summary>Reads everything that the earlier checks have written, from Kafka and from a restore.</summary>
    public async Task CheckStoredStateAsync()
    {
        var letters = await Task.Run(() => ReadLetters("letters"));
        if (cluster.Bucket is not null)
        {
            var copy = await cluster.Bucket.RestoreCopyAsync("letters");
            Assert.Equal(letters, await Task.Run(() => ReadLetters(copy)));
        }

        if (Manifests.Has(Feature.DefaultQuotas))
        {
            var pod = $"{PairManifests.Cluster}-brokers-{Manifests.BrokerIds.First()}";
            var quotas = await cluster.Pods.RunAdminToolAsync(pod, "kafka-configs.sh", "--describe", "--user-defaults");
            Assert.Contains("producer_byte_rate=5242880", quotas);
        }
    }

    private async Task CheckBrokersAsync()
    {
        using var admin = new AdminClientBuilder(client).Build();
        var brokers = (await admin.DescribeClusterAsync()).Nodes;
        Assert.Equal(Manifests.BrokerIds, brokers.Select(broker => broker.Id).Order());
        Assert.All(brokers, broker => Assert.Equal(Manifests.Has(Feature.Racks), !string.IsNullOrEmpty(broker.Rack)));
    }

    private async Task CheckListenerAsync(Feature listener)
    {
        var hasAcls = Manifests.Has(Feature.Authorization);
        if (!hasAcls || listener != Feature.Anonymous)
            await SendCardsAsync(listener, PairManifests.Courier);
        if (hasAcls)
            await AssertDeniedAsync(listener, PairManifests.Stranger);
        if (hasAcls && listener == Feature.OAuth)
            await AssertDeniedAsync(listener, "gitopskafka-node");
    }

    private async Task AssertDeniedAsync(Feature listener, string user)
    {
        var failure = await Assert.ThrowsAnyAsync<KafkaException>(() => SendCardsAsync(listener, user));
        Assert.Equal(ErrorCode.TopicAuthorizationFailed, failure.Error.Code);
    }

    /// <summary>Sends a record to each partition, and therefore to each broker.</summary>
    private async Task SendCardsAsync(Feature listener, string user)
    {
        var config = new ProducerConfig(await cluster.GetClientAsync(listener, user)) { MessageTimeoutMs = 60_000 };
        using var producer = new ProducerBuilder<Null, string>(config).Build();
        for (var partition = 0; partition < 3; partition++)
        {
            var card = $"card {_cards.Count} through {listener}";
            await producer.ProduceAsync(
                new TopicPartition("cards", partition),
                new Message<Null, string> { Value = card }
            );
            _cards.Add(card);
        }
    }

    private async Task<bool> HasArchivedAllCardsAsync()
    {
        var file = await cluster.Pods.ExecAsync(ConnectManifests.Pod, null, "cat", ConnectManifests.OutputFile);
        return !_cards.Except(file.Split('\n')).Any();
    }

    private async Task CheckCanaryAsync()
    {
        var before = await CountProbesAsync();
        await Eventually.TrueAsync(
            async () =>
            {
                var after = await CountProbesAsync();
                return Manifests.BrokerIds.All(id => after.GetValueOrDefault(id) > before.GetValueOrDefault(id));
            },
            "the canary to reach every broker"
        );
    }

    private async Task<Dictionary<int, double>> CountProbesAsync() =>
        (await platform.GetWorkerMetricsAsync())
            .Samples.Where(sample =>
                sample.Name == "gitopskafka_canary_probes_total"
                && sample.Labels["namespace"] == Manifests.Namespace
                && sample.Labels["outcome"] == "success"
            )
            .ToDictionary(
                sample => int.Parse(sample.Labels["broker"], CultureInfo.InvariantCulture),
                sample => sample.Value
            );

    private List<string> ReadLetters(string topic)
    {
        var config = new ConsumerConfig(client.Copy()) { GroupId = "reader", EnableAutoCommit = false };
        using var consumer = new ConsumerBuilder<Ignore, string>(config).Build();
        consumer.Assign(new TopicPartitionOffset(topic, 0, Offset.Beginning));
        var letters = new List<string>();
        while (letters.Count < _letters && consumer.Consume(TimeSpan.FromSeconds(60)) is { } record)
            letters.Add(record.Message.Value);
        Assert.Equal(_letters, letters.Count);
        return letters;
    }
}
