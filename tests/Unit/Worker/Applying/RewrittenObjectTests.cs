using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Tests.Support.Workers;
using GitOpsKafka.Tests.Unit.Core.Planning;
using GitOpsKafka.Tests.Unit.Worker.Connect;

namespace GitOpsKafka.Tests.Unit.Worker.Applying;

/// <summary>A mutating admission policy changes every object that the worker writes.</summary>
public sealed class RewrittenObjectTests
{
    /// <summary>
    /// Allows one write per second for several minutes. The limit ends a test that would otherwise loop forever.
    /// </summary>
    private const int MaxWrites = 1000;

    private static readonly ObjectKey Brokers = new(ResourceType.StatefulSets, "streaming", "orders-brokers");

    private readonly RollingRestartFixture _fixture = new();
    private readonly List<string> _writes = [];

    [Fact]
    public void Cluster_with_a_mirrored_image_is_applied_and_then_left_alone() =>
        _fixture.Platform.Run(async () =>
        {
            Assert.IsType<Outcome.Applied>(await ApplyAsync(RollingRestartFixture.Cluster("good"), Mirror));
            _writes.Clear();

            await ApplyAsync(RollingRestartFixture.Cluster("good"), Mirror);

            Assert.Empty(_writes);
            Assert.Equal("mirror/good", await GetImageAsync());
        });

    [Fact]
    public void New_image_behind_a_mirror_restarts_each_node_once() =>
        _fixture.Platform.Run(async () =>
        {
            await ApplyAsync(RollingRestartFixture.Cluster("good"), Mirror);

            Assert.IsType<Outcome.Applied>(await ApplyAsync(RollingRestartFixture.Cluster("better"), Mirror));

            Assert.Equal("mirror/better", await GetImageAsync());
            Assert.Equal(3, Restarts);
        });

    [Fact]
    public void Manual_change_of_a_mirrored_image_is_reverted() =>
        _fixture.Platform.Run(async () =>
        {
            await ApplyAsync(RollingRestartFixture.Cluster("good"), Mirror);
            await EditAsync(pod => pod["containers"]![0]!["image"] = "mirror/other");

            await ApplyAsync(RollingRestartFixture.Cluster("good"), Mirror);

            Assert.Equal("mirror/good", await GetImageAsync());
            Assert.Equal(0, Restarts);
        });

    [Fact]
    public void Mutation_annotation_is_removed_by_the_first_write_after_the_policy_is_removed() =>
        _fixture.Platform.Run(async () =>
        {
            await ApplyAsync(RollingRestartFixture.Cluster("good"), Mirror);

            await ApplyAsync(RollingRestartFixture.Cluster("better"), written => written);

            Assert.Equal("better", await GetImageAsync());
            Assert.Null((await GetLiveAsync()).Annotation(AdmissionMutations.Annotation));
        });

    [Fact]
    public void Policy_that_removes_a_field_does_not_block_the_change() =>
        _fixture.Platform.Run(async () =>
        {
            var policy = MutateStatefulSets(spec =>
                spec["template"]!["spec"]!["securityContext"]!.AsObject().Remove("fsGroup")
            );

            Assert.IsType<Outcome.Applied>(await ApplyAsync(RollingRestartFixture.Cluster("good"), policy));
        });

    [Fact]
    public void Image_that_is_mirrored_in_the_KafkaCluster_reaches_the_pods() =>
        _fixture.Platform.Run(async () =>
        {
            await ApplyAsync(RollingRestartFixture.Cluster("good"), MirrorResource);

            Assert.IsType<Outcome.Applied>(await ApplyAsync(RollingRestartFixture.Cluster("better"), MirrorResource));

            Assert.Equal("mirror/better", await GetImageAsync());
            Assert.Equal(3, Restarts);
            Assert.Equal(2, _writes.Count(write => write == $"apply {Brokers}"));
        });

    [Fact]
    public void Policy_that_changes_the_update_strategy_fails_the_change() =>
        _fixture.Platform.Run(async () =>
        {
            var policy = MutateStatefulSets(spec => spec["updateStrategy"]!["type"] = "RollingUpdate");

            var failure = Assert.IsType<Outcome.Failed>(
                await ApplyAsync(RollingRestartFixture.Cluster("good"), policy)
            );

            Assert.Equal(("DeadlineExceeded", true), (failure.Reason, failure.IsRetried));
            Assert.Contains("spec.updateStrategy.type", failure.Message, StringComparison.Ordinal);
        });

