using static GitOpsKafka.Tests.Unit.Simulation.Kubernetes.Manifests;

namespace GitOpsKafka.Tests.Unit.Simulation.Nodes;

public sealed class VolumesTests
{
    private readonly SimulatedPlatform _platform = new();

    [Fact]
    public void Pvc_of_a_StatefulSet_is_bound_immediately_and_outlives_its_pod() =>
        _platform.Run(async () =>
        {
            await StartAsync();
            await _platform.DeletePodAsync("orders-brokers-0");
            await _platform.WaitAsync(60);

            var pvc = await GetPvcAsync();
            Assert.Equal("standard", pvc.At("spec", "storageClassName")?.GetString());
            Assert.Equal("broker", pvc.Label("app"));
            Assert.Equal("1Gi", Capacity(pvc));
        });

    [Fact]
    public void Volume_expansion_completes_after_a_delay() =>
        _platform.Run(async () =>
        {
            await StartAsync();
            await ResizeAsync("2Gi");
            await _platform.WaitAsync(4);
            Assert.Equal("1Gi", Capacity(await GetPvcAsync()));
            Assert.Equal(
                "Resizing",
                (await GetPvcAsync()).At("status", "conditions")!.Value[0].GetProperty("type").GetString()
            );

            await _platform.WaitAsync(2);
            Assert.Equal("2Gi", Capacity(await GetPvcAsync()));
            Assert.Null((await GetPvcAsync()).At("status", "conditions"));
        });

    [Fact]
    public void Pvc_cannot_shrink_or_change_its_StorageClass() =>
        _platform.Run(async () =>
        {
            await StartAsync();

            var shrinkError = await Assert.ThrowsAsync<KubernetesApiException>(() => ResizeAsync("512Mi"));
            var classChangeError = await Assert.ThrowsAsync<KubernetesApiException>(() =>
                PatchAsync("""{"spec": {"storageClassName": "fast"}}""")
            );

            Assert.Contains("field can not be less than previous value", shrinkError.Message);
            Assert.Contains("spec is immutable after creation", classChangeError.Message);
        });

    [Fact]
    public void Volume_expansion_is_rejected_unless_the_StorageClass_allows_it() =>
        _platform.Run(async () =>
        {
            await StartAsync();
            await _platform.Api.PatchAsync(
                new ObjectKey(ResourceType.StorageClasses, "", "standard"),
                new JsonObject { ["allowVolumeExpansion"] = false },
                "kubectl-edit",
                default
            );

            var exception = await Assert.ThrowsAsync<KubernetesApiException>(() => ResizeAsync("2Gi"));

            Assert.Equal("Forbidden", exception.Reason);
            Assert.Contains("only dynamically provisioned pvc can be resized", exception.Message);
        });

    private async Task StartAsync()
    {
        var statefulSet = Brokers(replicas: 1).ToNode();
        statefulSet["spec"]!["volumeClaimTemplates"] = JsonNode.Parse(
            """[{"metadata": {"name": "data-0"}, "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}]"""
        );
        await _platform.ApplyAsync(KubeObject.Of(ResourceType.StatefulSets, statefulSet));
        await _platform.WaitAsync(20);
    }

    private Task<KubeObject> ResizeAsync(string size) =>
        PatchAsync($$"""{"spec": {"resources": {"requests": {"storage": "{{size}}"} } } }""");

    private Task<KubeObject> PatchAsync(string patch) =>
        _platform.Api.PatchAsync(PvcKey, Patch(patch), "kubectl-edit", default);

    private async Task<KubeObject> GetPvcAsync() => (await _platform.Api.GetAsync(PvcKey, default))!;

    private static ObjectKey PvcKey { get; } =
        new(ResourceType.PersistentVolumeClaims, "streaming", "data-0-orders-brokers-0");

    private static string? Capacity(KubeObject pvc) => pvc.At("status", "capacity", "storage")?.GetString();
}
