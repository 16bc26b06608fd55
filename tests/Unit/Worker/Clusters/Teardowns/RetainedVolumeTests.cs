using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Volumes;
using GitOpsKafka.Tests.Unit.Simulation.Nodes;

namespace GitOpsKafka.Tests.Unit.Worker.Clusters.Teardowns;

public sealed class RetainedVolumeTests
{
    private const string Field = "persistentVolumeReclaimPolicy";

    private readonly SimulatedPlatform _platform = new();

    [Theory]
    [InlineData("Delete")]
    [InlineData("Retain")]
    public void Policy_Delete_returns_a_volume_to_the_policy_of_its_provisioner(string provisioned) =>
        _platform.Run(async () =>
        {
            var retained = await ReconcileAsync(await ProvisionAsync(provisioned), ReclaimPolicy.Retain);
            var released = await ReconcileAsync(retained, ReclaimPolicy.Delete);

            Assert.Equal(("Retain", provisioned), (PolicyOf(retained), PolicyOf(released)));
        });

    [Fact]
    public void Policy_Delete_keeps_the_volume_of_a_replaced_node() =>
        _platform.Run(async () =>
        {
            var retained = await ReconcileAsync(await ProvisionAsync("Delete"), ReclaimPolicy.Retain);
            var released = await ReconcileAsync(retained, ReclaimPolicy.Delete);
            var patch = released.ToApplyPatch("spec", new JsonObject { [Field] = "Retain" });

            var replaced = await _platform.Api.ApplyAsync(patch, ApplyOptions.WorkerPatch, default);

            Assert.Null(RetainedVolumes.ToApply(replaced, ReclaimPolicy.Delete));
        });

    private static string? PolicyOf(KubeObject volume) => volume.At("spec")?.Text(Field);

    private Task<KubeObject> ProvisionAsync(string policy)
    {
        var json = JsonElement.Parse(
            $$"""
            {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "disk"}, "spec": {"{{Field}}": "{{policy}}"} }
            """
        );
        var volume = KubeObject.Of(ResourceType.PersistentVolumes, json);
        return _platform.Api.ApplyAsync(volume, new ApplyOptions("provisioner"), default);
    }

    private async Task<KubeObject> ReconcileAsync(KubeObject volume, ReclaimPolicy policy) =>
        RetainedVolumes.ToApply(volume, policy) is { } desired
            ? await _platform.Api.ApplyAsync(desired, ObjectWriter.Options, default)
            : volume;
}
