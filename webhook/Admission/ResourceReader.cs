using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Parses the JSON of a request into a resource. This is the only place that checks the structure, and it uses the same
/// messages as for files. The API server validates the object against the schema before it calls the webhook, so a
/// failure here means that another client sent the request or that the installed CRD is outdated.
/// </summary>
internal static class ResourceReader
{
    public const string RuleId = "SCHEMA";

    /// <summary>
    /// Returns the resource and its schema violations. The resource is null if the violations prevent parsing.
    /// </summary>
    public static (Resource? Resource, ImmutableArray<Violation> Violations) Read(
        ResourceKind kind,
        ReviewRequest request,
        JsonElement json
    )
    {
        try
        {
            var problems = ScalarSettings.ReplaceSchemaViolations(JsonManifest.Check(kind, json), json);
            if (ResourceJson.TryRead(kind, json, out var errorPath) is { } resource)
                return (WithRequestIdentity(resource, kind, request), problems);
            return (
                null,
                problems.IsEmpty ? [SchemaViolation(errorPath, "does not match the schema of the kind")] : problems
            );
        }
        catch (InvalidOperationException)
        {
            // The JSON reader throws this exception for a string that is not valid UTF-16, such as a lone surrogate.
            return (null, [SchemaViolation("", "contains invalid Unicode")]);
        }
    }

    /// <summary>
    /// Returns the old resource without checking its schema, or null if there is none or it cannot be parsed.
    /// </summary>
    public static Resource? ReadOld(ResourceKind kind, ReviewRequest request) =>
        request.OldObject.ValueKind == JsonValueKind.Object
        && ResourceJson.TryRead(kind, request.OldObject, out _) is { } old
            ? WithRequestIdentity(old, kind, request)
            : null;

    /// <summary>Fills in the kind and namespace from the request, because the object may omit them.</summary>
    private static Resource WithRequestIdentity(Resource resource, ResourceKind kind, ReviewRequest request) =>
        resource with
        {
            Kind = kind.Type.Kind,
            Metadata = resource.Metadata with
            {
                Namespace = resource.Metadata.Namespace.Length > 0 ? resource.Metadata.Namespace : request.Namespace,
            },
        };

    /// <param name="jsonPath">The path of a JsonException, such as <c>$.spec.volumes[0]['a.b']</c>.</param>
    private static Violation SchemaViolation(string jsonPath, string detail)
    {
        // The path is only printed, so it needs no steps.
        var path = FieldPath.Root.Field(jsonPath.TrimStart('$', '.').Replace("'", "", StringComparison.Ordinal));
        return new Violation(RuleId, Severity.Deny, path, FieldErrorType.Invalid, null, detail);
    }
}
