namespace GitOpsKafka.Cli.Commands;

/// <summary>The arguments of <c>get</c>. Immutable.</summary>
/// <param name="Names">The resources that were requested by name; empty for all resources of the kinds.</param>
/// <param name="Namespace">Null for all namespaces.</param>
internal sealed record GetRequest(
    ImmutableArray<ResourceKind> Kinds,
    ImmutableArray<RequestedName> Names,
    string? Namespace,
    string Format
)
{
    /// <summary>A label selector, or null to select all resources.</summary>
    public string? Selector { get; init; }

    public bool IsTable => Format is "table" or "wide";

    /// <summary>Parses <c>[KIND [NAME...]]</c> or <c>KIND/NAME...</c>.</summary>
    /// <exception cref="CommandException">A kind is unknown, or the two forms are mixed.</exception>
    public static GetRequest Parse(string[] words, string? @namespace, string format)
    {
        if (words.Any(word => word.Contains('/', StringComparison.Ordinal)))
        {
            var names = words.Select(ParseKindAndName).ToImmutableArray();
            return new GetRequest([.. names.SelectMany(name => name.Kinds).Distinct()], names, @namespace, format);
        }

        var kinds = KindNames.Parse(words.FirstOrDefault());
        return new GetRequest(
            kinds,
            [.. words.Skip(1).Select(name => new RequestedName(kinds, name))],
            @namespace,
            format
        );
    }

    public bool Includes(KubeObject live) => Names.IsEmpty || Names.Any(name => name.Matches(live));

    private static RequestedName ParseKindAndName(string word) =>
        word.Split('/') switch
        {
            [var kind, { Length: > 0 } name] => new RequestedName([KindNames.Get(kind)], name),
            [var kind, var @namespace, var name] => throw new CommandException(
                $"{word}: pass the namespace as a flag: {kind}/{name} -n {@namespace}"
            ),
            _ => throw new CommandException($"{word}: use either KIND NAME or KIND/NAME for all resources"),
        };
}

/// <summary>The name of a resource that has one of several kinds. Immutable.</summary>
internal sealed record RequestedName(ImmutableArray<ResourceKind> Kinds, string Name)
{
    public bool Matches(KubeObject live) => live.Key.Name == Name && Kinds.Any(kind => kind.Type == live.Key.Type);

    public override string ToString() => $"{string.Join(" or ", Kinds.Select(kind => kind.Type.Kind))} {Name}";
}
