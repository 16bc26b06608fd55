using static GitOpsKafka.Tests.Integration.ExternalClusters.ExternalTeam;

namespace GitOpsKafka.Tests.Integration.ExternalClusters;

/// <summary>Manages a broker through each of its listeners, and checks the result with Kafka's own tools.</summary>
[Collection(LivePlatformCollection.Name)]
[Trait("Category", "Soak")]
public sealed class ExternalAuthenticationTests(LivePlatform platform, ITestOutputHelper output)
    : LiveTests(platform, output)
{
    private static readonly Dictionary<string, SecuredListener> Listeners = Enum.GetValues<SecuredListener>()
        .ToDictionary(listener => listener.ToString().ToLowerInvariant(), StringComparer.Ordinal);

    [SkippableTheory]
    [InlineData("3.9.2")]
    [InlineData("4.3.1")]
    public Task Topics_acls_and_quotas_are_managed_with_every_mechanism(string version) =>
        RunOnPlatformAsync(async () =>
        {
            await using var kafka = await SecuredKafka.StartAsync(version);
            var tools = new KafkaTools(kafka.Broker);
            await using var team = await CreateAsync(Platform, $"mechanisms-{version[0]}");
            foreach (var (name, listener) in Listeners)
                await team.SetSecretAsync(kafka.SecretData(listener, SecuredKafka.Admin), name);
            await team.ApplyAsync(
                ForEach(name => team.Cluster(kafka.Spec(Listeners[name], name), "allowDeletion: true", name))
            );

            await ApplyAndCheckAsync(team, tools, partitions: 1, retention: 3_600_000, "Read", rate: 1_000_000);
            await ApplyAndCheckAsync(team, tools, partitions: 2, retention: 7_200_000, "Write", rate: 2_000_000);
            foreach (var (name, listener) in Listeners)
            {
                var principals = (await team.FindAsync($"ExternalKafkaCluster/{name}"))!.At("status", "principals");
                Assert.Contains(
                    kafka.PrincipalOf(listener, SecuredKafka.Admin),
                    principals!.Value.EnumerateArray().Select(principal => principal.GetString())
                );
            }

            await team.KubectlAsync("delete", "kafkatopics,kafkausers", "--all", "--timeout=90s");
            Assert.Equal("", (await tools.TopicsAsync("--list")).Trim());
            Assert.DoesNotContain("app-", await tools.AclsAsync("--list"));
            Assert.DoesNotContain("app-", await tools.ConfigsAsync("--describe", "--entity-type", "users"));
        });

    private static async Task ApplyAndCheckAsync(
        ExternalTeam team,
        KafkaTools tools,
        int partitions,
        int retention,
        string operation,
        int rate
    )
    {
        var topic = $"partitions: {partitions}, config: {{retention.ms: {retention}}}, deletionPolicy: Delete";
        var user = $"authentication: {{type: scram-sha-512}}, quotas: {{producerByteRate: {rate}}}";
        await team.ApplyAsync(
            ForEach(name =>
                team.Topic(name, topic, $"name: {name}")
                + team.User($"app-{name}", $"{user}, {Acl(name, operation)}", $"name: {name}")
            )
        );
        foreach (var name in Listeners.Keys)
            await team.WaitForReadyAsync($"KafkaTopic/{name}", $"KafkaUser/app-{name}");

        var topics = await tools.TopicsAsync("--describe");
        var acls = await tools.AclsAsync("--list");
        var users = await tools.ConfigsAsync("--describe", "--entity-type", "users");
        foreach (var name in Listeners.Keys)
        {
            Assert.Matches($@"Topic: {name}\s.*PartitionCount: {partitions}\s.*retention.ms={retention}", topics);
            var acl = Assert.Single(acls.Split('\n'), line =>
                line.Contains($"User:app-{name},", StringComparison.Ordinal)
            );
            Assert.Contains($"operation={operation.ToUpperInvariant()}", acl);
            Assert.Matches($"'app-{name}' are .*producer_byte_rate={rate}", users);
            Assert.Matches($"'app-{name}' are SCRAM-SHA-512", users);
        }
    }

    private static string ForEach(Func<string, string> manifestsOf) =>
        string.Concat(Listeners.Keys.Select(manifestsOf));
}
