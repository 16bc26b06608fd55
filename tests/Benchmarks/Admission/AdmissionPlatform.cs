using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Benchmarks.Admission;

/// <summary>
/// A control plane that calls the webhook for one of two namespaces. Both have the same KafkaClusters. The validated
/// namespace also has topics, users and the generated objects of one cluster.
/// </summary>
internal sealed class AdmissionPlatform : IAsyncDisposable
{
    public const string ValidatedNamespace = Workload.Namespace;
    public const string ExcludedNamespace = "excluded";

    /// <summary>The cluster that was applied with kubectl. The topics and pods belong to it.</summary>
    public const string Cluster = "orders";

    public const string GitCluster = "payments";
    public const string LargestCluster = "largest";

    /// <summary>Three controllers and three brokers.</summary>
    private const int PodCount = 6;

    private static readonly TimeSpan SetupTimeout = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(200);

    private readonly ControlPlane _plane;
    private MeasuredWebhook? _webhook;

    private AdmissionPlatform(ControlPlane plane) => _plane = plane;

    public HttpClient Http => _plane.Http;

    public MeasuredWebhook Webhook => _webhook!;

    public static async Task<AdmissionPlatform> StartAsync(
        int topics,
        int users,
        bool hasPolicies,
        CancellationToken cancellationToken
    )
    {
        var platform = new AdmissionPlatform(await ControlPlane.StartAsync(cancellationToken));
        try
        {
            await platform.CreateClustersAsync(cancellationToken);
            await platform.CreatePodsAsync(cancellationToken);
            // The garbage collector watches every resource, and would compete with the measured requests for the CPUs.
            await platform._plane.StopControllersAsync(cancellationToken);
            await platform.CreateTopicsAndUsersAsync(topics, users, hasPolicies, cancellationToken);
            if (hasPolicies)
                await PolicyWorkload
                    .AddPolicies(Cluster, topics)
                    .SendAsync(platform.Http, ValidatedNamespace, cancellationToken);
            await platform.StartWebhookAsync(cancellationToken);
            return platform;
        }
        catch
        {
            await platform.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (_webhook is not null)
            await _webhook.DisposeAsync();
        await _plane.DisposeAsync();
    }

    private async Task CreateClustersAsync(CancellationToken cancellationToken)
    {
        var crds = Path.Combine(Checkout.Root, "manifests", "crds");
        (await _plane.Kubectl.RunAsync(cancellationToken, "apply", "--server-side", "-f", crds)).EnsureSuccess();
        await _plane.Kubectl.WaitForCrdsAsync(cancellationToken);
        ApiRequest[] clusters =
        [
            ApiRequest.Create(LargeCluster.AppliedWithKubectl(Cluster)),
            ApiRequest.Create(Workload.ParseResource("accounts.yaml", Workload.UserCluster()).Manifest),
            ApiRequest.ApplyAsWorker(LargeCluster.FromGit(GitCluster)),
            ApiRequest.Create(LargeCluster.PadToMaxSize(LargeCluster.AppliedWithKubectl(LargestCluster))),
        ];
        foreach (var @namespace in new[] { ValidatedNamespace, ExcludedNamespace })
        {
            (await _plane.Kubectl.RunAsync(cancellationToken, "create", "namespace", @namespace)).EnsureSuccess();
            foreach (var cluster in clusters)
                await cluster.SendAsync(Http, @namespace, cancellationToken);
        }
    }

    /// <summary>
    /// Applies the objects that a worker generates for the cluster, and waits until its pods are ready.
    /// </summary>
    private async Task CreatePodsAsync(CancellationToken cancellationToken)
    {
        await using var kubelet = FakeKubelet.Start(_plane.KubeconfigPath);
        using var api = new KubernetesHttpApi(
            Options.Create(new KubernetesApiOptions { Kubeconfig = _plane.KubeconfigPath }),
            TimeProvider.System,
            new Random()
        );
        var key = new ObjectKey(ResourceKinds.Clusters, ValidatedNamespace, Cluster);
        var live = (await api.GetAsync(key, cancellationToken))!;
        foreach (var generated in ClusterRenderer.Render(ResourceJson.Read<KafkaCluster>(live.Json), live.Uid))
            await api.ApplyAsync(generated, new ApplyOptions(MetadataKeys.FieldManager), cancellationToken);
        await WaitUntilAsync("the pods to become ready", ArePodsReadyAsync, cancellationToken);

        async Task<bool> ArePodsReadyAsync()
        {
            var pods = await api.ListAsync(ResourceType.Pods, ValidatedNamespace, null, cancellationToken);
            return pods.Items.Count(pod => pod.IsConditionTrue("Ready")) == PodCount;
        }
    }

    private Task CreateTopicsAndUsersAsync(
        int topics,
        int users,
        bool hasPolicies,
        CancellationToken cancellationToken
    ) =>
        Parallel.ForEachAsync(
            Enumerable
                .Range(0, topics)
                .Select(number =>
                    hasPolicies
                        ? PolicyWorkload.CreateTopic("events", number)
                        : AdmissionScenario.CreateTopic($"orders-{number:00000}")
                )
                .Concat(Enumerable.Range(0, users).Select(number => AdmissionScenario.CreateUser($"service-{number}"))),
            new ParallelOptions { MaxDegreeOfParallelism = 8, CancellationToken = cancellationToken },
            async (request, stop) => await request.SendAsync(Http, ValidatedNamespace, stop)
        );

    private async Task StartWebhookAsync(CancellationToken cancellationToken)
    {
        _webhook = new MeasuredWebhook(_plane);
        await _webhook.WaitUntilReadyAsync(cancellationToken);
        foreach (var file in new[] { "mutatingwebhookconfiguration.yaml", "validatingwebhookconfiguration.yaml" })
        {
            var configuration = _webhook.ReadConfiguration(file, ExcludedNamespace);
            (await _plane.Kubectl.ApplyAsync(configuration, cancellationToken)).EnsureSuccess();
        }

        await WaitUntilAsync("the API server to call the webhook", IsCalledAsync, cancellationToken);

        async Task<bool> IsCalledAsync()
        {
            await PolicyWorkload
                .CreateTopic("probe", 0)
                .AsDryRun()
                .SendAsync(Http, ValidatedNamespace, cancellationToken);
            return await Webhook.CountValidationsAsync(cancellationToken) > 0;
        }
    }

    private static async Task WaitUntilAsync(
        string description,
        Func<Task<bool>> condition,
        CancellationToken cancellationToken
    )
    {
        var started = TimeProvider.System.GetTimestamp();
        while (!await condition())
        {
            if (TimeProvider.System.GetElapsedTime(started) > SetupTimeout)
                throw new TimeoutException($"Timed out after {SetupTimeout} waiting for {description}.");
            await Task.Delay(PollInterval, cancellationToken);
        }
    }
}
