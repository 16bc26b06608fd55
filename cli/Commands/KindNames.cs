using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Cli.Commands;

/// <summary>
/// Resolves the names that users type for kinds. It accepts what kubectl accepts: the kind, its plural and its short
/// names, with or without the API group. It also accepts the last word alone, such as <c>topic</c> or <c>topics</c>.
/// Case is ignored. Pure.
/// </summary>
internal static class KindNames
{
    private const string AllKinds = "all";

    /// <summary>The names that shell completion offers.</summary>
    public static IEnumerable<string> All =>
        ResourceKinds.All.SelectMany(kind => new[] { kind.Type.Plural, LastWord(kind, kind.Type.Plural) }).Distinct();

    /// <summary>Parses a comma-separated list of kinds.</summary>
    /// <param name="names">Null or <c>all</c> for all kinds.</param>
    /// <exception cref="CommandException">A kind is unknown.</exception>
    public static ImmutableArray<ResourceKind> Parse(string? names) =>
        names is null or AllKinds ? [.. ResourceKinds.All] : [.. names.Trim(',').Split(',').Select(Get).Distinct()];

    /// <exception cref="CommandException">The kind is unknown.</exception>
    public static ResourceKind Get(string name)
    {
        if (Find(name) is { } kind)
            return kind;
        if (WordSuggestion.FindClosest(name, All) is { } closest)
            throw new CommandException($"unknown kind {name}; did you mean {closest}?");
        var known = ResourceKinds.All.Select(other => $"{other.Type.Plural} ({string.Join(',', other.ShortNames)})");
        throw new CommandException($"unknown kind {name}; valid kinds are {string.Join(", ", known)}");
    }

    /// <summary>Returns the kind, or null if the name is unknown or if unrelated kinds end in that word.</summary>
    public static ResourceKind? Find(string name)
    {
        var comparer = StringComparer.OrdinalIgnoreCase;
        if (ResourceKinds.All.FirstOrDefault(kind => NamesOf(kind).Contains(name, comparer)) is { } exact)
            return exact;
        var matches = ResourceKinds
            .All.Where(kind =>
                comparer.Equals(name, LastWord(kind, kind.Singular))
                || comparer.Equals(name, LastWord(kind, kind.Type.Plural))
            )
            .ToList();

        // A kind keeps its word when a longer name ends in its own, as that of its external variant does.
        return matches.Find(kind =>
            matches.TrueForAll(other => other.Type.Kind.EndsWith(kind.Type.Kind, StringComparison.Ordinal))
        );
    }

    private static IEnumerable<string> NamesOf(ResourceKind kind) =>
        from name in kind.ShortNames.Concat([kind.Type.Kind, kind.Type.Plural, kind.Singular])
        from suffix in new[] { "", $".{kind.Type.Group}", $".{kind.Type.Version}.{kind.Type.Group}" }
        select name + suffix;

    /// <summary>Removes all words but the last from the singular or plural name of a kind.</summary>
    private static string LastWord(ResourceKind kind, string name) =>
        name[Math.Max(0, kind.Type.Kind.AsSpan().LastIndexOfAnyInRange('A', 'Z'))..];
}
