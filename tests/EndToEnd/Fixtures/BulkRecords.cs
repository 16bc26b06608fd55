using Confluent.Kafka;
using Confluent.Kafka.Admin;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// Records of 10 kB each that give a reassignment data to copy. They are numbered like the records of a
/// <see cref="VerifyingLoad"/>, so its consumers can read them.
/// </summary>
internal static class BulkRecords
{
    /// <summary>Produces the records evenly across the partitions of a topic.</summary>
    public static async Task WriteAsync(ClientConfig config, string topic, int partitions, int count)
    {
        using var producer = Connect(config);
        await WriteAsync(producer, topic, partitions, count);
    }

    /// <summary>Creates a producer for a test that must keep a rate, because a new one needs about a second.</summary>
    public static IProducer<Null, string> Connect(ClientConfig config) =>
        new ProducerBuilder<Null, string>(
            new ProducerConfig(config.Copy()) { EnableIdempotence = true, LingerMs = 50 }
        ).Build();

    public static async Task WriteAsync(IProducer<Null, string> producer, string topic, int partitions, int count)
    {
        // Produce in batches, because records stay in memory until the brokers acknowledge them.
        foreach (var batch in Enumerable.Range(0, count).Chunk(1000))
            await Task.WhenAll(
                batch.Select(number =>
                    producer.ProduceAsync(
                        new TopicPartition(topic, number % partitions),
                        new Message<Null, string> { Value = $"letter {number} ".PadRight(10_000, 'x') }
                    )
                )
            );
    }

    /// <summary>
    /// Asserts that each record is present exactly once by checking the end offsets. A leader that lacked records would
    /// report a lower offset.
    /// </summary>
    public static async Task AssertAllPresentAsync(ClientConfig config, string topic, int partitions, int count)
    {
        using var client = new AdminClientBuilder(config).Build();
        var ends = await ListWithRetriesAsync(
            client,
            [
                .. Enumerable
                    .Range(0, partitions)
                    .Select(number => new TopicPartitionOffsetSpec
                    {
                        TopicPartition = new TopicPartition(topic, number),
                        OffsetSpec = OffsetSpec.Latest(),
                    }),
            ]
        );
        Assert.Equal(partitions, ends.ResultInfos.Count);
        Assert.All(ends.ResultInfos, end =>
            Assert.Equal(count / partitions, end.TopicPartitionOffsetError.Offset.Value)
        );
    }

    /// <summary>librdkafka does not repeat the request if a leader has just changed, as it does after a restart.</summary>
    private static async Task<ListOffsetsResult> ListWithRetriesAsync(
        IAdminClient client,
        TopicPartitionOffsetSpec[] partitions
    )
    {
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return await client.ListOffsetsAsync(partitions);
            }
            catch (ListOffsetsException) when (attempt < 5)
            {
                await Task.Delay(TimeSpan.FromSeconds(2));
            }
        }
    }
}