    [Fact]
    public void Ignored_field_survives_a_change_of_another_field() =>
        _fixture.Platform.Run(async () =>
        {
            await ApplyAsync(ClusterWithIgnoredFields("good"), written => written);
            await EditAsync(pod =>
            {
                pod["terminationGracePeriodSeconds"] = 45;
                pod["priorityClassName"] = "added";
                pod["schedulerName"] = "not-ignored";
            });

            await ApplyAsync(ClusterWithIgnoredFields("better"), written => written);

            var live = (await GetLiveAsync()).ToNode()["spec"]!["template"]!["spec"]!;
            Assert.Equal(
                (45, "added"),
                ((int)live["terminationGracePeriodSeconds"]!, (string?)live["priorityClassName"])
            );
            Assert.NotEqual("not-ignored", (string?)live["schedulerName"], StringComparer.Ordinal);
            Assert.Equal("better", await GetImageAsync());
        });

    [Fact]
    public void Connect_with_a_mirrored_image_is_applied()
    {
        var platform = new ConnectFixture();
        platform.Run(async () =>
            Assert.IsType<Outcome.Applied>(await platform.ApplyAsync(World.Connect(), RecordWrite, Mirror))
        );
    }

    private static Func<KubeObject, KubeObject> Mirror { get; } =
        MutateStatefulSets(spec =>
        {
            // Not idempotent on purpose: a second pass over the same value would add the prefix twice.
            var container = spec["template"]!["spec"]!["containers"]![0]!;
            container["image"] = $"mirror/{container["image"]}";
        });

    private int Restarts => _writes.Count(write => write.StartsWith("delete Pod/", StringComparison.Ordinal));

    private static Func<KubeObject, KubeObject> MutateStatefulSets(Action<JsonNode> mutate) =>
        written =>
        {
            var json = written.ToNode();
            if (written.Key.Type == ResourceType.StatefulSets)
                mutate(json["spec"]!);
            return KubeObject.Of(written.Key.Type, json);
        };

    private static KubeObject MirrorResource(KubeObject written)
    {
        var json = written.ToNode();
        if (written.Key.Type.Kind == KafkaCluster.KindName && json["spec"] is { } spec)
            spec["image"] = $"mirror/{spec["image"]}";
        return KubeObject.Of(written.Key.Type, json);
    }

    private static DesiredResource ClusterWithIgnoredFields(string image)
    {
        var json = RollingRestartFixture.Cluster(image).Manifest.ToNode();
        json["spec"]!["driftDetection"] = JsonNode.Parse(
            """
            {"ignore":[{"paths":
              ["spec.template.spec.terminationGracePeriodSeconds","spec.template.spec.priorityClassName"]}]}
            """
        );
        return World.Desired(json.ToJsonString());
    }

    private void RecordWrite(string write)
    {
        _writes.Add(write);
        Assert.InRange(_writes.Count, 1, MaxWrites);
    }

    private Task<Outcome> ApplyAsync(DesiredResource desired, Func<KubeObject, KubeObject> policy) =>
        _fixture.ApplyAsync(
            desired,
            new InterceptingKubernetesApi(_fixture.Platform.Api, RecordWrite, null) { Mutate = policy }
        );

    private async Task<KubeObject> GetLiveAsync() => (await _fixture.Platform.Api.GetAsync(Brokers, default))!;

    private async Task<string?> GetImageAsync() =>
        (string?)(await GetLiveAsync()).ToNode()["spec"]!["template"]!["spec"]!["containers"]![0]!["image"];

    private async Task EditAsync(Action<JsonNode> editPod)
    {
        var spec = (await GetLiveAsync()).ToNode()["spec"]!.DeepClone();
        editPod(spec["template"]!["spec"]!);
        await _fixture.Platform.Api.PatchAsync(Brokers, new JsonObject { ["spec"] = spec }, "kubectl-edit", default);
    }
}
