using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Publishing;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Core.EventClusters;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Unit.EventClusters;

public sealed class EventClusterOptionsTests
{
    [Fact]
    public void Namespace_alone_selects_the_managed_event_cluster()
    {
        using var services = Build();

        var bus = services.GetRequiredService<IOptions<BusOptions>>().Value;
        Assert.Equal("gitopskafka-events-bootstrap.ops.svc:9093", bus.BootstrapServers);
        Assert.False(bus.CreateTopic);
        Assert.Equal("ops", services.GetRequiredService<EventCluster>().Namespace);
    }

    [Fact]
    public void External_Kafka_takes_precedence()
    {
        using var services = Build("Bus:BootstrapServers", "kafka.example.com:9092");

        var bus = services.GetRequiredService<IOptions<BusOptions>>().Value;
        Assert.Equal("kafka.example.com:9092", bus.BootstrapServers);
        Assert.True(bus.CreateTopic);
        Assert.Null(services.GetService<EventCluster>());
        Assert.Null(services.GetService<BusConnection>());
    }

    [Theory]
    [InlineData("EventCluster:Replicas", "2", "must be 3, or 1")]
    [InlineData("EventCluster:StorageSize", "large", "does not describe a valid KafkaCluster")]
    [InlineData("EventCluster:Template", "{", "does not describe a valid KafkaCluster")]
    [InlineData("EventCluster:Template", "[]", "does not describe a valid KafkaCluster")]
    [InlineData("Kubernetes:Namespace", "streaming,payments", "ops, which is not watched")]
    public void Invalid_configuration_is_rejected(string key, string value, string message)
    {
        using var services = Build(key, value);

        var failure = Assert.Throws<OptionsValidationException>(() => services.GetRequiredService<EventCluster>());

        Assert.Contains(message, failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Consumer_group_that_the_ACLs_deny_is_rejected()
    {
        using var services = Build(group: "workers");

        var failure = Assert.Throws<OptionsValidationException>(() =>
            services.GetRequiredService<IOptions<PumpOptions>>().Value
        );

        Assert.Contains("Pump:GroupId must start with gitopskafka-", failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "gitopskafka-blue")]
    [InlineData("kafka.example.com:9092", "workers")]
    public void Consumer_group_needs_the_prefix_only_in_the_event_cluster(string servers, string group)
    {
        using var services = Build("Bus:BootstrapServers", servers, group);

        Assert.Equal(group, services.GetRequiredService<IOptions<PumpOptions>>().Value.GroupId);
    }

    private static ServiceProvider Build(
        string key = "Unused",
        string? value = null,
        string group = "gitopskafka-worker"
    )
    {
        var configuration = new ConfigurationBuilder()
            .AddInMemoryCollection(
                new Dictionary<string, string?>
                {
                    ["EventCluster:Namespace"] = "ops",
                    ["Bus:SpoolDirectory"] = "spool",
                    [key] = value,
                }
            )
            .Build();
        return new ServiceCollection()
            .AddLogging()
            .Configure<KubernetesApiOptions>(configuration.GetSection("Kubernetes"))
            .Configure<PumpOptions>(pump => pump.GroupId = group)
            .AddBus(configuration.GetSection("Bus"))
            .AddEventCluster(configuration)
            .BuildServiceProvider();
    }
}
