using GitOpsKafka.Clients.Kafka;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Clients.PortForwarding;
using GitOpsKafka.Reconciler.Loop;
using Microsoft.Extensions.Hosting;

namespace GitOpsKafka.Cli.Demo;

/// <summary>
/// Runs the demo on a real Kubernetes cluster with real brokers, in a dedicated namespace. The demo connects to the
/// brokers through forwarded ports, because their NetworkPolicies do not admit its machine.
/// </summary>
internal sealed class ClusterPlatform(
    string? kubeconfig,
    string? context,
    string @namespace,
    IKubernetesApi api,
    TimeProvider time
) : DemoPlatform(time)
{
    private readonly ClusterSetup _setup = new(api, @namespace);

    public override DemoManifests Manifests { get; } = DemoManifests.OnCluster(@namespace);

    public override string Introduction =>
        $"This demo runs GitOpsKafka with a temporary Git repository and real brokers in the namespace {@namespace}.\n"
        + "Lines with $ show what a user would type. Lines with a time are events from the audit log.";

    public override TimeSpan StepTimeout => TimeSpan.FromMinutes(10);

    public override async Task StartAsync(IDemoTimeline timeline, CancellationToken cancellationToken)
    {
        foreach (var created in await _setup.CreateAsync(cancellationToken))
            timeline.Write($"created {created}");
        await base.StartAsync(timeline, cancellationToken);
    }

    public override Task<KubeObject> ApplyAsUserAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    ) => Kubernetes.ApplyAsync(desired, options, cancellationToken);

    /// <summary>
    /// Deletes what the demo created. The reconciler stops first so that it recreates nothing, and the worker keeps
    /// running to finalize the deletions.
    /// </summary>
    public override async Task CleanUpAsync(IDemoTimeline timeline)
    {
        if (!_setup.HasCreatedObjects)
            return;
        timeline.Write("deleting the resources of the demo");
        if (IsStarted)
            await Services
                .GetServices<IHostedService>()
                .OfType<ReconcilerHostedService>()
                .Single()
                .StopAsync(CancellationToken.None);
        await _setup.DeleteAsync(CancellationToken.None);
        timeline.Write("cleanup complete");
    }

    protected override void Configure(HostApplicationBuilder builder) =>
        builder
            .Services.AddKubernetes(options =>
                (options.Kubeconfig, options.Context, options.Namespace) = (kubeconfig, context, @namespace)
            )
            .AddPortForwarding(PortForwardMode.Always)
            .AddKafkaAdmins();
}
