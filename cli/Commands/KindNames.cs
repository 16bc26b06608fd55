using System.Collections.Immutable;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Cli.Commands;

/// <summary>
/// Parses a comma-separated list of kinds. <c>KafkaTopic</c>, <c>kafkatopics</c>, <c>kafkatopic</c>, <c>gkt</c> and
/// <c>kafkatopics.gitopskafka.io</c> all name the same kind. Pure.
/// </summary>
internal static class KindNames
{
    public static IEnumerable<string> All => ResourceKinds.All.Select(kind => kind.Type.Plural);

    /// <param name="names">Null for all kinds.</param>
    /// <exception cref="CliException">A kind is unknown.</exception>
    public static ImmutableArray<ResourceKind> Parse(string? names) =>
        names is null ? ResourceKinds.All : [.. names.Split(',', StringSplitOptions.RemoveEmptyEntries).Select(Find)];

    private static ResourceKind Find(string name) =>
        ResourceKinds.All.FirstOrDefault(kind => AliasesOf(kind).Contains(name, StringComparer.OrdinalIgnoreCase))
        ?? throw new CliException(
            $"unknown kind {name}; valid kinds are "
                + $"{string.Join(", ", ResourceKinds.All.Select(kind => $"{kind.Type.Plural} ({string.Join(',', kind.ShortNames)})"))}"
        );

    private static IEnumerable<string> AliasesOf(ResourceKind kind) =>
        [kind.Type.Kind, kind.Type.Plural, kind.Singular, kind.Type.ToString(), .. kind.ShortNames];
}
