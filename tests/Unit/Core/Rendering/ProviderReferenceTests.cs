using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Tests.Support.Rendering;
using GitOpsKafka.Tests.Support.Rules;

namespace GitOpsKafka.Tests.Unit.Core.Rendering;

public sealed class ProviderReferenceTests
{
    [Theory]
    [InlineData("EnvVar", "PARTNER", true)]
    [InlineData("EnvVar", "PARTNERS", false)]
    [InlineData("Directory", "/var/lib/kafka/login:ann's", true)]
    [InlineData("Directory", "/var/lib/kafka/login:bob", false)]
    [InlineData("File", "/var/lib/kafka/login/all:ann.password", true)]
    [InlineData("File", "/var/lib/kafka/login/all:ann", false)]
    [InlineData("File", "/var/lib/kafka/login/none:ann.password", false)]
    public async Task Broker_starts_only_if_a_reference_has_a_value(string provider, string target, bool starts)
    {
        var settings = Samples.Config(
            ("sasl.enabled.mechanisms", "PLAIN"),
            ("plain.sasl.jaas.config", $"com.example.LoginModule required user_ann=\"${{login:{target}}}\";")
        );
        var listener = Listener.Plain with
        {
            Authentication = new() { Type = ListenerAuthenticationType.Custom, Config = settings },
        };
        var cluster = (Clusters.Orders() with { Spec = Clusters.Orders().Spec with { Listeners = [listener] } }).Set(
            ("config.providers", "login"),
            ("config.providers.login.class", $"org.apache.kafka.common.config.provider.{provider}ConfigProvider")
        );
        using var node = new StubContainer("orders-brokers-0", Clusters.Config(cluster, "orders-brokers-config"));
        node.Variables["PARTNER"] = "opensesame";
        node.Write("/var/lib/kafka/login/ann's", "opensesame");
        node.Write("/var/lib/kafka/login/all", "# ann\n  ann.password = opensesame\n");

        var exitCode = await node.RunAsync();

        Assert.Equal(starts, exitCode == 0);
        Assert.Equal(starts, node.Calls.Any(call => call.Contains("kafka-server-start", StringComparison.Ordinal)));
    }
}
