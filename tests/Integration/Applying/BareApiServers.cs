using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.TestCluster;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Integration.Applying;

/// <summary>
/// The control planes of the oldest and of a current Kubernetes version, with the CRDs and no process of GitOpsKafka.
/// Each starts when a test first needs it. Not thread-safe.
/// </summary>
public sealed class BareApiServers : IAsyncLifetime
{
    public const string Collection = "API servers without a platform";

    private readonly Dictionary<bool, (ControlPlane Plane, KubernetesHttpApi Api)> _started = [];

    /// <summary>The values of <c>isModern</c>. The default run uses only the oldest version.</summary>
    public static TheoryData<bool> Versions => Campaign.IsSoak ? new() { false, true } : new() { false };

    /// <summary>Skips the test if the version is not installed.</summary>
    public async Task<(ControlPlane Plane, KubernetesHttpApi Api)> GetAsync(bool isModern)
    {
        if (_started.TryGetValue(isModern, out var server))
            return server;
        var dependencies = isModern ? TestDependencies.Current.Modern : TestDependencies.Current;
        Skip.If(dependencies.ControllersSkipReason is not null, dependencies.ControllersSkipReason);
        Skip.If(isModern && !dependencies.HasModernKubernetes, "Kubernetes 1.34 is not installed.");
        var plane = await ControlPlane.StartAsync(default, dependencies);
        var options = Options.Create(new KubernetesApiOptions { Kubeconfig = plane.KubeconfigPath });
        _started[isModern] = (plane, new KubernetesHttpApi(options, TimeProvider.System, new Random(1)));
        // The values that these tests generate from the schemas need not satisfy the rules.
        (await plane.Kubectl.ApplyAsync(Cel.CelServer.CrdsWithoutRules, default)).EnsureSuccess();
        await plane.Kubectl.WaitForCrdsAsync(default);
        return _started[isModern];
    }

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        foreach (var (plane, api) in _started.Values)
        {
            api.Dispose();
            await plane.DisposeAsync();
        }
    }
}

[CollectionDefinition(BareApiServers.Collection)]
public sealed class BareApiServersDefinition : ICollectionFixture<BareApiServers>;
