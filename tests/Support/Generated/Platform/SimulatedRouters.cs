using GitOpsKafka.Cli.Simulation.Kubernetes;

namespace GitOpsKafka.Tests.Support.Generated.Platform;

/// <summary>Admits every OpenShift Route, and accepts the TLSRoutes of every Gateway except one.</summary>
internal static class SimulatedRouters
{
    public const string RejectingGateway = "closed";

    public static void Reconcile(SimulatedKubernetes api)
    {
        foreach (var route in OptionalTypes.All.SelectMany(type => api.Store.List(type, null).Items))
        {
            var status = JsonSerializer.SerializeToElement(
                route.Key.Type == ResourceType.Routes ? Admit(route) : Accept(route)
            );
            if (route.At("status") is not { } live || !JsonElement.DeepEquals(live, status))
                api.Verbs.Update(route.Key, new WriteRequest("router", "status", SimulatedUser.Controllers), json =>
                    json["status"] = JsonObject.Create(status)
                );
        }
    }

    private static object Admit(KubeObject route)
    {
        var host = route.At("spec")?.Text("host") ?? $"{route.Key.Name}-{route.Key.Namespace}.apps.test";
        return new
        {
            ingress = new[] { new { host, conditions = new[] { new { type = "Admitted", status = "True" } } } },
        };
    }

    private static object Accept(KubeObject route) =>
        new
        {
            parents = from parentRef in route.At("spec", "parentRefs").Items()
            let isAccepted = parentRef.Text("name") != RejectingGateway
            select new
            {
                parentRef,
                conditions = new[]
                {
                    Condition(route, "Accepted", isAccepted, isAccepted ? "Accepted" : "NotAllowedByListeners"),
                    Condition(route, "ResolvedRefs", isTrue: true, "ResolvedRefs"),
                },
            },
        };

    private static object Condition(KubeObject route, string type, bool isTrue, string reason) =>
        new
        {
            type,
            status = isTrue ? "True" : "False",
            reason,
            observedGeneration = route.Generation,
        };
}
