namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>
/// The fields of generated objects that scaling and rolling restarts depend on. They are always compared with their
/// rendered values, regardless of ignore rules and admission policies. Thread-safe.
/// </summary>
internal static class ProtectedFields
{
    public static ImmutableArray<FieldPattern> All { get; } =
    [
        FieldPattern.Parse($"metadata.labels[{MetadataKeys.Prefix}*]"),
        FieldPattern.Parse($"metadata.annotations[{MetadataKeys.Prefix}*]"),
        FieldPattern.Parse("spec.replicas"),
        FieldPattern.Parse("spec.selector"),
        FieldPattern.Parse("spec.serviceName"),
        FieldPattern.Parse("spec.updateStrategy"),
        FieldPattern.Parse($"spec.template.metadata.labels[{MetadataKeys.Prefix}*]"),
        FieldPattern.Parse($"spec.template.metadata.annotations[{MetadataKeys.Prefix}*]"),
    ];

    public static bool Contain(FieldPattern path) => All.Any(field => field.Covers(path));
}
