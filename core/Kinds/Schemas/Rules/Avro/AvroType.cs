namespace GitOpsKafka.Core.Kinds.Schemas.Rules.Avro;

/// <summary>
/// A type in an Avro schema, with only the attributes that affect schema resolution. It uses reference equality.
/// Immutable. Source: https://avro.apache.org/docs/1.12.0/specification/.
/// </summary>
internal abstract class AvroType
{
    private AvroType(string name) => Name = name;

    /// <summary>
    /// The full name of a named type, or otherwise the Avro type name, such as <c>string</c>, <c>array</c> or
    /// <c>union</c>.
    /// </summary>
    public string Name { get; }

    public sealed class Primitive(string name) : AvroType(name);

    /// <summary>A reference to a named type that is defined elsewhere, in this schema or in another schema.</summary>
    /// <param name="candidates">
    /// The full names that the reference may resolve to. The first one that is defined is used.
    /// </param>
    public sealed class Reference(string name, ImmutableArray<string> candidates) : AvroType(name)
    {
        public ImmutableArray<string> Candidates { get; } = candidates;
    }

    /// <summary>An array or a map.</summary>
    public sealed class Collection(string name, AvroType items) : AvroType(name)
    {
        public AvroType Items { get; } = items;
    }

    public sealed class Union(ImmutableArray<AvroType> branches) : AvroType("union")
    {
        public ImmutableArray<AvroType> Branches { get; } = branches;
    }

    public abstract class Named : AvroType
    {
        private readonly ImmutableArray<string> _aliases;

        private protected Named(string name, ImmutableArray<string> aliases)
            : base(name) => _aliases = aliases;

        /// <summary>The name without its namespace.</summary>
        public string ShortName => WithoutNamespace(Name);

        /// <summary>
        /// Returns whether the name of the writer's type matches the name or an alias of this type. Namespaces are
        /// ignored.
        /// </summary>
        public bool MatchesName(Named writer) =>
            ShortName == writer.ShortName || _aliases.Any(alias => WithoutNamespace(alias) == writer.ShortName);

        private static string WithoutNamespace(string name) => name[(name.LastIndexOf('.') + 1)..];
    }

    public sealed class Record(string name, ImmutableArray<string> aliases, ImmutableArray<AvroField> fields)
        : Named(name, aliases)
    {
        private readonly Dictionary<string, AvroField> _byName = fields
            .DistinctBy(field => field.Name)
            .ToDictionary(field => field.Name, StringComparer.Ordinal);

        public ImmutableArray<AvroField> Fields { get; } = fields;

        public AvroField? Find(string field) => _byName.GetValueOrDefault(field);
    }

    /// <summary>An Avro enum.</summary>
    /// <param name="hasDefault">Whether the enum has a default symbol, which a reader uses for unknown symbols.</param>
    public sealed class Enumeration(
        string name,
        ImmutableArray<string> aliases,
        ImmutableArray<string> symbols,
        bool hasDefault
    ) : Named(name, aliases)
    {
        public ImmutableArray<string> Symbols { get; } = symbols;

        public bool HasDefault { get; } = hasDefault;
    }

    /// <summary>A byte sequence of fixed length.</summary>
    /// <param name="size">The length in bytes.</param>
    public sealed class Fixed(string name, ImmutableArray<string> aliases, int size) : Named(name, aliases)
    {
        public int Size { get; } = size;
    }
}

/// <summary>A field of a record. Immutable.</summary>
internal sealed record AvroField(string Name, ImmutableArray<string> Aliases, AvroType Type, bool HasDefault);
