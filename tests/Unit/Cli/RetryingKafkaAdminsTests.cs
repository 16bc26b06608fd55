using Confluent.Kafka;
using GitOpsKafka.Cli.Observed;
using GitOpsKafka.Clients.Kafka.Calls;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Cli;

public sealed class RetryingKafkaAdminsTests
{
    [Theory]
    [InlineData(ErrorCode.LeaderNotAvailable, true)]
    [InlineData(ErrorCode.NotController, true)]
    [InlineData(ErrorCode.ClusterAuthorizationFailed, false)]
    [InlineData(ErrorCode.SaslAuthenticationFailed, false)]
    public async Task Read_is_retried_until_the_timeout_only_after_a_transient_error(ErrorCode error, bool isRetried)
    {
        var clock = new FakeTimeProvider();
        var kafka = new FailingKafka(error);
        using var admins = new RetryingKafkaAdmins(kafka, clock);
        var cluster = ResourceKey.Of("KafkaCluster", "streaming", "orders");

        var reading = admins.For(cluster).DescribeClusterAsync(CancellationToken.None);
        clock.Advance(TimeSpan.FromMinutes(1));

        await Assert.ThrowsAsync<ServerApiException>(() => reading);
        Assert.Equal(isRetried ? 2 : 1, kafka.Calls);
    }

    private sealed class FailingKafka(ErrorCode error) : DelegatingKafkaAdmin, IKafkaAdminProvider
    {
        public int Calls { get; private set; }

        public IKafkaAdmin For(ResourceKey cluster) => this;

        protected override Task<T> CallAsync<T>(
            KafkaCall call,
            Func<IKafkaAdmin, Task<T>> invoke,
            CancellationToken cancellationToken
        )
        {
            Calls++;
            throw KafkaErrors.ToException("describe cluster", new Error(error));
        }
    }
}
