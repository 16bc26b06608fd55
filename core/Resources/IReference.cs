namespace GitOpsKafka.Core.Resources;

/// <summary>The value of a field that references another resource. The field determines the default kind.</summary>
public interface IReference
{
    string Name { get; }

    /// <summary>The kind of the referenced resource, or null for the default kind of the field.</summary>
    string? Kind => null;

    /// <summary>The namespace of the referenced resource, or null for that of the referencing resource.</summary>
    string? Namespace => null;
}
