namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>
/// Derives the <see cref="FieldContext"/> of a field from that of its parent. It works on UTF-8 names and allocates
/// nothing. Thread-safe.
/// </summary>
internal static class FieldContexts
{
    /// <summary>
    /// The fields of built-in types that are plain Go values with omitempty. If they are written as zero, they are
    /// absent when read back. Pointer fields are not listed, because their zero value is stored and is meaningful.
    /// Source: k8s.io/api/core/v1/types.go and apps/v1/types.go.
    /// </summary>
    private static readonly ImmutableArray<string> OmitEmptyFields =
    [
        "value",
        "readOnly",
        "hostNetwork",
        "hostPID",
        "hostIPC",
        "publishNotReadyAddresses",
        "stdin",
        "stdinOnce",
        "tty",
        "subPath",
        "subPathExpr",
        "initialDelaySeconds",
        "minReadySeconds",
        "hostPort",
        "nodePort",
        "loadBalancerIP",
        "hostname",
        "subdomain",
        "medium",
        "workingDir",
    ];

    public static FieldContext Enter(this FieldContext context, ReadOnlySpan<byte> field, bool isOwnKind) =>
        context switch
        {
            FieldContext.Root => EnterRootField(field),
            FieldContext.Metadata => EnterMetadataField(field),
            FieldContext.Settings => FieldContext.Setting,
            FieldContext.Resources => field.SequenceEqual("requests"u8) || field.SequenceEqual("limits"u8)
                ? FieldContext.Quantities
                : FieldContext.Plain,
            FieldContext.Quantities => FieldContext.Quantity,
            FieldContext.Spec => isOwnKind ? EnterOwnSpecField(field) : EnterSpecField(field),
            _ => FieldContext.Plain,
        };

    /// <summary>Returns whether the fields in this context are map keys, which paths show in brackets.</summary>
    public static bool IsMap(this FieldContext context) =>
        context is FieldContext.LabelsOrAnnotations or FieldContext.Map or FieldContext.Settings;

    /// <summary>
    /// Returns whether the field identifies the object or is written only by the API server. Such a field is never
    /// compared.
    /// </summary>
    public static bool IsIdentity(this FieldContext context, ReadOnlySpan<byte> field) =>
        context switch
        {
            FieldContext.Root => field.SequenceEqual("apiVersion"u8) || field.SequenceEqual("kind"u8),
            FieldContext.Metadata => field.SequenceEqual("name"u8)
                || field.SequenceEqual("namespace"u8)
                || IsServerMetadata(field),
            _ => false,
        };

    private static bool IsServerMetadata(ReadOnlySpan<byte> field) =>
        field.SequenceEqual("uid"u8)
        || field.SequenceEqual("resourceVersion"u8)
        || field.SequenceEqual("generation"u8)
        || field.SequenceEqual("creationTimestamp"u8)
        || field.SequenceEqual("managedFields"u8)
        || field.SequenceEqual("selfLink"u8);

    private static FieldContext EnterRootField(ReadOnlySpan<byte> field) =>
        field.SequenceEqual("metadata"u8) ? FieldContext.Metadata
        : field.SequenceEqual("spec"u8) ? FieldContext.Spec
        : field.SequenceEqual("data"u8) || field.SequenceEqual("binaryData"u8) ? FieldContext.Map
        : FieldContext.Plain;

    private static FieldContext EnterMetadataField(ReadOnlySpan<byte> field) =>
        field.SequenceEqual("annotations"u8) || field.SequenceEqual("labels"u8) ? FieldContext.LabelsOrAnnotations
        : field.SequenceEqual("ownerReferences"u8) ? FieldContext.OwnerReferences
        : FieldContext.Plain;

    private static FieldContext EnterOwnSpecField(ReadOnlySpan<byte> field) =>
        field.SequenceEqual("config"u8) ? FieldContext.Settings
        : field.SequenceEqual("resources"u8) ? FieldContext.Resources
        : field.SequenceEqual("size"u8) || field.SequenceEqual("heap"u8) ? FieldContext.Quantity
        : FieldContext.Spec;

    private static FieldContext EnterSpecField(ReadOnlySpan<byte> field) =>
        field.SequenceEqual("resources"u8) ? FieldContext.Resources
        : field.SequenceEqual("sizeLimit"u8) || field.SequenceEqual("divisor"u8) ? FieldContext.Quantity
        : IsStringMap(field) ? FieldContext.Map
        : JsonFields.IsAnyOf(field, OmitEmptyFields) ? FieldContext.OmittedZero
        : FieldContext.Spec;

    private static bool IsStringMap(ReadOnlySpan<byte> field) =>
        field.SequenceEqual("labels"u8)
        || field.SequenceEqual("annotations"u8)
        || field.SequenceEqual("matchLabels"u8)
        || field.SequenceEqual("nodeSelector"u8);
}
