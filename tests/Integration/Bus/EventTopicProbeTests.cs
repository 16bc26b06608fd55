using Confluent.Kafka;
using Confluent.Kafka.Admin;
using GitOpsKafka.Clients.Bus;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Integration.Bus;

[Collection(ProxiedBrokerCollection.Name)]
public sealed class EventTopicProbeTests(ProxiedBroker kafka)
{
    /// <summary>Spools of 0.2.0 have the id as librdkafka prints it, and another notation would report a recreation.</summary>
    [SkippableFact]
    public async Task Probe_returns_the_ids_that_librdkafka_prints()
    {
        Skip.If(kafka.SkipReason is not null, kafka.SkipReason);
        var address = kafka.Proxy.Address;
        using var admin = new AdminClientBuilder(new AdminClientConfig { BootstrapServers = address }).Build();
        // Half of all ids have a character that the variants of Base64 write differently.
        var names = Enumerable.Range(0, 20).Select(number => $"probed-{number}").ToList();
        await admin.CreateTopicsAsync(names.Select(name => new TopicSpecification { Name = name, NumPartitions = 1 }));
        await Eventually.TrueAsync(
            () =>
            {
                var topics = admin.GetMetadata(TimeSpan.FromSeconds(30)).Topics;
                return Task.FromResult(topics.Count(topic => names.Contains(topic.Topic)) == names.Count);
            },
            "the broker to have all topics"
        );
        var endpoint = new BusEndpoint(address, new Dictionary<string, string>());

        foreach (var topic in (await admin.DescribeTopicsAsync(TopicCollection.OfTopicNames(names))).TopicDescriptions)
        {
            var options = new BusOptions { BootstrapServers = address, Topic = topic.Name };
            using var probe = new EventTopicProbe(Options.Create(options));
            Assert.Equal(topic.TopicId.ToString(), await probe.ReadTopicIdAsync(endpoint, default));
        }
    }
}
