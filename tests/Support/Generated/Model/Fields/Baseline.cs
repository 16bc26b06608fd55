namespace GitOpsKafka.Tests.Support.Generated.Model.Fields;

/// <summary>A small valid repository from which histories start. Immutable.</summary>
/// <param name="Subjects">The resources whose fields are edited, at most one of each kind.</param>
internal sealed record Baseline(string Name, ManifestSet Manifests, ImmutableArray<ResourceKey> Subjects)
{
    public ResourceKey? SubjectOf(string kind) => Subjects.SingleOrDefault(key => key.Kind == kind);
}
