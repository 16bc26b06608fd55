using System.Diagnostics;
using System.Net;
using k8s;
using k8s.Autorest;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// What a new user starts with: three Kubernetes nodes without GitOpsKafka, its CRDs or any Kafka, and a Git repository
/// with one commit. The nodes have the images of GitOpsKafka and Kafka. Each scenario gets a new cluster, and its class
/// must be in the <see cref="EmptyClusterCollection"/>. Not thread-safe.
/// </summary>
internal sealed class EmptyCluster
{
    /// <summary>The version of the Kafka image on the nodes.</summary>
    public const string KafkaVersion = "4.3.1";

    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromMinutes(5);

    private static readonly CancellationToken None = CancellationToken.None;

    private readonly long _started = Stopwatch.GetTimestamp();

    private EmptyCluster() { }

    public required NodeCluster Nodes { get; init; }

    public required IKubernetes Kubernetes { get; init; }

    public required GitServer Git { get; init; }

    public required GitRepository Repository { get; init; }

    public required WorkingCopy WorkingCopy { get; init; }

    /// <summary>The user's home folder, which is empty at first.</summary>
    public required string Home { get; init; }

    public required ITestOutputHelper Output { get; init; }

    /// <summary>Whether the waits continue while a pod cannot start. By default, they fail immediately.</summary>
    public bool AllowsFailedPods { get; set; }

    public HelmRelease Helm => new(Nodes.KubeconfigPath, Home);

    private ClusterDiagnostics Diagnostics => new(Kubernetes, Nodes.Kubectl);

    /// <summary>
    /// Runs a scenario on a new cluster, and prints the state of the cluster if the scenario fails. Skips the test if
    /// this machine cannot run nodes.
    /// </summary>
    /// <param name="withProductImage">False saves the time to build the image, if no pod runs GitOpsKafka.</param>
    public static async Task RunAsync(
        ITestOutputHelper output,
        Func<EmptyCluster, Task> scenario,
        bool withProductImage = true
    )
    {
        var dependencies = TestDependencies.Current;
        var skipReason = await NodeCluster.GetSkipReasonAsync(None)
            ?? dependencies.KafkaVersionSkipReason(KafkaVersion)
            ?? dependencies.GitSkipReason
            ?? dependencies.RenderToolsSkipReason;
        Skip.If(skipReason is not null, skipReason);
        await using var nodes = await NodeCluster.StartAsync(3, None);
        Skip.IfNot(nodes.IsLocal, $"The nodes of {NodeCluster.KubeconfigVariable} do not have the image.");
        await nodes.LoadKafkaImageAsync(dependencies.Kafka(KafkaVersion), None);
        if (withProductImage)
            await ProductImage.LoadAsync(nodes);

        await using var git = await GitServer.StartAsync(None, host: nodes.Host);
        var repository = await git.CreateRepositoryAsync("platform", None);
        var configuration = KubernetesClientConfiguration.BuildConfigFromConfigFile(nodes.KubeconfigPath);
        using var kubernetes = new Kubernetes(configuration);
        using var home = new TempFolder("home");
        var cluster = new EmptyCluster
        {
            Nodes = nodes,
            Kubernetes = kubernetes,
            Git = git,
            Repository = repository,
            WorkingCopy = await repository.CloneAsync(None),
            Home = home.Path,
            Output = output,
        };
        await cluster.PushAsync("README.md", "Our Kafka platform\n");
        try
        {
            await scenario(cluster);
        }
        catch
        {
            output.WriteLine(await cluster.Diagnostics.DescribeAsync());
            throw;
        }
    }

    /// <summary>Prints a completed step with the time since the scenario started.</summary>
    public void LogStep(string step)
    {
        var seconds = Stopwatch.GetElapsedTime(_started).TotalSeconds;
        Output.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{seconds, 6:0.0} s  {step}"));
    }

    public NamespacePods PodsIn(string @namespace) => new(Kubernetes, Nodes.Kubectl, @namespace);

