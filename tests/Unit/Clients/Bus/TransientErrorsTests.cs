using Confluent.Kafka;
using GitOpsKafka.Clients.Bus;

namespace GitOpsKafka.Tests.Unit.Clients.Bus;

public sealed class TransientErrorsTests
{
    [Fact]
    public void Permanent_error_is_not_retried()
    {
        var calls = 0;

        Assert.Throws<KafkaException>(() => TransientErrors.Retry(Request, null, CancellationToken.None));

        Assert.Equal(1, calls);

        int Request() => ++calls == 1 ? throw new KafkaException(ErrorCode.TopicAuthorizationFailed) : calls;
    }

    [Fact]
    public void Transient_error_is_thrown_after_the_timeout()
    {
        var failure = Assert.Throws<KafkaException>(() =>
            TransientErrors.Retry<int>(
                () => throw new KafkaException(ErrorCode.LeaderNotAvailable),
                TimeSpan.FromMilliseconds(40),
                CancellationToken.None
            )
        );

        Assert.Equal(ErrorCode.LeaderNotAvailable, failure.Error.Code);
    }
}
