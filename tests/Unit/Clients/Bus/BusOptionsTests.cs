using GitOpsKafka.Clients.Bus;
using GitOpsKafka.Clients.Bus.Publishing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Unit.Clients.Bus;

public sealed class BusOptionsTests
{
    [Fact]
    public void All_invalid_options_are_reported_together()
    {
        var failure = Assert.Throws<OptionsValidationException>(() =>
            Options(
                ("Topic", "no topic!"),
                ("Partitions", "0"),
                ("Kafka:acks", "0"),
                ("Kafka:enable.auto.commit", "true")
            )
        );

        Assert.All(["BootstrapServers", "SpoolDirectory", "Topic", "Partitions", "acks", "enable.auto.commit"], part =>
            Assert.Contains(part, failure.Message, StringComparison.Ordinal)
        );
    }

    [Fact]
    public void Client_security_settings_are_passed_through()
    {
        var options = Options(
            ("BootstrapServers", "kafka:9093"),
            ("SpoolDirectory", "/spool"),
            ("Kafka:security.protocol", "SASL_SSL"),
            ("Kafka:sasl.mechanism", "SCRAM-SHA-512")
        );

        Assert.Equal("SASL_SSL", options.Kafka["security.protocol"]);
        Assert.Equal("gitopskafka.changes", options.Topic);
    }

    [Fact]
    public void Publisher_and_pump_are_registered_independently()
    {
        using var folder = new TemporaryFolder();
        var section = Section(("BootstrapServers", "127.0.0.1:1"), ("SpoolDirectory", folder.Path));
        using var publisherServices = new ServiceCollection()
            .AddLogging()
            .AddBus(section)
            .AddEventPublisher(new PublisherName("reconciler", "/reconciler"))
            .BuildServiceProvider();
        using var pumpServices = new ServiceCollection()
            .AddLogging()
            .AddBus(section)
            .AddEventPump(Section(), _ => (_, _) => Task.CompletedTask)
            .BuildServiceProvider();

        Assert.Same(
            publisherServices.GetRequiredService<IEventPublisher>(),
            Assert.Single(publisherServices.GetServices<IHostedService>().OfType<KafkaEventPublisher>())
        );
        Assert.Single(pumpServices.GetServices<IHostedService>().OfType<EventPump>());
        Assert.Null(pumpServices.GetService<IEventPublisher>());
    }

    [Theory]
    [InlineData("delete", "-1", "-1", 0)]
    [InlineData("compact", "-1", "-1", 1)]
    [InlineData("compact,delete", "604800000", "-1", 2)]
    [InlineData("delete", "-1", "1073741824", 1)]
    public void Topic_configuration_that_loses_events_is_detected(
        string policy,
        string retentionMs,
        string retentionBytes,
        int expectedProblems
    ) =>
        Assert.Equal(
            expectedProblems,
            EventTopic
                .FindDataLossRisks(
                    new Dictionary<string, string>
                    {
                        ["cleanup.policy"] = policy,
                        ["retention.ms"] = retentionMs,
                        ["retention.bytes"] = retentionBytes,
                    }
                )
                .Count
        );

    private static BusOptions Options(params (string Key, string Value)[] settings)
    {
        using var services = new ServiceCollection().AddLogging().AddBus(Section(settings)).BuildServiceProvider();
        return services.GetRequiredService<IOptions<BusOptions>>().Value;
    }

    private static IConfigurationRoot Section(params (string Key, string Value)[] settings) =>
        new ConfigurationBuilder()
            .AddInMemoryCollection(settings.ToDictionary(setting => setting.Key, setting => (string?)setting.Value))
            .Build();
}
