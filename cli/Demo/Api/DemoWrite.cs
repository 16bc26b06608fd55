using System.Net;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;
using Microsoft.AspNetCore.Http;

namespace GitOpsKafka.Cli.Demo.Api;

/// <summary>Performs one create, update, patch or delete request as an administrator.</summary>
internal sealed class DemoWrite(SimulatedKubernetes kubernetes, HttpContext context, DemoApiPath path)
{
    public bool IsDryRun => context.Request.Query["dryRun"] == "All";

    private string Manager => context.Request.Query["fieldManager"].FirstOrDefault() ?? "kubectl-edit";

    private SimulatedUser User => SimulatedUser.Person with { OnWarning = AddWarning };

    private WriteRequest Request => new(Manager, "", User, IsDryRun);

    /// <returns>The object for the response.</returns>
    /// <exception cref="KubernetesApiException">The request was rejected.</exception>
    public KubeObject Execute(JsonNode? body)
    {
        if (KindTraits.IsClusterScoped(path.Type) != (path.Namespace is null))
            throw Unsupported("this path");
        return (context.Request.Method, path.Name, body) switch
        {
            ("POST", null, JsonObject json) => Create(json),
            ("PUT", not null, JsonObject json) => kubernetes.Verbs.Replace(path.Key, Request, _ => Read(json).ToNode()),
            ("PATCH", not null, { } patch) => Patch(patch),
            ("DELETE", not null, _) => Delete(body as JsonObject ?? []),
            _ => throw Unsupported("this request"),
        };
    }

    private static KubernetesApiException Unsupported(string feature) =>
        new(HttpStatusCode.MethodNotAllowed, "MethodNotAllowed", $"the demo API server does not support {feature}");

    /// <summary>Without lists and directives, a strategic merge patch is an ordinary merge patch.</summary>
    private static bool IsPlain(JsonNode? patch) =>
        patch is JsonObject map
            ? map.All(entry => !entry.Key.StartsWith('$') && IsPlain(entry.Value))
            : patch is not JsonArray;

    private KubeObject Create(JsonObject json)
    {
        var metadata = json.GetOrAddObject("metadata");
        metadata.Remove("managedFields");
        if (metadata.ContainsKey("generateName"))
            metadata.SetDefault("name", "");
        var accepted = ApplyConfigs.ForMainResource(Read(json), KindTraits.Of(path.Type));
        context.Response.StatusCode = StatusCodes.Status201Created;
        return kubernetes.Verbs.Create(KubeObject.Of(path.Type, accepted), User, Manager, IsDryRun);
    }

    private KubeObject Patch(JsonNode patch) =>
        (context.Request.ContentType?.Split(';')[0], patch) switch
        {
            ("application/apply-patch+yaml", JsonObject json) => Apply(json),
            ("application/json-patch+json", JsonArray steps) => Edit(live => JsonPatch.Apply(live, steps)),
            ("application/merge-patch+json", JsonObject json) => Edit(live => JsonMergePatch.Apply(live, json)),
            ("application/strategic-merge-patch+json", JsonObject json) when IsPlain(json) => Edit(live =>
                JsonMergePatch.Apply(live, json)
            ),
            _ => throw Unsupported("this patch; use 'kubectl apply --server-side' or 'kubectl patch --type=merge'"),
        };

    private KubeObject Edit(Action<JsonObject> change) => kubernetes.Verbs.Replace(path.Key, Request, live =>
        {
            change(live);
            return live;
        });

    private KubeObject Apply(JsonObject json)
    {
        var force = context.Request.Query["force"] == "true" || IsUpgradeOfClientSideApply();
        return kubernetes.Verbs.Apply(Read(json), new ApplyOptions(Manager, force, IsDryRun), User);
    }

    /// <summary>A real API server lets kubectl take over the fields of its own client-side apply.</summary>
    private bool IsUpgradeOfClientSideApply() =>
        Manager == "kubectl"
        && kubernetes.Store.Find(path.Key) is { } live
        && live.Object.At("metadata", "managedFields")
            .Items()
            .Where(entry => (entry.At("fieldsV1", "f:spec") ?? entry.At("fieldsV1", "f:data")) is not null)
            .All(entry => entry.Text("manager") is "kubectl" or "kubectl-client-side-apply");

    private KubeObject Delete(JsonObject options)
    {
        if (path.Type == ResourceType.Namespaces)
            throw Unsupported("the deletion of a namespace; delete its resources instead");
        var live = kubernetes.Store.Find(path.Key) ?? throw ApiErrors.NotFound(path.Key);
        var request = Request with
        {
            IsDryRun = IsDryRun || options["dryRun"] is JsonArray { Count: > 0 },
            PropagationPolicy = options.Text("propagationPolicy"),
        };
        var uid = options.GetOrAddObject("preconditions").Text("uid");
        kubernetes.Verbs.Delete(path.Key, uid, request, orphanDependents: request.PropagationPolicy == "Orphan");
        return live.Object;
    }

    private KubeObject Read(JsonObject json)
    {
        json.GetOrAddObject("metadata").SetDefault("namespace", path.Key.Namespace);
        var desired = KubeObject.Of(path.Type, json);
        if (desired.Key.Namespace != path.Key.Namespace || (path.Name is not null && desired.Key.Name != path.Name))
            throw ApiErrors.BadRequest("the name or namespace of the object does not match the URL");
        return desired;
    }

    private void AddWarning(string text)
    {
        var escaped = text.Select(c =>
            c switch
            {
                '"' or '\\' => $"\\{c}",
                _ => char.IsControl(c) ? " " : $"{c}",
            }
        );
        context.Response.Headers.Append("Warning", $"299 - \"{string.Concat(escaped)}\"");
    }
}
