using GitOpsKafka.Core.Operations;

namespace GitOpsKafka.Core.CrdSchemas;

/// <summary>
/// The generated files: the CRDs in <c>manifests/crds</c>, the admission policies in <c>manifests/install</c>, and the
/// API reference and the JSON Schema in <c>docs/spec</c>.
/// </summary>
public static class CrdFiles
{
    /// <summary>The kinds that have a CRD: those of manifests, and the records of operations.</summary>
    public static IReadOnlyList<ResourceKind> Kinds => [.. ResourceKinds.All, OperationKind.Instance];

    /// <summary>
    /// Returns the content of each file and its path relative to the repository, with forward slashes. Each folder has
    /// one file per kind, in apply order. The index of the reference precedes its pages.
    /// </summary>
    public static IEnumerable<(string Path, string Text)> All() =>
        [
            .. Kinds.Select(kind => ($"manifests/crds/{FileName(kind)}", CrdWriter.Write(kind))),
            ("manifests/install/policies.yaml", AdmissionPolicies.Write()),
            .. KindPages.All(),
            (EditorSchema.Path, EditorSchema.Write()),
        ];

    private static string FileName(ResourceKind kind) => $"{kind.Type.Group}_{kind.Type.Plural}.yaml";
}
