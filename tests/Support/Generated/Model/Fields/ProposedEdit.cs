namespace GitOpsKafka.Tests.Support.Generated.Model.Fields;

/// <summary>An edit that the product's validation accepts, and the manifests after it. Immutable.</summary>
internal sealed record ProposedEdit(ManifestSet Manifests, FieldEdit Edit);
