using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Core.Kinds.Clusters.Listeners;

/// <summary>Reads what routers and gateways report about the routes of a listener. Pure.</summary>
internal static class RouteStatus
{
    private const int MaxMessageLength = 300;

    /// <summary>Returns the host that OpenShift has assigned to a Route, or null if it has none.</summary>
    public static string? HostOf(KubeObject? route) =>
        route?.At("spec")?.Text("host") is { Length: > 0 } host
            ? host
            : route?.At("status", "ingress").Items().Select(router => router.Text("host")).FirstOrDefault();

    /// <summary>
    /// Returns why an endpoint's route serves no clients; null if it does, or if the listener has no routes.
    /// </summary>
    public static string? FindProblem(ListenerEndpoint endpoint, ObservedState observed)
    {
        if (endpoint.Listener.RouteType is not { } type)
            return null;
        var problem = endpoint.FindRoute(observed) switch
        {
            null => "does not exist",
            var route when type == ResourceType.Routes => FindAdmissionProblem(route),
            var route => route
                .At("spec", "parentRefs")
                .Items()
                .Select(parent => FindParentProblem(route, parent))
                .FirstOrDefault(found => found is not null),
        };
        return problem is null ? null : $"{type.Kind} {endpoint.Name} {problem}";
    }

    /// <summary>One router suffices, because routers are often shards for different domains.</summary>
    private static string? FindAdmissionProblem(KubeObject route)
    {
        var conditions = route
            .At("status", "ingress")
            .Items()
            .Where(router => router.Text("host") == HostOf(route))
            .SelectMany(router => router.At("conditions").Items())
            .Where(condition => condition.Text("type") == "Admitted")
            .ToList();
        if (conditions.Exists(IsTrue))
            return null;
        return conditions is [var first, ..]
            ? $"was rejected by the router: {Explain(first)}"
            : "has not been admitted by a router";
    }

    private static string? FindParentProblem(KubeObject route, JsonElement parent)
    {
        var gateway = $"Gateway {IdentityOf(route, parent).Name}";
        var conditions = route
            .At("status", "parents")
            .Items()
            .Where(entry => entry.At("parentRef") is { } other && IdentityOf(route, other) == IdentityOf(route, parent))
            .SelectMany(entry => entry.At("conditions").Items())
            .Where(condition => condition.Text("type") is "Accepted" or "ResolvedRefs")
            .Where(condition =>
                (condition.At("observedGeneration")?.GetInt64() ?? route.Generation) >= route.Generation
            )
            .ToList();
        if (conditions.FindAll(condition => condition.Text("status") == "False") is [var rejection, ..])
            return $"was rejected by {gateway}: {Explain(rejection)}";

        // The specification requires only this condition, and some gateways set no other.
        return conditions.Exists(condition => condition.Text("type") == "Accepted" && IsTrue(condition))
            ? null
            : $"has not been accepted by {gateway}";
    }

    private static (string Name, string? Section) IdentityOf(KubeObject route, JsonElement parent) =>
        ($"{parent.Text("namespace") ?? route.Key.Namespace}/{parent.Text("name")}", parent.Text("sectionName"));

    private static bool IsTrue(JsonElement condition) => condition.Text("status") == "True";

    private static string Explain(JsonElement condition)
    {
        var text = $"{condition.Text("reason")}: {condition.Text("message")}".Trim(':', ' ').ReplaceLineEndings(" ");
        return Print.Truncate(text, MaxMessageLength);
    }
}
