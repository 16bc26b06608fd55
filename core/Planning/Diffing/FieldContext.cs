namespace GitOpsKafka.Core.Planning.Diffing;

/// <summary>
/// The position within an object, as far as it affects how values are compared and how paths are formatted.
/// </summary>
internal enum FieldContext
{
    Root,
    Metadata,

    /// <summary>The labels or annotations of the object itself. The caller can exclude some of their keys.</summary>
    LabelsOrAnnotations,

    /// <summary>The owner references of the object, or one of them.</summary>
    OwnerReferences,

    /// <summary>A map with arbitrary keys.</summary>
    Map,

    /// <summary>Broker or topic configuration, in which <c>3</c> and <c>"3"</c> are equal.</summary>
    Settings,
    Setting,
    Spec,

    /// <summary>A <c>resources</c> field, which contains requests and limits.</summary>
    Resources,
    Quantities,

    /// <summary>A quantity, which is compared by amount.</summary>
    Quantity,

    /// <summary>A field that the API server does not store while it is zero, false or empty.</summary>
    OmittedZero,
    Plain,
}
