using System.Collections.Immutable;

namespace GitOpsKafka.Platform.CrdSchemas;

/// <summary>
/// The schema of one value in a resource. A closed hierarchy that <see cref="SchemaReflection"/> builds from the C#
/// types. Immutable.
/// </summary>
public abstract class SchemaNode
{
    private SchemaNode() { }

    /// <summary>An object with named fields. Other fields are not allowed.</summary>
    /// <param name="properties">The fields in declaration order.</param>
    public sealed class Object(ImmutableArray<SchemaProperty> properties) : SchemaNode
    {
        private readonly Dictionary<string, SchemaProperty> _byName = properties.ToDictionary(
            property => property.Name,
            StringComparer.Ordinal
        );

        public ImmutableArray<SchemaProperty> Properties { get; } = properties;

        public SchemaProperty? Find(string name) => _byName.GetValueOrDefault(name);
    }

    /// <summary>A map with arbitrary keys, whose values share one schema.</summary>
    /// <param name="keys">
    /// The pattern that every key must match, or null for any key. A CRD schema cannot express this.
    /// </param>
    public sealed class Map(SchemaNode values, Bounds count, TextPattern? keys = null) : SchemaNode
    {
        public SchemaNode Values { get; } = values;

        public TextPattern? Keys { get; } = keys;

        public Bounds Count { get; } = count;
    }

    /// <summary>A list whose items share one schema.</summary>
    /// <param name="key">
    /// The field that uniquely identifies an item, or null if items are identified only by their position.
    /// </param>
    public sealed class List(SchemaNode items, string? key, Bounds count) : SchemaNode
    {
        public SchemaNode Items { get; } = items;

        public string? Key { get; } = key;

        public Bounds Count { get; } = count;
    }

    /// <summary>A string.</summary>
    /// <param name="allowed">The allowed values. Empty if any value is allowed.</param>
    public sealed class Text(ImmutableArray<string> allowed, TextPattern? pattern, Bounds length) : SchemaNode
    {
        public ImmutableArray<string> Allowed { get; } = allowed;

        public TextPattern? Pattern { get; } = pattern;

        /// <summary>The length limits in Unicode code points, which is how the API server counts.</summary>
        public Bounds Length { get; } = length;
    }

    /// <summary>An integer.</summary>
    /// <param name="bits">The size of the type: 32 or 64.</param>
    public sealed class Integer(int bits, Bounds range) : SchemaNode
    {
        public int Bits { get; } = bits;

        public Bounds Range { get; } = range;
    }

    /// <summary>A number that may have a fraction.</summary>
    public sealed class Number(Bounds range) : SchemaNode
    {
        public Bounds Range { get; } = range;
    }

    /// <summary>A boolean.</summary>
    public sealed class Boolean : SchemaNode;

    /// <summary>A Kubernetes quantity, written as a string or an integer.</summary>
    public sealed class Quantity(int maxLength) : SchemaNode
    {
        public int MaxLength { get; } = maxLength;
    }

    /// <summary>The value of a Kafka setting: a string, number or boolean.</summary>
    public sealed class Setting : SchemaNode;

    /// <summary>An object with arbitrary fields. Kubernetes validates them in the object that uses them.</summary>
    public sealed class FreeForm : SchemaNode;

    /// <summary>A timestamp in RFC 3339 format.</summary>
    public sealed class Time : SchemaNode;

    /// <summary>Any value. It is validated elsewhere.</summary>
    public sealed class Any : SchemaNode;

    /// <summary>A known field that a manifest must not set, such as <c>status</c>.</summary>
    /// <param name="reason">Why the field is forbidden, and what to do.</param>
    public sealed class Forbidden(string reason) : SchemaNode
    {
        public string Reason { get; } = reason;
    }
}
