namespace GitOpsKafka.Queries.Access;

/// <summary>The permission to read the resources of one kind.</summary>
/// <param name="Namespace">Null for all namespaces.</param>
public readonly record struct ReadGrant(string Kind, string? Namespace);
