using GitOpsKafka.Clients.Bus.Publishing;

namespace GitOpsKafka.Tests.Unit.Clients.Bus;

public sealed class KeyPartitionerTests
{
    /// <summary>
    /// The hashes come from Kafka's own UtilsTest.testMurmur2. The partitioner clears their sign bit.
    /// </summary>
    [Theory]
    [InlineData("21", -973932308)]
    [InlineData("abc", 479470107)]
    [InlineData("foobar", -790332482)]
    [InlineData("a-little-bit-long-string", -985981536)]
    [InlineData("a-little-bit-longer-string", -1486304829)]
    [InlineData("lkjh234lh9fiuh90y23oiuhsafujhadof229phr9h19h89h8", -58897971)]
    public void Keys_map_to_the_same_partitions_as_in_the_Java_client(string key, int hash) =>
        Assert.Equal((hash & int.MaxValue) % 12, KeyPartitioner.PartitionFor(key, 12));
}
