using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Queries.Diagnosis;
using static GitOpsKafka.Tests.Simulation.Approvals.GuardedPlatform;

namespace GitOpsKafka.Tests.Simulation.Approvals;

public sealed class ManualFieldTests
{
    [Fact]
    public void Kubectl_cannot_add_a_field_and_its_edit_is_reverted() =>
        Run(async platform =>
        {
            var denial = await Assert.ThrowsAsync<KubernetesApiException>(() =>
                PatchAsync(platform, Topic, """{"config": {"retention.bytes": -1}}""")
            );
            Assert.Matches(@"spec\.config\[retention\.bytes\] would never be applied.*GEN-191", denial.Message);

            await Assert.ThrowsAsync<KubernetesApiException>(() =>
                PatchAsync(platform, Topic, """{"deletionPolicy": "Delete"}""")
            );
            await PatchAsync(platform, Topic, """{"config": {"retention.ms": -1}}""");
            await platform.WaitAsync();

            Assert.Equal(Month, $"{platform.Find(Topic)!.At("spec", "config", "retention.ms")}");
            Assert.Empty(await platform.Platform.FindProblemsAsync());
        });

    [Fact]
    public void Kubectl_cannot_replace_a_default_that_no_commit_would_restore() =>
        Run(async platform =>
        {
            var denial = await Assert.ThrowsAsync<KubernetesApiException>(() =>
                PatchAsync(platform, Cluster, """{"brokers": {"storage": {"reclaimPolicy": "Delete"}}}""")
            );

            Assert.Contains("spec.brokers.storage.reclaimPolicy would never", denial.Message, StringComparison.Ordinal);
        });

    [Fact]
    public void Setting_that_an_adoption_leaves_behind_is_reported_until_it_is_removed() =>
        Run(async platform =>
        {
            var key = ResourceKey.Of("KafkaTopic", "streaming", InheritingTopic);
            var created = JsonNode.Parse(
                """
                {"apiVersion": "gitopskafka.io/v1alpha1", "kind": "KafkaTopic",
                 "metadata": {"name": "receipts", "namespace": "streaming"},
                 "spec": {"clusterRef": {"name": "main"}, "partitions": 1, "config": {"max.message.bytes": 5000000}}}
                """
            )!;
            await platform.Platform.Environment.Kubernetes.ApplyAsync(
                KubeObject.Of(ResourceKinds.ObjectOf(key).Type, created),
                new ApplyOptions("kubectl"),
                default
            );
            await platform.WaitAsync();
            Assert.Empty(ResourceFindings.Of(platform.Find(key)!));

            await platform.CommitAsync("receipts.yaml", InheritingTopicYaml);

            Assert.DoesNotContain("max.message.bytes", platform.Kafka.Topics.Find(InheritingTopic)!.Config.Keys);
            Assert.Contains(await platform.Platform.FindProblemsAsync(), problem =>
                problem.Contains("spec.config[max.message.bytes]", StringComparison.Ordinal)
            );

            await PatchAsync(platform, key, """{"config": null}""");
            await platform.WaitAsync(minutes: 12);
            Assert.Empty(await platform.Platform.FindProblemsAsync());
        });

    private static Task<KubeObject> PatchAsync(GuardedPlatform platform, ResourceKey key, string spec) =>
        platform.Platform.Environment.Kubernetes.PatchAsync(
            ResourceKinds.ObjectOf(key),
            new JsonObject { ["spec"] = JsonNode.Parse(spec) },
            "kubectl-patch",
            default
        );
}
