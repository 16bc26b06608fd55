using Confluent.Kafka;

namespace GitOpsKafka.Tests.Integration.Mirrors;

/// <summary>Tests that MirrorMaker's Java clients accept the generated settings of each kind of authentication.</summary>
[Trait("Category", "Soak")]
public sealed class MirrorAuthenticationTests
{
    [SkippableTheory]
    [InlineData("3.9.2")]
    [InlineData("4.3.1")]
    public async Task Mirror_reads_from_a_source_with_each_kind_of_authentication(string version)
    {
        var kafka = MirrorEnvironment.RequireKafka(version);
        await using var source = await SecuredKafka.StartAsync(version);
        await using var target = await KafkaBroker.StartNewAsync(default, kafka);
        await using var environment = new MirrorEnvironment(source.Broker, target);
        await environment.StartConnectAsync(
            $"-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls={source.Issuer.TokenEndpoint}"
        );
        var config = new ProducerConfig { BootstrapServers = source.Broker.BootstrapServers };
        using var producer = new ProducerBuilder<Null, string>(config).Build();

        string? revision = null;
        foreach (var listener in Enum.GetValues<SecuredListener>())
        {
            // Each listener has its own topic, which the connectors with the previous settings do not copy.
            var topic = $"orders.{listener}";
            await environment.SourceAdmin.CreateTopicAsync(topic, 1, 1, new Dictionary<string, string>(), default);
            await producer.ProduceAsync(topic, new Message<Null, string> { Value = "order" });
            await environment.SetLoginAsync(source.SecretData(listener));
            await environment.SetSourceAsync(source.Spec(listener, LegacyKafka.SecretName));

            // The first change creates the resource, and waits for its Secret.
            var creation = revision is null ? environment.CommitMirrorAsync(SpecOf(topic)) : null;
            var written = await environment.MonitorUntilAsync(
                status => status.Connection?.Revision != revision,
                $"the settings for {listener}"
            );
            revision = written.Connection!.Revision;
            await environment.MountSecretAsync();
            await (creation ?? environment.CommitMirrorAsync(SpecOf(topic)));

            await environment.MonitorUntilAsync(
                status => status is { Lag: 0, Position: 1, Topics: [var copied] } && copied.Name == topic,
                $"the record to be copied with {listener}"
            );
            var published = await environment.ReadPublishedTextAsync();
            Assert.DoesNotContain(SecuredKafka.PasswordOf(SecuredKafka.Admin), published, StringComparison.Ordinal);
            Assert.DoesNotContain("PRIVATE KEY", published, StringComparison.Ordinal);
        }
    }

    private static string SpecOf(string topic) =>
        $$"""
            {"connectRef": {"name": "mover"}, "sourceRef": {"kind": "ExternalKafkaCluster", "name": "legacy"},
             "topics": {"include": ["{{topic}}"]}, "naming": "Prefixed"}
            """;
}
