using System.Text.Json.Nodes;
using GitOpsKafka.Controllers.Runner;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Tests.Simulation.Groups;
using GitOpsKafka.Tests.Support.Histories;

namespace GitOpsKafka.Tests.Simulation.Deletions;

/// <summary>Tests a worker whose status fields the CRDs of the previous release do not declare.</summary>
public sealed class EarlierCrdTests
{
    private static readonly string[] NewFields = ["removal", "onlyObserved", "highestIds"];
    private static readonly ResourceKey Topic = ResourceKey.Of("KafkaTopic", "streaming", "drafts");
    private static readonly string TopicYaml = GroupPlatform.Dependent(Topic, "partitions: 1, replicationFactor: 1");

    [Fact]
    public void Delayed_deletion_is_reported_and_becomes_due() =>
        GroupPlatform.Run(async group =>
        {
            group.Platform.DecoratePorts = (_, _, ports) =>
                ports with
                {
                    Kubernetes = new EarlierKubernetes(ports.Kubernetes, NewFields),
                };
            group.ClusterSpec = "allowDataLoss: true, allowDeletion: true, deletionDelay: 8m";
            await group.CommitAsync(spec: null, TopicYaml);

            await group.PushAsync(spec: null);
            await group.Platform.WaitAsync(TimeSpan.FromMinutes(7));
            var live = await group.Platform.Environment.Kubernetes.GetAsync(ResourceKinds.ObjectOf(Topic), default);
            Assert.True(DeletionDelays.HasStarted(live!));
            Assert.NotNull(group.Kafka.Topics.Find(Topic.Name));

            await group.Platform.WaitAsync(TimeSpan.FromMinutes(3));
            Assert.Null(group.Kafka.Topics.Find(Topic.Name));
        });

    [Theory]
    [InlineData("highestIds", "RegistryReady", true)]
    [InlineData("onlyObserved", "Observed", true)]
    [InlineData("onlyObserved", "Progressing", false)]
    public void Field_is_omitted_unless_an_observed_object_would_count_as_adopted(
        string field,
        string reason,
        bool isWritten
    ) =>
        GroupPlatform.Run(async group =>
        {
            await group.CommitAsync(spec: null, TopicYaml);
            var api = group.Platform.Environment.Kubernetes;
            var live = (await api.GetAsync(ResourceKinds.ObjectOf(Topic), default))!;
            var status = live.ToNode()["status"]!;
            status[field] = true;
            foreach (var condition in status["conditions"]!.AsArray())
                condition!["reason"] = reason;
            var writer = new StatusWriter(new EarlierKubernetes(api, NewFields), group.Platform.Environment.Clock);

            var failure = await Record.ExceptionAsync(() => writer.WriteAsync<JsonNode>(live, status, default));

            live = (await api.GetAsync(live.Key, default))!;
            Assert.Equal(isWritten, live.FindCondition("Ready")?.Reason == reason);
            Assert.Equal(!isWritten, failure is KubernetesApiException);
        });
}
