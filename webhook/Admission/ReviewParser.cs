using System.Buffers;
using System.Text;
using System.Text.Json;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>Reads AdmissionReviews. Pure and thread-safe.</summary>
internal static class ReviewParser
{
    public const string ApiVersion = "admission.k8s.io/v1";

    /// <summary>The request, or in one line what is wrong with the review.</summary>
    /// <param name="known">What the review was left without.</param>
    public static (ReviewRequest? Request, string? Problem) Read(JsonElement review, KnownParts known)
    {
        if (review.ValueKind != JsonValueKind.Object)
            return Malformed("it is no object");
        var apiVersion = Text(review, "apiVersion"u8);
        if (apiVersion != ApiVersion || Text(review, "kind"u8) != "AdmissionReview")
            return (null, $"unsupported {Show(apiVersion)} {Show(Text(review, "kind"u8))}: supported is \"{ApiVersion}\" \"AdmissionReview\"");
        var request = Child(review, "request"u8);
        if (request.ValueKind != JsonValueKind.Object)
            return Malformed("request is missing");
        if (Text(request, "uid"u8) is not { Length: > 0 and <= 256 } uid)
            return Malformed("request.uid is missing or too long");
        if (!Enum.TryParse<Operation>(Text(request, "operation"u8), ignoreCase: true, out var operation) || !Enum.IsDefined(operation))
            return Malformed("request.operation is not CREATE, UPDATE, DELETE or CONNECT");
        var kind = Child(request, "kind"u8);
        return Text(kind, "kind"u8) is { Length: > 0 } kindName
            ? (Read(request, uid, operation, kind, kindName, known), null)
            : Malformed("request.kind.kind is missing");
    }

    /// <summary>
    /// The uid, from the first bytes of a review that is not read any further: <c>uid</c> is the first field of <c>request</c>.
    /// Null when it is not among them.
    /// </summary>
    public static string? Uid(ReadOnlySequence<byte> start)
    {
        var reader = new Utf8JsonReader(start, isFinalBlock: false, state: default);
        try
        {
            var isInRequest = false;
            while (reader.Read())
            {
                if (reader is not { TokenType: JsonTokenType.PropertyName, CurrentDepth: 1 or 2 })
                    continue;
                if (reader.CurrentDepth == 1)
                    isInRequest = reader.ValueTextEquals("request"u8);
                else if (isInRequest && reader.ValueTextEquals("uid"u8))
                    return reader.Read() && reader.TokenType == JsonTokenType.String ? reader.GetString() : null;
            }
        }
        catch (Exception failure) when (failure is JsonException or InvalidOperationException or DecoderFallbackException)
        {
            // Not JSON, or a string that is no UTF-8: there is no uid to be had.
        }

        return null;
    }

    private static ReviewRequest Read(JsonElement request, string uid, Operation operation, JsonElement kind, string kindName, KnownParts known)
    {
        var (resource, user, @object, oldObject) = (Child(request, "resource"u8), Child(request, "userInfo"u8), Child(request, "object"u8), Child(request, "oldObject"u8));
        return new ReviewRequest
        {
            Uid = uid,
            Operation = operation,
            Group = Text(kind, "group"u8) ?? "",
            Kind = kindName,
            Resource = Text(resource, "resource"u8) ?? "",
            SubResource = Text(request, "subResource"u8) ?? "",
            Namespace = Text(request, "namespace"u8) ?? "",
            Name = Text(request, "name"u8) is { Length: > 0 } name ? name : Text(Child(@object, "metadata"u8), "name"u8) ?? Text(Child(oldObject, "metadata"u8), "name"u8) ?? "",
            User = Text(user, "username"u8) ?? "",
            Groups = Child(user, "groups"u8) is { ValueKind: JsonValueKind.Array } groups
                ? [.. groups.EnumerateArray().Where(group => group.ValueKind == JsonValueKind.String).Select(group => group.GetString()!)]
                : [],
            IsDryRun = Child(request, "dryRun"u8).ValueKind == JsonValueKind.True,
            IsForeground = Text(Child(request, "options"u8), "propagationPolicy"u8) == "Foreground",
            FieldManager = Text(Child(request, "options"u8), "fieldManager"u8) ?? "",
            Object = @object,
            OldObject = known.Old?.Object.Json ?? oldObject,
            Known = known,
        };
    }

    private static (ReviewRequest?, string?) Malformed(string why) => (null, $"malformed AdmissionReview: {why}");

    /// <summary>Part of a line, whatever is in it.</summary>
    private static string Show(string? text) => text is null ? "nothing" : $"\"{string.Concat(text.Take(100).Select(c => char.IsControl(c) ? ' ' : c))}\"";

    private static JsonElement Child(JsonElement parent, ReadOnlySpan<byte> name) =>
        parent.ValueKind == JsonValueKind.Object && parent.TryGetProperty(name, out var child) && child.ValueKind != JsonValueKind.Null ? child : default;

    private static string? Text(JsonElement parent, ReadOnlySpan<byte> name) => Child(parent, name) is { ValueKind: JsonValueKind.String } text ? text.GetString() : null;
}
