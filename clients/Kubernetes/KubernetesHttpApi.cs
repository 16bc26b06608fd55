using System.Net;
using System.Net.WebSockets;
using System.Runtime.CompilerServices;
using GitOpsKafka.Clients.Kubernetes.Access;
using GitOpsKafka.Clients.Kubernetes.Applying;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Clients.PortForwarding;

namespace GitOpsKafka.Clients.Kubernetes;

/// <summary>
/// The HTTP client for a Kubernetes API server. Objects stay JSON, so fields from a newer server are preserved. A write
/// is retried only after 429 or 401, when the server has not applied it. Thread-safe. Source:
/// https://kubernetes.io/docs/reference/using-api/api-concepts/.
/// </summary>
public sealed class KubernetesHttpApi : IKubernetesApi, IDisposable
{
    private const int PageSize = 500;

    /// <summary>
    /// The maximum number of attempts for a list whose continue token expires between pages. After that, the server is
    /// considered too slow or too busy.
    /// </summary>
    private const int MaxListAttempts = 3;

    /// <summary>
    /// The time after the requested duration of a watch at which a connection that is still open is considered dead.
    /// </summary>
    private static readonly TimeSpan WatchGracePeriod = TimeSpan.FromSeconds(30);

    private readonly ApiClient _client;
    private readonly ServedVersions _versions;
    private readonly TimeProvider _time;
    private readonly Random _random;

    /// <exception cref="k8s.Exceptions.KubeConfigException">The kubeconfig is missing or invalid.</exception>
    public KubernetesHttpApi(IOptions<KubernetesApiOptions> options, TimeProvider time, Random random)
        : this(
            KubeconfigLoader.Load(options.Value.Kubeconfig, options.Value.Context, ClientEnvironment.Current),
            options.Value.Timeout,
            time,
            random
        ) { }

    internal KubernetesHttpApi(ApiServerTarget target, TimeSpan timeout, TimeProvider time, Random random)
    {
        DefaultNamespace = target.Namespace;
        TlsServerName = target.Cluster.TlsServerName;
        _client = new ApiClient(target, timeout, time);
        _versions = new ServedVersions(_client);
        _time = time;
        _random = random;
    }

    /// <summary>The namespace that kubectl would use: that of the context or the pod, or else "default".</summary>
    public string DefaultNamespace { get; }

    public IKubernetesDiagnostics Diagnostics => new KubernetesDiagnostics(_client, ForwardPortAsync);

    public IAccessReviewer AccessReviewer => new AccessReviewer(_client);

    /// <summary>The number of requests sent so far, including watches and failed requests.</summary>
    public long RequestCount => _client.RequestCount;

    /// <summary>The <c>tls-server-name</c> of the kubeconfig, or null.</summary>
    internal string? TlsServerName { get; }

