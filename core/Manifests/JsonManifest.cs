using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Core.Manifests;

/// <summary>
/// Validates the structure of an object that the API server sent. This is the same check as for files, but without
/// positions. Thread-safe.
/// </summary>
public static class JsonManifest
{
    /// <summary>
    /// Returns the schema violations, or none if <see cref="ResourceJson.Read"/> can read the object. The metadata and
    /// <c>status</c> belong to the API server and are not checked.
    /// </summary>
    public static ImmutableArray<Violation> Check(ResourceKind kind, JsonElement json) =>
        SchemaCheck.Check(KindSchema.Of(kind).Live, json);
}
