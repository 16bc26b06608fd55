namespace GitOpsKafka.Core.CrdSchemas;

/// <summary>
/// The schema of one value in a resource. A closed hierarchy that <see cref="SchemaReflection"/> builds from the C#
/// types. Immutable.
/// </summary>
public closed record SchemaNode
{
    /// <summary>An object with named fields. Other fields are not allowed.</summary>
    /// <param name="Properties">The fields in declaration order.</param>
    public sealed record Object(ImmutableArray<SchemaProperty> Properties) : SchemaNode
    {
        private readonly Dictionary<string, SchemaProperty> _byName = Properties.ToDictionary(
            property => property.Name,
            StringComparer.Ordinal
        );

        public SchemaProperty? Find(string name) => _byName.GetValueOrDefault(name);
    }

    /// <summary>A map with arbitrary keys, whose values share one schema.</summary>
    /// <param name="Keys">
    /// The pattern that every key must match, or null for any key. A CRD schema cannot express this.
    /// </param>
    public sealed record Map(SchemaNode Values, Bounds Count, TextPattern? Keys = null) : SchemaNode;

    /// <summary>A list whose items share one schema.</summary>
    /// <param name="Key">
    /// The field that uniquely identifies an item, or null if items are identified only by their position.
    /// </param>
    public sealed record List(SchemaNode Items, string? Key, Bounds Count) : SchemaNode;

    /// <summary>A string.</summary>
    /// <param name="Allowed">The allowed values. Empty if any value is allowed.</param>
    /// <param name="Length">The length limits in Unicode code points, which is how the API server counts.</param>
    public sealed record Text(ImmutableArray<string> Allowed, TextPattern? Pattern, Bounds Length) : SchemaNode;

    /// <summary>An integer.</summary>
    /// <param name="Bits">The size of the type: 32 or 64.</param>
    public sealed record Integer(int Bits, Bounds Range) : SchemaNode;

    /// <summary>A number that may have a fraction.</summary>
    public sealed record Number(Bounds Range) : SchemaNode;

    /// <summary>A boolean.</summary>
    public sealed record Boolean : SchemaNode;

    /// <summary>A Kubernetes quantity, written as a string or an integer.</summary>
    public sealed record Quantity(int MaxLength) : SchemaNode;

    /// <summary>The value of a Kafka setting: a string, number or boolean.</summary>
    public sealed record Setting : SchemaNode;

    /// <summary>An object with arbitrary fields. Kubernetes validates them in the object that uses them.</summary>
    public sealed record FreeForm : SchemaNode;

    /// <summary>A timestamp in RFC 3339 format.</summary>
    public sealed record Time : SchemaNode;

    /// <summary>Any value. It is validated elsewhere.</summary>
    public sealed record Any : SchemaNode;

    /// <summary>A known field that a manifest must not set, such as <c>status</c>.</summary>
    /// <param name="Reason">Why the field is forbidden, and what to do.</param>
    public sealed record Forbidden(string Reason) : SchemaNode;
}
