using GitOpsKafka.Cli;
using GitOpsKafka.Cli.Output;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Tests.Integration.Charts;

namespace GitOpsKafka.Tests.Integration.Install;

/// <summary>Imitates the admission policies of AKS Automatic and OpenShift on a real control plane.</summary>
[Trait("Category", "Soak")]
public sealed class ProviderPolicyTests : IAsyncLifetime
{
    /// <summary>The first of the 10,000 IDs that OpenShift might assign to a namespace.</summary>
    private const long FirstId = 1_000_680_000;

    /// <summary>The CRD by which <c>install</c> recognizes OpenShift.</summary>
    private const string ConstraintsCrd = """
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: securitycontextconstraints.security.openshift.io}
        spec:
          group: security.openshift.io
          scope: Cluster
          names: {kind: SecurityContextConstraints, plural: securitycontextconstraints}
          versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
        """;

    private const string PodWithFixedId = """
        apiVersion: v1
        kind: Pod
        metadata: {name: fixed, namespace: default}
        spec:
          securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
          containers:
            - {name: kafka, image: kafka, securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}
        """;

    private const string Orders = """
        apiVersion: gitopskafka.io/v1alpha1
        kind: KafkaCluster
        metadata: {name: orders, namespace: default}
        spec:
          version: 4.3.1
          internalTls: false
          authorization: {type: none}
          listeners: [{name: plain, port: 9092, tls: false, authentication: {type: none} }]
          controllers: {replicas: 1, template: {arbitraryUserId: true}, storage: {ephemeral: true} }
          brokers: {replicas: 1, template: {arbitraryUserId: true}, storage: {ephemeral: true} }
        """;

    private static readonly string[] IdFields = ["runAsUser", "fsGroup"];

    private ControlPlane? _cluster;

    private ControlPlane Cluster => _cluster!;

    public async Task InitializeAsync()
    {
        var dependencies = TestDependencies.Current;
        var skipReason = dependencies.ControlPlaneSkipReason ?? dependencies.ControllersSkipReason;
        Skip.If(skipReason is not null, skipReason);
        _cluster = await ControlPlane.StartAsync(default, dependencies);
    }

    public async Task DisposeAsync()
    {
        if (_cluster is not null)
            await _cluster.DisposeAsync();
    }

    /// <summary>The golden files are the renderings of every kind that has Services.</summary>
    [SkippableFact]
    public async Task AKS_Automatic_admits_every_generated_Service()
    {
        const string Original = """
            apiVersion: v1
            kind: Service
            metadata: {name: original, namespace: default}
            spec: {selector: {app: orders}, ports: [{port: 9092}]}
            """;
        (await Cluster.Kubectl.ApplyAsync(Original, default)).EnsureSuccess();
        await using var policy = new PolicyWebhook(Cluster, FindDuplicateServiceAsync);
        await policy.EnforceAsync("services", Original.Replace("original", "copy", StringComparison.Ordinal));
        var root = Path.Combine(Checkout.Root, "tests", "Unit", "Core", "Rendering");
        var renderings = Directory
            .GetFiles(root, "Service.*.json", SearchOption.AllDirectories)
            .GroupBy(Path.GetDirectoryName, StringComparer.Ordinal)
            .ToList();

        Assert.NotEmpty(renderings);
        foreach (var (index, files) in renderings.Index())
        {
            var @namespace = $"rendering-{index}";
            await Cluster.Kubectl.GetAsync(default, "create", "namespace", @namespace);
            await CreateAsync(@namespace, files.Select(file => JsonNode.Parse(File.ReadAllText(file))!));
        }
    }

    /// <summary>The steps share one test, because the last one needs the installed roles.</summary>
    [SkippableFact]
    public async Task OpenShift_admits_the_pods_and_lets_the_worker_change_the_owner_of_a_Secret()
    {
        await using var kubelet = FakeKubelet.Start(Cluster.KubeconfigPath);
        await using var policy = new PolicyWebhook(Cluster, pod => Task.FromResult(FindIdOutsideRange(pod)));
        await policy.EnforceAsync("pods", PodWithFixedId);
        (await Cluster.Kubectl.ApplyAsync(ConstraintsCrd, default)).EnsureSuccess();

        await AssertInstallationBecomesReadyAsync();
        await AssertKafkaPodsAreCreatedAsync();
        await AssertOwnerChangeNeedsDeleteAsync();
    }

