using GitOpsKafka.Tests.Support.Workers;

namespace GitOpsKafka.Tests.Unit.Worker.Applying;

public sealed class ObjectWriterTests
{
    private const string RestartedAt = "kubectl.kubernetes.io/restartedAt";

    private readonly RollingRestartFixture _fixture = new();

    [Fact]
    public void Manual_addition_to_the_pod_template_is_removed_without_a_restart() =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good"));
            await _fixture.Platform.WaitAsync(10);
            var before = await _fixture.GetPodUidsAsync();
            await EditAsync(AddEnvVar);

            Assert.IsType<Outcome.Applied>(await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good")));

            Assert.DoesNotContain("BY_HAND", (await GetTemplateAsync()).ToJsonString(), StringComparison.Ordinal);
            Assert.Equal(before, await _fixture.GetPodUidsAsync());
        });

    [Fact]
    public void Kubectl_rollout_restart_is_performed_and_its_annotation_is_kept() =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good"));
            await _fixture.Platform.WaitAsync(10);
            var before = await _fixture.GetPodUidsAsync();
            await EditAsync(template =>
            {
                AddEnvVar(template);
                template["metadata"]!["annotations"]![RestartedAt] = "2026-01-01T00:00:00Z";
            });

            Assert.IsType<Outcome.Applied>(await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good")));

            var template = await GetTemplateAsync();
            Assert.DoesNotContain("BY_HAND", template.ToJsonString(), StringComparison.Ordinal);
            Assert.NotNull(template["metadata"]!["annotations"]![RestartedAt]);
            Assert.Empty((await _fixture.GetPodUidsAsync()).Intersect(before));
        });

    [Theory]
    [InlineData("{}")]
    [InlineData("""{"partition": 1}""")]
    public void Manual_switch_to_RollingUpdate_is_reverted(string rollingUpdate) =>
        _fixture.Platform.Run(async () =>
        {
            await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good"));
            await _fixture.Platform.WaitAsync(10);
            await PatchAsync(
                "updateStrategy",
                new JsonObject { ["type"] = "RollingUpdate", ["rollingUpdate"] = JsonNode.Parse(rollingUpdate) }
            );

            Assert.IsType<Outcome.Applied>(await _fixture.ApplyAsync(RollingRestartFixture.Cluster("good")));

            Assert.Equal(
                """{"type":"OnDelete"}""",
                (await _fixture.Platform.GetStatefulSetAsync()).At("spec", "updateStrategy")!.Value.GetRawText()
            );
        });

    private static void AddEnvVar(JsonNode template) =>
        template["spec"]!["containers"]![0]!["env"]!
            .AsArray()
            .Add(JsonNode.Parse("""{"name": "BY_HAND", "value": "yes"}"""));

    /// <summary>Edits the pod template as <c>kubectl set env</c> does.</summary>
    private async Task EditAsync(Action<JsonNode> edit)
    {
        var template = await GetTemplateAsync();
        edit(template);
        await PatchAsync("template", template);
    }

    /// <summary>Patches the StatefulSet and waits for the StatefulSet controller to observe the change.</summary>
    private async Task PatchAsync(string field, JsonNode value)
    {
        await _fixture.Platform.Api.PatchAsync(
            (await _fixture.Platform.GetStatefulSetAsync()).Key,
            new JsonObject { ["spec"] = new JsonObject { [field] = value } },
            "kubectl",
            default
        );
        await _fixture.Platform.WaitAsync(10);
    }

    private async Task<JsonNode> GetTemplateAsync() =>
        (await _fixture.Platform.GetStatefulSetAsync()).ToNode()["spec"]!["template"]!.DeepClone();
}
