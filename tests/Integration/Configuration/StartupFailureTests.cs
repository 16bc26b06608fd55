using GitOpsKafka.Tests.Support.Rules;

namespace GitOpsKafka.Tests.Integration.Configuration;

/// <summary>
/// Confirms on real nodes that the values which KC-119 denies prevent a start. A node that hangs takes the whole start
/// timeout, so these tests run under soak.
/// </summary>
[Trait("Category", "Soak")]
public sealed class StartupFailureTests
{
    [SkippableTheory]
    [InlineData("4.3.1", "socket.receive.buffer.bytes", "0")]
    [InlineData("4.3.1", "socket.send.buffer.bytes", "0")]
    [InlineData("4.3.1", "max.connections", "0")]
    [InlineData("4.3.1", "controller.socket.timeout.ms", "0")]
    [InlineData("4.3.1", "socket.connection.setup.timeout.ms", "-1")]
    [InlineData("4.3.1", "socket.connection.setup.timeout.max.ms", "-1")]
    [InlineData("4.3.1", "request.timeout.ms", "-1")]
    [InlineData("4.3.1", "socket.request.max.bytes", "100")]
    [InlineData("3.9.2", "log.cleaner.io.buffer.load.factor", "0")]
    [InlineData("4.3.1", "initial.broker.registration.timeout.ms", "0")]
    [InlineData("4.3.1", "server.max.startup.time.ms", "0")]
    [InlineData("4.3.1", "broker.heartbeat.interval.ms", "0")]
    [InlineData("4.3.1", "metadata.log.segment.ms", "0")]
    [InlineData("4.3.1", "log.cleaner.dedupe.buffer.size", "2147483648")]
    [InlineData("3.9.2", "controller.quorum.election.timeout.ms", "-1")]
    [InlineData("3.9.2", "controller.quorum.fetch.timeout.ms", "-1")]
    [InlineData("3.9.2", "controller.quorum.request.timeout.ms", "-1")]
    [InlineData("3.9.2", "metadata.log.segment.bytes", "8388607")]
    public async Task Denied_value_prevents_the_start_of_a_node(string version, string name, string value)
    {
        Skip.If(
            TestDependencies.Current.KafkaVersionSkipReason(version) is not null,
            TestDependencies.Current.KafkaVersionSkipReason(version)
        );
        var denials = RuleSet.Validate(Samples.Create(Samples.Prod.Version(version).Set((name, value)))).Denials;
        var settings = new Dictionary<string, string> { [name] = value };

        await using var node = await KafkaBroker.FormatNewAsync(
            default,
            TestDependencies.Current.Kafka(version),
            settings
        );

        Assert.Equal("KC-119", Assert.Single(denials).RuleId);
        await Assert.ThrowsAsync<ChildProcessException>(() => node.StartAsync(default));
    }
}