    private async Task AssertInstallationBecomesReadyAsync()
    {
        using var output = new StringWriter();
        var services = LiveServices.Create() with { Console = new CliConsole(output, output) };
        string[] flags = ["--bootstrap-servers=kafka.invalid:9092", $"--kubeconfig={Cluster.KubeconfigPath}"];

        var code = await CommandRunner.InvokeAsync(["install", "--timeout=3m", .. flags], services, default);

        Assert.True(code == 0, output.ToString());
    }

    /// <summary>
    /// The test creates the generated objects itself. The pods of the webhook have made-up addresses, which the API
    /// server would contact for a KafkaCluster.
    /// </summary>
    private async Task AssertKafkaPodsAreCreatedAsync()
    {
        var manifest = JsonSerializer.SerializeToElement(RenderedObjects.Parse(Orders)[0]);
        var objects = ClusterRenderer
            .Render(ResourceJson.Read<KafkaCluster>(manifest), "unused")
            .Where(item => item.Key.Type == ResourceType.StatefulSets || item.Key.Type == ResourceType.ServiceAccounts);

        await CreateAsync("default", objects.Select(item => item.ToNode()));

        await Eventually.TrueAsync(
            async () =>
                await Cluster.Kubectl.GetAsync(default, "get", "pods", "--namespace=default", "--output=name")
                == "pod/orders-brokers-0\npod/orders-controllers-0",
            "the Kafka pods to be created"
        );
    }

    private async Task AssertOwnerChangeNeedsDeleteAsync()
    {
        const string Worker = "system:serviceaccount:gitopskafka:gitopskafka-worker";
        const string Verbs = "--verb=get,create,patch";
        await Cluster.Kubectl.GetAsync(default, "create", "role", "writer", Verbs, "--resource=secrets");
        await Cluster.Kubectl.GetAsync(default, "create", "rolebinding", "writer", "--role=writer", "--user=writer");
        (await ApplySecretAsync(Worker, "orders-brokers")).EnsureSuccess();

        var withoutDelete = await ApplySecretAsync("writer", "orders-controllers");
        var asWorker = await ApplySecretAsync(Worker, "orders-controllers");

        Assert.Contains("on a resource you can't delete", withoutDelete.Error, StringComparison.Ordinal);
        asWorker.EnsureSuccess();
    }

    private async Task<ToolRun> ApplySecretAsync(string user, string owner)
    {
        var uid = await Cluster.Kubectl.GetAsync(default, "get", "statefulset", owner, "-o=jsonpath={.metadata.uid}");
        var secret = $$"""
            apiVersion: v1
            kind: Secret
            metadata:
              name: shop
              namespace: default
              ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: {{owner}}, uid: "{{uid}}"}]
            """;
        return await Cluster.Kubectl.RunAsync(secret, default, "apply", "--server-side", $"--as={user}", "-f", "-");
    }

    /// <summary>Omits the owners, because Kubernetes would delete an object whose owner does not exist.</summary>
    private async Task CreateAsync(string @namespace, IEnumerable<JsonNode> objects)
    {
        var documents = new List<string>();
        foreach (var item in objects)
        {
            item["metadata"]!["namespace"] = @namespace;
            item["metadata"]!.AsObject().Remove("ownerReferences");
            documents.Add(item.ToJsonString());
        }

        (await Cluster.Kubectl.RunAsync(string.Join('\n', documents), default, "create", "-f", "-")).EnsureSuccess();
    }

    private async Task<string?> FindDuplicateServiceAsync(JsonNode service)
    {
        var path = new Uri($"api/v1/namespaces/{service["metadata"]!["namespace"]}/services", UriKind.Relative);
        var duplicate = JsonNode.Parse(await Cluster.Http.GetStringAsync(path))!["items"]!
            .AsArray()
            .FirstOrDefault(other =>
                JsonNode.DeepEquals(other!["spec"]!["selector"], service["spec"]!["selector"])
                && PortsOf(other).Intersect(PortsOf(service)).Any()
            );
        return duplicate is null ? null : $"{RenderedObjects.NameOf(duplicate)} has the same selector and port";

        static IEnumerable<int> PortsOf(JsonNode item) =>
            item["spec"]!["ports"]!.AsArray().Select(port => (int)port!["port"]!);
    }

    /// <summary>Checks the IDs as the restricted-v2 security context constraint does.</summary>
    private static string? FindIdOutsideRange(JsonNode pod)
    {
        var spec = pod["spec"]!;
        JsonNode?[] parts = [spec, .. spec["containers"]!.AsArray(), .. spec["initContainers"]?.AsArray() ?? []];
        var violations =
            from part in parts
            from name in IdFields
            let id = (long?)part!["securityContext"]?[name]
            where id is < FirstId or >= FirstId + 10_000
            select $"{name} {id} is outside the range of the namespace";
        return violations.FirstOrDefault();
    }
}
