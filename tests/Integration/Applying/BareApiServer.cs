using GitOpsKafka.Clients.Kubernetes;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Integration.Applying;

/// <summary>
/// A control plane with the CRDs and no process of GitOpsKafka. It starts when a test first needs it. Not thread-safe.
/// </summary>
public sealed class BareApiServer : IAsyncLifetime
{
    public const string Collection = "API server without a platform";

    private (ControlPlane Plane, KubernetesHttpApi Api)? _started;

    /// <summary>Skips the test if Kubernetes is not installed.</summary>
    public async Task<(ControlPlane Plane, KubernetesHttpApi Api)> GetAsync()
    {
        if (_started is { } server)
            return server;
        var skipReason = TestDependencies.Current.ControllersSkipReason;
        Skip.If(skipReason is not null, skipReason);
        var plane = await ControlPlane.StartAsync(default);
        var options = Options.Create(new KubernetesApiOptions { Kubeconfig = plane.KubeconfigPath });
        _started = (plane, new KubernetesHttpApi(options, TimeProvider.System, new Random(1)));
        // The values that these tests generate from the schemas need not satisfy the rules.
        (await plane.Kubectl.ApplyAsync(Cel.CelServer.CrdsWithoutRules, default)).EnsureSuccess();
        await plane.Kubectl.WaitForCrdsAsync(default);
        return _started.Value;
    }

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        if (_started is var (plane, api))
        {
            api.Dispose();
            await plane.DisposeAsync();
        }
    }
}

[CollectionDefinition(BareApiServer.Collection)]
public sealed class BareApiServerDefinition : ICollectionFixture<BareApiServer>;
