using System.Text.Encodings.Web;
using Microsoft.AspNetCore.Http;

namespace GitOpsKafka.Cli.Demo.Api;

/// <summary>Writes the responses of the demo's API server.</summary>
internal static class DemoResponses
{
    /// <summary>Escapes text as a real API server does, because clients compare the bytes.</summary>
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>Writes a document as one line, which is also the format of a watch event.</summary>
    public static Task SendAsync(this HttpContext context, JsonNode document) =>
        context.Response.WriteAsync(JsonSerializer.Serialize(document, Json) + "\n", context.RequestAborted);

    /// <param name="path">Null if the request is not for a type that the demo serves.</param>
    public static JsonObject StatusOf(KubernetesApiException failure, DemoApiPath? path)
    {
        var status = new JsonObject
        {
            ["apiVersion"] = "v1",
            ["kind"] = "Status",
            ["metadata"] = new JsonObject(),
            ["status"] = "Failure",
            ["reason"] = failure.Reason,
            ["message"] = failure.Message,
            ["code"] = (int)failure.Status,
        };
        // The details distinguish a missing object from a missing type.
        if (failure.Reason == "NotFound" && path is not null)
        {
            status["details"] = new JsonObject
            {
                ["name"] = path.Name,
                ["group"] = path.Type.Group,
                ["kind"] = path.Type.Plural,
            };
        }

        return status;
    }
}
