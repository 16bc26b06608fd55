namespace GitOpsKafka.Tests.Support.Generated.Model;

/// <summary>An edit that sets, changes or removes one field of a resource. Immutable.</summary>
/// <param name="Path">The path in the CRD without list indexes, such as <c>spec.listeners[].port</c>.</param>
/// <param name="Before">The previous value as JSON, or null if the field was absent.</param>
/// <param name="After">The new value as JSON, or null if the edit removes the field.</param>
internal sealed record FieldEdit(ResourceKey Resource, string Path, string? Before, string? After);