    public async Task<ObjectList> ListAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        CancellationToken cancellationToken
    )
    {
        var items = ImmutableArray.CreateBuilder<KubeObject>();
        string? continueToken = null;
        var attempt = 1;
        while (true)
        {
            var query = "".WithQuery(
                ("limit", $"{PageSize}"),
                ("labelSelector", labelSelector),
                ("continue", continueToken)
            );
            var mayExpire = continueToken is not null && attempt < MaxListAttempts;
            var page = await RequestAsync(
                type,
                served => new ApiRequest("list", type, ApiPaths.Of(served, @namespace) + query),
                response =>
                    mayExpire && response.Status == HttpStatusCode.Gone
                        ? null
                        : ObjectPage.Read(type, response.OrThrow().Body),
                cancellationToken
            );
            continueToken = page?.Continue;
            if (page is null)
            {
                // The continue token has expired, so the list starts again.
                items.Clear();
                attempt++;
                continue;
            }

            items.AddRange(page.Items);
            if (page.Continue.Length == 0)
                return new ObjectList(items.DrainToImmutable(), page.ResourceVersion);
        }
    }

    public async IAsyncEnumerable<WatchEvent> WatchAsync(
        ResourceType type,
        string? @namespace,
        string? labelSelector,
        string resourceVersion,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var duration = NextWatchDuration();
        var served = await _versions.ResolveAsync(type, cancellationToken);
        var path = ApiPaths
            .Of(served, @namespace)
            .WithQuery(
                ("watch", "true"),
                ("allowWatchBookmarks", "true"),
                ("resourceVersion", resourceVersion),
                ("labelSelector", labelSelector),
                ("timeoutSeconds", $"{(int)duration.TotalSeconds}")
            );
        var request = new ApiRequest("watch", type, path);

        using var deadline = new CancellationTokenSource(duration + WatchGracePeriod, _time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        using var response = await AwaitStepAsync(_client.OpenAsync(request, linked.Token));
        var body = await AwaitStepAsync(response.Content.ReadAsStreamAsync(linked.Token));
        await using var events = new WatchStream(type, body);
        while (await AwaitStepAsync(events.ReadAsync(linked.Token)) is { } change)
            yield return change;

        Task<T> AwaitStepAsync<T>(Task<T> step) =>
            _versions.InvalidateOnNotFoundAsync(type, _client.TranslateAsync(request, step, cancellationToken));
    }

    public Task<KubeObject?> GetAsync(ObjectKey key, CancellationToken cancellationToken) =>
        RequestAsync(
            key.Type,
            served => new ApiRequest("get", key.Type, ApiPaths.Of(key with { Type = served })),
            response => response.IsNoSuchObject(key.Name) ? null : response.OrThrow().ToObject(key.Type),
            cancellationToken
        );

    /// <remarks>A merge patch overwrites the fields of other managers, so only a forced apply may use one.</remarks>
    public Task<KubeObject> ApplyAsync(KubeObject desired, ApplyOptions options, CancellationToken cancellationToken)
    {
        if (options.IsResize)
            return PatchAsync(desired.Key, desired.ToNode(), options, cancellationToken);

        if (options.IsMergePatch)
        {
            // The server may serve the type in another version.
            var patch = desired.ToNode();
            patch.Remove("apiVersion");
            return PatchAsync(desired.Key, patch, options, cancellationToken);
        }

        return desired.Key.Type.Group == ResourceKinds.Group && options.Force
            ? new RemovingApplier(this).ApplyAsync(desired, options, cancellationToken)
            : ApplyOnceAsync(desired, options, cancellationToken);
    }

    public Task<KubeObject> ApplyStatusAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    ) =>
        desired.Key.Type.Group == ResourceKinds.Group && options.Force
            ? new RemovingStatusApplier(this).ApplyAsync(desired, options, cancellationToken)
            : ApplyStatusOnceAsync(desired, options, cancellationToken);

    public Task<bool> DeleteAsync(ObjectKey key, string? uid, CancellationToken cancellationToken) =>
        TryWriteAsync(
            "delete",
            key,
            ApiBodies.ForDelete(uid, graceSeconds: PodPermit.GraceSecondsOf(key)),
            cancellationToken
        );

    public Task<bool> DeleteAndOrphanAsync(ObjectKey key, string uid, CancellationToken cancellationToken) =>
        TryWriteAsync("delete", key, ApiBodies.ForDelete(uid, orphanDependents: true), cancellationToken);

    public Task<bool> RemoveFinalizerAsync(KubeObject live, string finalizer, CancellationToken cancellationToken) =>
        TryWriteAsync("patch", live.Key, ApiBodies.ForFinalizerRemoval(live, finalizer), cancellationToken);

    public Task<bool> SetMetadataAsync(
        KubeObject live,
        string field,
        JsonArray items,
        CancellationToken cancellationToken
    ) => TryWriteAsync("patch", live.Key, ApiBodies.ForMetadata(live, field, items), cancellationToken);

    public Task CreateAsync(KubeObject desired, CancellationToken cancellationToken) =>
        RequestAsync(
            desired.Key.Type,
            served => new ApiRequest("create", desired.Key.Type, ApiPaths.Of(served, desired.Key.Namespace))
            {
                Body = ApiBodies.ForObject(desired, served),
            },
            response => response.OrThrow(),
            cancellationToken
        );

    public void Dispose() => _client.Dispose();

    /// <summary>Opens the WebSocket that carries one TCP connection to a pod.</summary>
    /// <exception cref="KubernetesApiException">The pod is not running, or the request was denied.</exception>
    internal Task<WebSocket> ForwardPortAsync(PodPort target, CancellationToken cancellationToken)
    {
        var pod = ApiPaths.Of(new ObjectKey(ResourceType.Pods, target.Namespace, target.Pod));
        var path = $"{pod}/portforward".WithQuery(("ports", $"{target.Port}"));
        var request = new ApiRequest("get", ResourceType.Pods, path) { WebSocketProtocol = PodStream.Protocol };
        return _client.OpenWebSocketAsync(request, cancellationToken);
    }

    /// <summary>Posts JSON to a path that is not a resource, and returns the body of the response.</summary>
    /// <param name="type">Names the request in errors and metrics.</param>
    internal Task<byte[]> PostAsync(ResourceType type, string path, byte[] body, CancellationToken cancellationToken) =>
        _client.SendAsync(
            new ApiRequest("post", type, path) { Body = body },
            response => response.OrThrow().Body,
            cancellationToken
        );

    /// <summary>Sends one server-side apply.</summary>
    internal Task<KubeObject> ApplyOnceAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    ) =>
        SendPatchAsync(
            desired.Key,
            "",
            ApiRequest.ApplyPatch,
            served => ApiBodies.ForObject(desired, served),
            options,
            cancellationToken
        );

    /// <summary>Sends one server-side apply to the status subresource.</summary>
    internal Task<KubeObject> ApplyStatusOnceAsync(
        KubeObject desired,
        ApplyOptions options,
        CancellationToken cancellationToken
    ) =>
        SendPatchAsync(
            desired.Key,
            "/status",
            ApiRequest.ApplyPatch,
            served => ApiBodies.ForStatus(desired, served),
            options,
            cancellationToken
        );

    /// <summary>Sends a merge patch.</summary>
    internal Task<KubeObject> PatchAsync(
        ObjectKey key,
        JsonObject patch,
        ApplyOptions options,
        CancellationToken cancellationToken
    ) =>
        SendPatchAsync(
            key,
            options.IsResize ? "/resize" : "",
            ApiRequest.MergePatch,
            _ => ApiBodies.ToUtf8(patch),
            options,
            cancellationToken
        );

    /// <summary>Sends a JSON patch to the status subresource with the field manager of an apply.</summary>
    internal Task<KubeObject> PatchStatusAsync(
        ObjectKey key,
        byte[] patch,
        ApplyOptions options,
        CancellationToken cancellationToken
    ) => SendPatchAsync(key, "/status", ApiRequest.JsonPatch, _ => patch, options, cancellationToken);

    private Task<KubeObject> SendPatchAsync(
        ObjectKey key,
        string subresource,
        string mediaType,
        Func<ResourceType, byte[]> body,
        ApplyOptions options,
        CancellationToken cancellationToken
    )
    {
        var isApply = mediaType == ApiRequest.ApplyPatch;
        var force = options.Force ? "true" : "false";
        var suffix = subresource.WithQuery(
            ("fieldManager", options.FieldManager),
            ("force", isApply ? force : null),
            ("fieldValidation", "Strict"),
            ("dryRun", options.DryRun ? "All" : null)
        );
        return RequestAsync(
            key.Type,
            served => new ApiRequest("patch", key.Type, ApiPaths.Of(key with { Type = served }) + suffix)
            {
                Body = isApply ? ApiBodies.ToYaml(body(served)) : body(served),
                MediaType = mediaType,
            },
            response =>
                !isApply && options.IsMergePatch && response.IsNoSuchObject(key.Name)
                    ? throw new KubernetesApiException(HttpStatusCode.Conflict, "Conflict", $"{key} was deleted")
                    : response.OrThrow().ToObject(key.Type),
            cancellationToken
        );
    }

    /// <summary>Returns 5 to 10 minutes at random, so that the watches do not all restart at the same time.</summary>
    private TimeSpan NextWatchDuration()
    {
        lock (_random)
            return TimeSpan.FromSeconds(_random.Next(300, 601));
    }

    private async Task<T> RequestAsync<T>(
        ResourceType type,
        Func<ResourceType, ApiRequest> request,
        Func<ApiResponse, T> read,
        CancellationToken cancellationToken
    )
    {
        var served = await _versions.ResolveAsync(type, cancellationToken);
        return await _versions.InvalidateOnNotFoundAsync(
            type,
            _client.SendAsync(request(served), read, cancellationToken)
        );
    }

    /// <param name="verb"><c>delete</c>, or <c>patch</c> for a merge patch.</param>
    /// <returns>False if the object does not exist.</returns>
    private Task<bool> TryWriteAsync(string verb, ObjectKey key, object body, CancellationToken cancellationToken) =>
        RequestAsync(
            key.Type,
            served => new ApiRequest(verb, key.Type, ApiPaths.Of(key with { Type = served }))
            {
                Body = ApiBodies.ToUtf8(body),
                MediaType = verb == "patch" ? ApiRequest.MergePatch : ApiRequest.Json,
            },
            response => !response.IsNoSuchObject(key.Name) && response.OrThrow().IsSuccess,
            cancellationToken
        );
}
