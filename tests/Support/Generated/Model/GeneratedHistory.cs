namespace GitOpsKafka.Tests.Support.Generated.Model;

/// <summary>A sequence of commits and incidents that a generator produced. Immutable.</summary>
/// <param name="Name">Identifies the history, so that a failure can be replayed alone.</param>
/// <param name="Prerequisites">
/// The Kubernetes objects that exist outside Git before the first commit, such as Secrets, as a YAML stream.
/// </param>
/// <param name="Steps">The steps in order. The first step installs the platform.</param>
internal sealed record GeneratedHistory(string Name, string Prerequisites, ImmutableArray<HistoryStep> Steps);
