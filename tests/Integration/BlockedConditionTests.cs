using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Worker.Runner.Reporting;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Integration;

/// <summary>
/// A worker handles the end of a block concurrently with the change that was blocked, so both write the conditions.
/// </summary>
public sealed class BlockedConditionTests
{
    private const string User = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaUser
        metadata: {name: export, namespace: default}
        spec: {clusterRef: {name: orders}, quotas: {producerByteRate: 1024}}
        """;

    [SkippableFact]
    [Trait("Category", "Soak")]
    public async Task Status_write_neither_removes_a_block_nor_brings_one_back()
    {
        var skipReason = TestDependencies.Current.ControllersSkipReason;
        Skip.If(skipReason is not null, skipReason);
        await using var plane = await ControlPlane.StartAsync(default, TestDependencies.Current);
        var crd = Path.Combine(Checkout.Root, "manifests/crds/gitopskafka.io_kafkausers.yaml");
        await plane.Kubectl.GetAsync(default, "apply", "--server-side", "--filename", crd);
        await plane.Kubectl.WaitForCrdsAsync(default);
        (await plane.Kubectl.ApplyAsync(User, default)).EnsureSuccess();
        var options = Options.Create(new KubernetesApiOptions { Kubeconfig = plane.KubeconfigPath });
        using var api = new KubernetesHttpApi(options, TimeProvider.System, new Random());
        var writer = new StatusWriter(api, TimeProvider.System);
        await WriteAsync(await GetAsync(), "First");
        var block = Conditions.Blocked(null, new BlockReason("Paused", "resume it"), generation: 1, writer.Now);
        await writer.WriteBlockAsync(await GetAsync(), new(block, null, null), default);

        await WriteAsync(await GetAsync(), "Second");
        var blocked = await GetAsync();
        await writer.WriteBlockAsync(blocked, block: null, default);
        await WriteAsync(blocked, "Third");
        var unblocked = await GetAsync();

        Assert.NotNull(ReportedBlock.Of(blocked));
        Assert.Null(ReportedBlock.Of(unblocked));
        Assert.Contains("Third", $"{unblocked.At("status")}");

        async Task<KubeObject> GetAsync() =>
            (await api.GetAsync(new ObjectKey(ResourceKinds.Users, "default", "export"), default))!;

        Task WriteAsync(KubeObject live, string reason) =>
            writer.WriteAsync(live, UserStatus.Of(live, new Health.Ready(reason, "as desired"), writer.Now), default);
    }
}
