using k8s;
using k8s.Models;

namespace GitOpsKafka.Tests.EndToEnd.Fixtures;

/// <summary>
/// Stands in for OpenShift's router and for a gateway named <c>edge</c>. It reports the status of the routes in one
/// namespace, and lets the cluster's proxy serve those that it accepts.
/// </summary>
internal sealed class RouteController : IAsyncDisposable
{
    /// <summary>Names a folder with the real CRDs. Without it, the CRDs accept any field.</summary>
    private const string CrdsVariable = "GITOPSKAFKA_ROUTE_CRDS";

    private static readonly ResourceType TlsRoutes = ResourceType.TlsRoutes with { Version = "v1alpha2" };

    private readonly CancellationTokenSource _stop = new();
    private readonly RealPlatform _platform;
    private readonly Task _running;

    private RouteController(RealPlatform platform, string @namespace)
    {
        _platform = platform;
        _running = RunAsync(@namespace);
    }

    public static async Task<RouteController> InstallAsync(RealPlatform platform, string @namespace)
    {
        var kubectl = platform.Cluster.Kubectl;
        var run = Environment.GetEnvironmentVariable(CrdsVariable) is { } folder
            ? await kubectl.RunAsync(default, "create", "--validate=false", "-f", folder)
            : await kubectl.ApplyAsync(Definition(ResourceType.Routes) + Definition(TlsRoutes), default);
        run.EnsureSuccess();
        await kubectl.WaitForCrdsAsync(default);
        return new RouteController(platform, @namespace);
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _running;
        _stop.Dispose();
    }

    private static string Definition(ResourceType type) =>
        $$"""
            ---
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: {{type}}, annotations: {api-approved.kubernetes.io: unapproved} }
            spec:
              group: {{type.Group}}
              scope: Namespaced
              names: {kind: {{type.Kind}}, plural: {{type.Plural}} }
              versions:
                - name: {{type.Version}}
                  served: true
                  storage: true
                  subresources: {status: {} }
                  schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true} }

            """;

    private static object Condition(KubeObject route, string type, string? rejection = null) =>
        new
        {
            type,
            status = rejection is null ? "True" : "False",
            reason = rejection ?? type,
            message = "",
            observedGeneration = route.Generation,
            lastTransitionTime = "2027-01-01T00:00:00Z",
        };

    private async Task RunAsync(string @namespace)
    {
        var objects = _platform.Kubernetes.CustomObjects;
        var handled = new HashSet<(string, long)>();
        for (; !_stop.IsCancellationRequested; await Task.Delay(500))
        {
            foreach (var type in new[] { ResourceType.Routes, TlsRoutes })
            {
                var list = (JsonElement)
                    await objects.ListNamespacedCustomObjectAsync(type.Group, type.Version, @namespace, type.Plural);
                foreach (var route in list.At("items").Items().Select(item => KubeObject.Of(type, item)))
                {
                    if (!handled.Add((route.Uid, route.Generation)))
                        continue;
                    var status = type == TlsRoutes ? Accept(route) : Admit(route);
                    var patch = new V1Patch(JsonSerializer.Serialize(new { status }), V1Patch.PatchType.MergePatch);
                    await objects.PatchNamespacedCustomObjectStatusAsync(
                        patch,
                        type.Group,
                        type.Version,
                        @namespace,
                        type.Plural,
                        route.Key.Name
                    );
                }
            }
        }
    }

    private object Admit(KubeObject route)
    {
        var host = $"{route.Key.Name}.apps.test";
        var port = route.At("spec", "port", "targetPort")!.Value.GetInt32();
        _platform.Cluster.RouteHost(host, route.Key.Namespace, route.At("spec", "to", "name").ToString()!, port);
        return new
        {
            ingress = new[]
            {
                new
                {
                    host,
                    routerName = "default",
                    conditions = new[] { Condition(route, "Admitted") },
                },
            },
        };
    }

    private object Accept(KubeObject route)
    {
        var parentRef = route.At("spec", "parentRefs").Items().Single();
        var backend = route.At("spec", "rules").Items().Single().At("backendRefs").Items().Single();
        var rejection = parentRef.Text("name") == "edge" ? null : "NotAllowedByListeners";
        if (rejection is null)
        {
            var host = route.At("spec", "hostnames").Items().Single().GetString()!;
            _platform.Cluster.RouteHost(
                host,
                route.Key.Namespace,
                backend.Text("name")!,
                backend.GetProperty("port").GetInt32()
            );
        }

        var conditions = new[] { Condition(route, "Accepted", rejection), Condition(route, "ResolvedRefs") };
        return new
        {
            parents = new[]
            {
                new
                {
                    parentRef,
                    controllerName = "gitopskafka.test/gateway",
                    conditions,
                },
            },
        };
    }
}
