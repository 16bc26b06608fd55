namespace GitOpsKafka.Tests.Support.Generated.Model.Fields;

internal enum FieldShape
{
    Scalar,

    /// <summary>An object whose fields the schema lists.</summary>
    Object,

    /// <summary>An object with any keys, which includes a free-form object.</summary>
    Map,

    /// <summary>A list of scalars or of free-form objects.</summary>
    List,

    /// <summary>A list of objects whose fields the schema lists.</summary>
    ObjectList,
}
