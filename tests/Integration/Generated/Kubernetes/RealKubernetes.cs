using System.Net;
using System.Text.RegularExpressions;

namespace GitOpsKafka.Tests.Integration.Generated.Kubernetes;

/// <summary>
/// A control plane with the CRDs, the roles and the webhook of an installation, which histories use one after another.
/// Not thread-safe.
/// </summary>
internal sealed partial class RealKubernetes : IRealServer, IAsyncDisposable
{
    public const string ProductNamespace = "gitopskafka";

    private const string WebhookConfigurations = "apis/admissionregistration.k8s.io/v1";

    private readonly TempFolder _folder = new("replay-kubernetes");
    private readonly HashSet<string> _namespaces = [];
    private ControlPlane? _plane;
    private FakeKubelet? _kubelet;
    private WebhookProcess? _webhook;
    private KubernetesWriteLog? _log;
    private ResourceType[] _types = [];
    private bool _isUsed;

    public ControlPlane Plane => _plane!;

    public FakeKubelet Kubelet => _kubelet!;

    public string Prefix => "kubernetes/";

    /// <summary>Changes with every write that has an effect, including those of the built-in controllers.</summary>
    public int Version
    {
        get
        {
            _ = _log!.Read();
            return _log.Version;
        }
    }

    public async Task StartAsync()
    {
        _plane = await ControlPlane.StartAsync(default, auditPolicy: KubernetesWriteLog.Policy);
        _kubelet = FakeKubelet.Start(Plane.KubeconfigPath);
        _types = ListTypes();
        _log = new KubernetesWriteLog(Plane.AuditLogFile, _types.ToDictionary(type => type.Plural, type => type.Kind));
        var roles = _folder.File("roles.yaml");
        await File.WriteAllTextAsync(roles, ReadRoles());
        var crds = Path.Combine(Checkout.Root, "manifests", "crds");
        await Plane.Kubectl.GetAsync(
            default,
            "create",
            "--validate=false",
            "-n",
            ProductNamespace,
            "-f",
            crds,
            "-f",
            roles
        );
        foreach (var kind in ResourceKinds.All)
            await Eventually.TrueAsync(() => ExistsAsync(PathOf(kind.Type)), $"the CRD of {kind.Type.Kind}");
        _webhook = new WebhookProcess(_folder.Path, Plane.Ca);
        await _webhook.StartAsync(Plane.Kubectl, WebhookAddress.ValidatingConfiguration, default);
        await ApplyAsync(_webhook.MutatingConfiguration);
    }

    /// <summary>
    /// Deletes the objects of the previous history. Its namespaces stay, because deleting one takes many seconds.
    /// </summary>
    public async Task ResetAsync()
    {
        if (_isUsed)
        {
            // The webhook denies the deletion of protected resources.
            string[] collections =
            [
                $"{WebhookConfigurations}/validatingwebhookconfigurations",
                $"{WebhookConfigurations}/mutatingwebhookconfigurations",
            ];
            List<(string Collection, JsonNode Item)> configurations = [];
            foreach (var collection in collections)
            {
                configurations.AddRange((await ListAsync(collection)).Select(item => (collection, item)));
                await SendAsync(HttpMethod.Delete, collection);
            }

            await Eventually.TrueAsync(DeleteObjectsAsync, "the objects of the previous history to be deleted");
            foreach (var (collection, item) in configurations)
            {
                item["metadata"] = new JsonObject { ["name"] = (string?)item["metadata"]!["name"] };
                await SendAsync(HttpMethod.Post, collection, item.ToJsonString());
            }
        }

        _isUsed = true;
        _namespaces.Clear();
        _namespaces.Add(ProductNamespace);
        var repository = ReadInstallManifest("repository.yaml").Split("---\n")[0];
        await SendAsync(
            HttpMethod.Post,
            PathOf(ResourceType.ConfigMaps, ProductNamespace),
            repository,
            "application/yaml"
        );
    }

    public async Task ApplyAsync(string manifests) =>
        (
            await Plane.Kubectl.RunAsync(manifests, default, "apply", "--server-side", "--validate=false", "-f", "-")
        ).EnsureSuccess();

    /// <summary>Creates a namespace if it is missing, and includes it in the snapshots of this history.</summary>
    public async Task UseNamespaceAsync(string name)
    {
        _namespaces.Add(name);
        if (!await ExistsAsync($"api/v1/namespaces/{name}"))
            await SendAsync(HttpMethod.Post, "api/v1/namespaces", $$$"""{"metadata": {"name": "{{{name}}}"}}""");
    }

    public IEnumerable<ServerWrite> ReadWrites() => _log!.Read();

    public async Task<Dictionary<string, JsonNode>> ReadObjectsAsync() =>
        (await ListObjectsAsync()).ToDictionary(
            found => $"{found.Type.Kind}/{found.Namespace}/{found.Name}",
            found => found.Json
        );

    public async Task<List<JsonNode>> ListAsync(string path)
    {
        var list = JsonNode.Parse(await Plane.Http.GetStringAsync(new Uri(path, UriKind.Relative)))!;
        return [.. list["items"]!.AsArray().Select(item => item!.DeepClone())];
    }

