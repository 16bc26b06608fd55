using System.Net;
using GitOpsKafka.Cli.Simulation.Kubernetes.Kinds;

namespace GitOpsKafka.Cli.Simulation.Kubernetes;

/// <summary>
/// Calls the admission webhook for a write, as the API server does. Source:
/// https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/#request.
/// </summary>
/// <param name="webhook">Takes an AdmissionReview with a request and returns one with a response, both as JSON.</param>
internal sealed class WebhookAdmission(Func<ReadOnlyMemory<byte>, byte[]> webhook, ServerValues values)
{
    private const string WebhookName = "validate.gitopskafka.io";

    /// <param name="before">Null on create.</param>
    /// <param name="after">Null on delete.</param>
    /// <exception cref="KubernetesApiException">
    /// The webhook denied the request, or it failed and its <c>failurePolicy</c> is <c>Fail</c>.
    /// </exception>
    public void Validate(ObjectKey key, WriteRequest request, JsonObject? before, JsonObject? after) =>
        Review(key, request, before, after);

    /// <summary>Calls a mutating webhook for a new object, and applies its patch in place.</summary>
    public void Mutate(ObjectKey key, WriteRequest request, JsonObject created)
    {
        if (Review(key, request, before: null, created).Text("patch") is { } patch)
            JsonPatch.Apply(created, JsonNode.Parse(Convert.FromBase64String(patch))!.AsArray());
    }

    private JsonObject Review(ObjectKey key, WriteRequest request, JsonObject? before, JsonObject? after)
    {
        var uid = values.NextUid();
        var review = CallWebhook(
            new JsonObject
            {
                ["apiVersion"] = "admission.k8s.io/v1",
                ["kind"] = "AdmissionReview",
                ["request"] = BuildRequest(uid, key, request, before, after),
            }
        );
        if (review["response"] is not JsonObject response || response.Text("uid") != uid)
            throw Failed("expected response.uid=\"" + uid + "\"", null);
        foreach (var warning in response["warnings"] as JsonArray ?? [])
            request.User.OnWarning?.Invoke($"{warning}");
        if (response["allowed"]?.GetValue<bool>() != true)
            throw Denied(response["status"] as JsonObject ?? []);
        return response;
    }

    private JsonObject CallWebhook(JsonObject review)
    {
        try
        {
            return JsonNode.Parse(webhook(JsonSerializer.SerializeToUtf8Bytes(review)))!.AsObject();
        }
        catch (Exception failure) when (failure is not SimulatedCrashException)
        {
            throw Failed(failure.Message, failure);
        }
    }

    private static JsonObject BuildRequest(
        string uid,
        ObjectKey key,
        WriteRequest request,
        JsonObject? before,
        JsonObject? after
    )
    {
        var isScale = request.Subresource == "scale";
        var json = new JsonObject
        {
            ["uid"] = uid,
            ["kind"] = isScale
                ? GroupVersionKind("autoscaling", "v1", "Scale")
                : GroupVersionKind(key.Type.Group, key.Type.Version, key.Type.Kind),
            ["resource"] = new JsonObject
            {
                ["group"] = key.Type.Group,
                ["version"] = key.Type.Version,
                ["resource"] = key.Type.Plural,
            },
            ["name"] = key.Name,
            ["namespace"] = key.Namespace,
            ["operation"] =
                before is null ? "CREATE"
                : after is null ? "DELETE"
                : "UPDATE",
            ["userInfo"] = new JsonObject
            {
                ["username"] = request.User.Name,
                ["groups"] = new JsonArray([.. request.User.Groups.Select(JsonNode (group) => group)]),
            },
            ["object"] = after?.DeepClone(),
            ["oldObject"] = before?.DeepClone(),
            ["dryRun"] = request.IsDryRun,
            ["options"] = new JsonObject
            {
                ["apiVersion"] = "meta.k8s.io/v1",
                ["kind"] = after is null ? "DeleteOptions" : "PatchOptions",
                ["fieldManager"] = request.Manager,
            },
        };
        if (request.PropagationPolicy is { } policy)
            json["options"]!["propagationPolicy"] = policy;
        if (isScale)
            json["subResource"] = "scale";
        return json;
    }

    private static JsonObject GroupVersionKind(string group, string version, string kind) =>
        new()
        {
            ["group"] = group,
            ["version"] = version,
            ["kind"] = kind,
        };

    private static KubernetesApiException Denied(JsonObject status)
    {
        var message = status.Text("message") ?? status.Text("reason") ?? "without explanation";
        return ApiErrors.Denied(
            WebhookName,
            Math.Max(400, status.Number("code")),
            status.Text("reason") ?? "",
            message
        );
    }

    private static KubernetesApiException Failed(string message, Exception? inner) =>
        new(
            HttpStatusCode.InternalServerError,
            "InternalError",
            $"failed calling webhook \"{WebhookName}\": {message}",
            inner
        );
}
