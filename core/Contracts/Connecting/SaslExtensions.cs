namespace GitOpsKafka.Core.Contracts.Connecting;

/// <summary>
/// The extensions that a client sends with an OAUTHBEARER token, compared by value. Immutable. Source: KIP-342 and
/// RFC 7628, section 3.1.
/// </summary>
public sealed record SaslExtensions
{
    /// <exception cref="ArgumentException">An extension is invalid. See <see cref="FindProblem"/>.</exception>
    public SaslExtensions(IEnumerable<KeyValuePair<string, string>> extensions)
    {
        Values = extensions.ToImmutableSortedDictionary(StringComparer.Ordinal);
        foreach (var (name, value) in Values)
        {
            if (FindProblem(name, value) is { } problem)
                throw new ArgumentException($"The SASL extension {name} {problem}.", nameof(extensions));
        }
    }

    public static SaslExtensions None { get; } = new([]);

    public ImmutableSortedDictionary<string, string> Values { get; }

    /// <summary>Returns why the extension cannot be sent, as a phrase that follows its name, or null.</summary>
    public static string? FindProblem(string name, string value)
    {
        if (name.Length == 0 || !name.All(char.IsAsciiLetter))
            return "must have a name that consists of letters";
        if (name == "auth")
            return "must have another name, because auth is reserved for the token";
        return value.Length > 0 && value.All(character => character is >= ' ' and <= '~')
            ? null
            : "must have a value that consists of printable ASCII characters";
    }

    public bool Equals(SaslExtensions? other) => other is not null && Values.SequenceEqual(other.Values);

    public override int GetHashCode() => Values.Count;
}