    /// <returns>The status code, which is a success unless it is one of <paramref name="tolerated"/>.</returns>
    public async Task<HttpStatusCode> SendAsync(
        HttpMethod method,
        string path,
        string? body = null,
        string mediaType = "application/json",
        params HttpStatusCode[] tolerated
    )
    {
        using var request = new HttpRequestMessage(method, new Uri(path, UriKind.Relative));
        if (body is not null)
            request.Content = new StringContent(
                body,
                Encoding.UTF8,
                new System.Net.Http.Headers.MediaTypeHeaderValue(mediaType)
            );
        using var response = await Plane.Http.SendAsync(request);
        Assert.True(
            response.IsSuccessStatusCode || tolerated.Contains(response.StatusCode),
            $"{method} {path}: {await response.Content.ReadAsStringAsync()}"
        );
        return response.StatusCode;
    }

    public static string PathOf(ResourceType type, string? @namespace = null) =>
        (type.Group.Length == 0 ? $"api/{type.Version}" : $"apis/{type.Group}/{type.Version}")
        + (@namespace is null ? "" : $"/namespaces/{@namespace}")
        + $"/{type.Plural}";

    public async ValueTask DisposeAsync()
    {
        foreach (var server in new IAsyncDisposable?[] { _webhook, _kubelet, _plane })
        {
            if (server is not null)
                await server.DisposeAsync();
        }

        _folder.Dispose();
    }

    private static ResourceType[] ListTypes() =>
        [
            .. ResourceKinds.All.Select(kind => kind.Type),
            ResourceType.KafkaOperations,
            ResourceType.StatefulSets,
            ResourceType.Pods,
            ResourceType.PersistentVolumeClaims,
            ResourceType.Services,
            ResourceType.ConfigMaps,
            ResourceType.Secrets,
            ResourceType.ServiceAccounts,
            ResourceType.Ingresses,
            ResourceType.NetworkPolicies,
            ResourceType.PodDisruptionBudgets,
        ];

    /// <summary>
    /// Lists the objects in the namespaces of this history, except those of Kubernetes and the roles.
    /// </summary>
    private async Task<List<ListedObject>> ListObjectsAsync()
    {
        var lists = await Task.WhenAll(
            _types.Select(async type => (await ListAsync(PathOf(type))).Select(json => new ListedObject(type, json)))
        );
        var objects = lists.SelectMany(list => list).ToList();
        foreach (var found in objects)
        {
            // The items in a list of a built-in kind lack these fields.
            found.Json["apiVersion"] ??= $"{found.Type.Group}/{found.Type.Version}".TrimStart('/');
            found.Json["kind"] ??= found.Type.Kind;
        }

        return objects.FindAll(found => _namespaces.Contains(found.Namespace) && !found.IsPermanent);
    }

    /// <returns>Whether no object was left.</returns>
    private async Task<bool> DeleteObjectsAsync()
    {
        var objects = await ListObjectsAsync();
        // The API server notices with a delay that the webhook configurations are gone.
        HttpStatusCode[] tolerated =
        [
            HttpStatusCode.NotFound,
            HttpStatusCode.Forbidden,
            HttpStatusCode.BadRequest,
            HttpStatusCode.UnprocessableEntity,
        ];
        foreach (var found in objects)
        {
            var path = $"{PathOf(found.Type, found.Namespace)}/{found.Name}";
            await SendAsync(HttpMethod.Delete, path, tolerated: tolerated);
            if (found.Json["metadata"]!["finalizers"] is not null)
            {
                const string Patch = """{"metadata": {"finalizers": null}}""";
                await SendAsync(HttpMethod.Patch, path, Patch, "application/merge-patch+json", tolerated);
            }
        }

        return objects.Count == 0;
    }

    private async Task<bool> ExistsAsync(string path) =>
        await SendAsync(HttpMethod.Get, path, tolerated: HttpStatusCode.NotFound) != HttpStatusCode.NotFound;

    /// <summary>
    /// Returns the namespace, and the service accounts of the processes with the roles that they ship with.
    /// </summary>
    private static string ReadRoles()
    {
        string[] files = ["namespace.yaml", "worker.yaml", "reconciler.yaml", "repository.yaml", "leases.yaml"];
        var documents = files.SelectMany(file => ReadInstallManifest(file).Split("---\n"));
        return string.Join("---\n", documents.Where(document => RoleKind.IsMatch(document)));
    }

    private static string ReadInstallManifest(string file) =>
        File.ReadAllText(Path.Combine(Checkout.Root, "manifests", "install", file));

    [GeneratedRegex(
        "^kind: (Namespace|ServiceAccount|(Cluster)?Role(Binding)?)$",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture
    )]
    private static partial Regex RoleKind { get; }

    private sealed record ListedObject(ResourceType Type, JsonNode Json)
    {
        public string Namespace => (string)Json["metadata"]!["namespace"]!;

        public string Name => (string)Json["metadata"]!["name"]!;

        /// <summary>Whether the installation has the object, or Kubernetes creates it in every namespace.</summary>
        public bool IsPermanent =>
            Type.Kind switch
            {
                "ServiceAccount" => Name == "default" || Namespace == ProductNamespace,
                "ConfigMap" => Name == "kube-root-ca.crt",
                "Secret" => (string?)Json["type"] == "kubernetes.io/service-account-token",
                _ => false,
            };
    }
}
