using System.Collections.Immutable;
using System.Text.Json;
using GitOpsKafka.Platform.Manifests;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;
using GitOpsKafka.Platform.Rules.Topics;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// JSON of a request → resource. The one place where structure is checked, with the words that files are checked with: the API server
/// has held the object against the schema before it asks us, so what fails here was sent by someone else, or the schema in the
/// cluster is older than we are.
/// </summary>
internal static class ResourceReader
{
    public const string RuleId = "SCHEMA";

    /// <summary>The resource as it will be, and the violations of its structure: null when they are such that nothing can be read.</summary>
    public static (Resource? Resource, ImmutableArray<Violation> Violations) ReadNew(ResourceKind kind, ReviewRequest request) =>
        request.Known.New is { } read ? (Named(read, kind, request), []) : Read(kind, request, request.Object);

    /// <inheritdoc cref="ReadNew"/>
    public static (Resource? Resource, ImmutableArray<Violation> Violations) Read(ResourceKind kind, ReviewRequest request, JsonElement json)
    {
        try
        {
            var problems = ScalarSettings.Replace(JsonManifest.Check(kind, json), json);
            if (ResourceJson.TryRead(kind, json, out var misfit) is { } resource)
                return (Named(resource, kind, request), problems);
            return (null, problems.IsEmpty ? [Refusal(misfit, "does not fit the schema of the kind")] : problems);
        }
        catch (InvalidOperationException)
        {
            // The reader's way to say that a string is no UTF-16: a lone surrogate.
            return (null, [Refusal("", "holds text that is not Unicode")]);
        }
    }

    /// <summary>The resource as it was, whatever its structure; null when there was none, or nothing can be read.</summary>
    public static Resource? ReadOld(ResourceKind kind, ReviewRequest request) =>
        request.Known.Old is { Resource: var stored } ? Named(stored, kind, request)
        : request.OldObject.ValueKind == JsonValueKind.Object && ResourceJson.TryRead(kind, request.OldObject, out _) is { } old ? Named(old, kind, request) : null;

    /// <summary>The request says kind and namespace for sure; an object need not.</summary>
    private static Resource Named(Resource resource, ResourceKind kind, ReviewRequest request) => resource with
    {
        Kind = kind.Type.Kind,
        Metadata = resource.Metadata with { Namespace = resource.Metadata.Namespace.Length > 0 ? resource.Metadata.Namespace : request.Namespace },
    };

    private static Violation Refusal(string path, string detail) => new(RuleId, Severity.Deny, JsonFieldPath.Parse(path), FieldErrorType.Invalid, null, detail);
}
