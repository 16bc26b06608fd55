using GitOpsKafka.Clients.Kafka.Protocol.Groups;

namespace GitOpsKafka.Tests.Unit.Clients.Lag;

/// <summary>Tests the assignments of classic groups, which clients write and brokers do not check.</summary>
public sealed class GroupAssignmentTests
{
    private const string TwoPartitions =
        "0003" + "00000001" + "00026162" + "00000002" + "0000000000000007" + "FFFFFFFF";

    [Fact]
    public void Assignment_yields_its_partitions() =>
        Assert.Equal<PartitionId>(
            [new PartitionId("ab", 0), new PartitionId("ab", 7)],
            MemberMessages.ParseAssignment(Convert.FromHexString(TwoPartitions))
        );

    [Theory]
    [InlineData("")]
    [InlineData("00")]
    [InlineData("00007FFFFFFF")]
    [InlineData("000000000001FFFF")]
    [InlineData("000000000001000261627FFFFFFF00000001")]
    public void Malformed_assignment_is_empty(string bytes) =>
        Assert.Empty(MemberMessages.ParseAssignment(Convert.FromHexString(bytes)));
}
