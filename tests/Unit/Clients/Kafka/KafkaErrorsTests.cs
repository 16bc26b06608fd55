using Confluent.Kafka;
using GitOpsKafka.Clients.Kafka.Calls;

namespace GitOpsKafka.Tests.Unit.Clients.Kafka;

public sealed class KafkaErrorsTests
{
    [Theory]
    [InlineData(ErrorCode.InvalidConfig, true)]
    [InlineData(ErrorCode.PolicyViolation, true)]
    [InlineData(ErrorCode.InvalidPartitions, true)]
    [InlineData(ErrorCode.InvalidReplicationFactor, false)]
    [InlineData(ErrorCode.NotController, false)]
    [InlineData(ErrorCode.Local_TimedOut, false)]
    [InlineData(ErrorCode.Local_Transport, false)]
    [InlineData(ErrorCode.UnknownTopicOrPart, false)]
    public void Error_is_a_rejection_only_if_a_retry_cannot_succeed(ErrorCode code, bool isRejection) =>
        Assert.Equal(isRejection, KafkaErrors.ToException("create topic orders", new Error(code)).IsRejection);

    [Fact]
    public void Exception_has_the_operation_the_code_and_the_message_of_the_broker()
    {
        var error = KafkaErrors.ToException(
            "increase the partition count of topic orders to 3",
            new Error(ErrorCode.InvalidPartitions, "Topic already has 6 partitions")
        );

        Assert.True(error.IsRejection);
        Assert.Equal(ErrorCode.InvalidPartitions, (ErrorCode?)error.Code);
        Assert.Equal(
            "increase the partition count of topic orders to 3: InvalidPartitions: Topic already has 6 partitions",
            error.Message
        );
    }

    [Fact]
    public void Only_a_broker_error_proves_that_a_topic_does_not_exist()
    {
        Assert.True(KafkaErrors.IsNoSuchTopic(new Error(ErrorCode.UnknownTopicOrPart)));
        Assert.False(KafkaErrors.IsNoSuchTopic(new Error(ErrorCode.Local_UnknownTopic)));
    }
}
