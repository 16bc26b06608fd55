using System.Buffers;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Reads the envelope of an AdmissionReview. The objects stay in the JSON document, so that they are not copied. Pure
/// and thread-safe.
/// </summary>
internal static class ReviewParser
{
    public const string ApiVersion = "admission.k8s.io/v1";

    /// <summary>Returns the request, or a one-line description of what is wrong with the review.</summary>
    public static (ReviewRequest? Request, string? Problem) Read(JsonElement review)
    {
        if (review.ValueKind != JsonValueKind.Object)
            return Malformed("expected a JSON object");
        var apiVersion = review.Text("apiVersion");
        if (apiVersion != ApiVersion || review.Text("kind") != "AdmissionReview")
            return (
                null,
                $"unsupported apiVersion {Quote(apiVersion)} and kind {Quote(review.Text("kind"))}: "
                    + $"expected \"{ApiVersion}\" and \"AdmissionReview\""
            );
        if (review.At("request") is not { ValueKind: JsonValueKind.Object } request)
            return Malformed("request is missing");
        if (request.Text("uid") is not { Length: > 0 and <= 256 } uid)
            return Malformed("request.uid is missing or too long");
        if (
            !Enum.TryParse<Operation>(request.Text("operation"), ignoreCase: true, out var operation)
            || !Enum.IsDefined(operation)
        )
            return Malformed("request.operation must be CREATE, UPDATE, DELETE or CONNECT");
        return request.At("kind")?.Text("kind") is { Length: > 0 } kind
            ? (new ReviewRequest(request, uid, operation, kind), null)
            : Malformed("request.kind.kind is missing");
    }

    /// <summary>
    /// Reads the UID from the first bytes of a review that is not parsed further. The API server writes <c>uid</c> as
    /// the first field of <c>request</c>. Returns null if these bytes do not contain it.
    /// </summary>
    public static string? ReadUid(ReadOnlySequence<byte> start)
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
        catch (Exception exception)
            when (exception is JsonException or InvalidOperationException or DecoderFallbackException)
        {
            // The bytes are not valid JSON or UTF-8, so there is no UID.
        }

        return null;
    }

    private static (ReviewRequest?, string?) Malformed(string reason) => (null, $"malformed AdmissionReview: {reason}");

    /// <summary>Quotes arbitrary text so that it is safe to include in a one-line message.</summary>
    private static string Quote(string? text) =>
        text is null ? "(missing)" : $"\"{string.Concat(text.Take(100).Select(c => char.IsControl(c) ? ' ' : c))}\"";
}