    /// <summary>Runs a kubectl command that must succeed, and returns its trimmed output.</summary>
    public Task<string> KubectlAsync(params IEnumerable<string> arguments) => Nodes.Kubectl.GetAsync(None, arguments);

    /// <summary>Commits and pushes a file, and returns the commit id. A null text deletes the file.</summary>
    public Task<string> PushAsync(string file, string? text) =>
        WorkingCopy.CommitAndPushAsync(new Dictionary<string, string?> { [file] = text }, $"Write {file}", None);

    /// <summary>
    /// Runs <c>gitopskafka</c> with only a kubeconfig, so it cannot resolve the names of Services. A nonzero exit code
    /// does not throw.
    /// </summary>
    public Task<ToolRun> RunCliAsync(params IEnumerable<string> arguments) =>
        ToolRun.RunAsync(
            "dotnet",
            [Checkout.GetProgramPath("cli"), .. arguments],
            None,
            new Dictionary<string, string?>(StringComparer.Ordinal)
            {
                ["HOME"] = Home,
                ["KUBECONFIG"] = Nodes.KubeconfigPath,
            },
            Home
        );

    /// <summary>Polls until a condition is true. The default timeout is 5 minutes.</summary>
    public Task WaitUntilAsync(Func<Task<bool>> condition, string description, TimeSpan? timeout = null) =>
        Eventually.TrueAsync(
            async () =>
            {
                if (await condition())
                    return true;
                if (!AllowsFailedPods && await Diagnostics.FindFailedPodAsync() is { } failure)
                    Assert.Fail($"Stopped waiting for {description}, because {failure}");
                // Listing all pods takes CPU time away from them.
                await Task.Delay(TimeSpan.FromMilliseconds(500));
                return false;
            },
            description,
            timeout ?? DefaultTimeout
        );

    /// <summary>Waits until the Ready condition of a resource has a status for the current generation.</summary>
    /// <param name="resource">The kind and name, such as <c>kafkatopic/orders.v1</c>.</param>
    public Task WaitForReadyAsync(
        string resource,
        string @namespace,
        string status = "True",
        TimeSpan? timeout = null
    ) =>
        WaitUntilAsync(
            async () => (await FindReadyConditionAsync(resource, @namespace))?["status"]?.ToString() == status,
            $"{resource} to be Ready={status}",
            timeout
        );

    /// <summary>Returns the Ready condition of the current generation, or null if there is none.</summary>
    /// <inheritdoc cref="WaitForReadyAsync"/>
    public async Task<JsonNode?> FindReadyConditionAsync(string resource, string @namespace)
    {
        if (await FindAsync(resource, @namespace) is not { } live)
            return null;
        if ((long?)live["status"]?["observedGeneration"] != (long?)live["metadata"]!["generation"])
            return null;
        return live["status"]!["conditions"]?.AsArray().FirstOrDefault(entry => (string?)entry!["type"] == "Ready");
    }

    /// <summary>Returns a live GitOpsKafka resource, or null if the resource or its CRD does not exist.</summary>
    /// <inheritdoc cref="WaitForReadyAsync"/>
    public async Task<JsonNode?> FindAsync(string resource, string @namespace)
    {
        var parts = resource.Split('/');
        var type = ResourceKinds.All.Single(kind => kind.Singular == parts[0]).Type;
        try
        {
            var live = await Kubernetes.CustomObjects.GetNamespacedCustomObjectAsync(
                type.Group,
                type.Version,
                @namespace,
                type.Plural,
                parts[1]
            );
            return JsonObject.Create((JsonElement)live);
        }
        catch (HttpOperationException failure) when (failure.Response.StatusCode == HttpStatusCode.NotFound)
        {
            return null;
        }
    }
}

/// <summary>
/// The scenarios that use an <see cref="EmptyCluster"/>. A machine can run only one set of nodes, so they run after the
/// <see cref="RealPlatform"/> has stopped.
/// </summary>
[CollectionDefinition(Name, DisableParallelization = true)]
public sealed class EmptyClusterCollection
{
    public const string Name = "An empty cluster";
}
