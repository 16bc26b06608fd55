namespace GitOpsKafka.Core.Resources;

/// <summary>
/// Identifies the property that is the key of a list entry. Its value must be unique in the list, and the API server
/// merges the list entry by entry. Source:
/// https://kubernetes.io/docs/reference/using-api/server-side-apply/#merge-strategy.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class ListKeyAttribute : Attribute;
