namespace GitOpsKafka.Core.Manifests;

/// <summary>A document of another API group, or a document that is not a Kubernetes object. Immutable.</summary>
/// <param name="Line">The 1-based line on which the document begins.</param>
/// <param name="Description">Its type and name, such as <c>v1 Namespace streaming</c>, or why it has none.</param>
public sealed record SkippedDocument(string File, int Line, string Description);
