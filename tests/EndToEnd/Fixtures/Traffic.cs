using Confluent.Kafka;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>Sends records through one listener with the Confluent.Kafka client.</summary>
internal static class Traffic
{
    private static readonly TimeSpan ConsumeTimeout = TimeSpan.FromSeconds(60);

    /// <summary>Produces records with acks=all, consumes them, and asserts that none is missing.</summary>
    public static async Task AssertRoundTripAsync(ClientConfig client, string topic, int count)
    {
        var sent = Enumerable
            .Range(0, count)
            .Select(number => $"{client.SecurityProtocol} {number}")
            .ToHashSet(StringComparer.Ordinal);
        using (
            var producer = new ProducerBuilder<Null, string>(
                new ProducerConfig(Copy(client))
                {
                    Acks = Acks.All,
                    EnableIdempotence = true,
                    LingerMs = 5,
                }
            ).Build()
        )
            await Task.WhenAll(
                sent.Select(value => producer.ProduceAsync(topic, new Message<Null, string> { Value = value }))
            );
        Assert.Empty(sent.Except(Consume(client, topic, count), StringComparer.Ordinal));
    }

    /// <summary>Runs the same round trip from inside the network namespace of a pod.</summary>
    public static async Task AssertRoundTripAsync(
        NodeCluster cluster,
        string pod,
        ClientConfig client,
        string topic,
        int count
    )
    {
        var commandLine = cluster.InPodNetwork(
            pod,
            ["dotnet", typeof(Traffic).Assembly.Location, topic, count.ToString(CultureInfo.InvariantCulture)]
        );
        (
            await ToolRun.RunAsync(
                commandLine[0],
                commandLine.Skip(1),
                CancellationToken.None,
                input: JsonSerializer.Serialize(Copy(client))
            )
        ).EnsureSuccess();
    }

    /// <summary>
    /// Asserts that the client cannot connect to the brokers, and returns the errors that it received.
    /// </summary>
    public static string GetConnectionErrors(ClientConfig client)
    {
        var errors = new List<string>();
        using var admin = new AdminClientBuilder(new AdminClientConfig(Copy(client)))
            .SetErrorHandler((_, error) => errors.Add(error.Reason))
            .SetLogHandler((_, _) => { })
            .Build();
        Assert.Throws<KafkaException>(() => admin.GetMetadata(TimeSpan.FromSeconds(10)));
        return string.Join('\n', errors);
    }

    private static List<string> Consume(ClientConfig client, string topic, int count)
    {
        var received = new List<string>(count);
        using var consumer = new ConsumerBuilder<Ignore, string>(
            new ConsumerConfig(Copy(client))
            {
                GroupId = $"reader-{Guid.NewGuid():N}",
                AutoOffsetReset = AutoOffsetReset.Earliest,
                EnableAutoCommit = false,
            }
        ).Build();
        consumer.Subscribe(topic);
        for (
            var deadline = DateTimeOffset.UtcNow + ConsumeTimeout;
            received.Count < count && DateTimeOffset.UtcNow < deadline;

        )
        {
            if (consumer.Consume(TimeSpan.FromMilliseconds(500)) is { } result)
                received.Add(result.Message.Value);
        }

        consumer.Close();
        return received;
    }

    private static Dictionary<string, string> Copy(ClientConfig client) =>
        client.ToDictionary(setting => setting.Key, setting => setting.Value, StringComparer.Ordinal);
}
