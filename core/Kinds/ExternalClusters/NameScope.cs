using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Core.Kinds.ExternalClusters;

/// <summary>The names whose changes are reported. Immutable.</summary>
/// <param name="Prefixes">The prefixes from <c>spec.ownership</c>; null for all names.</param>
/// <param name="Ignored">The patterns of the names to omit. See <see cref="NamePattern"/>.</param>
public sealed record NameScope(IReadOnlyList<string>? Prefixes, IReadOnlyList<string> Ignored)
{
    public bool Contains(string name) =>
        OwnedNames.Matches(Prefixes, name)
        && !Ignored.Any(pattern => !string.IsNullOrEmpty(pattern) && NamePattern.Matches(pattern, name));
}
