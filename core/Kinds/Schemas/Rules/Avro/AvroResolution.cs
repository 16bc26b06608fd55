namespace GitOpsKafka.Core.Kinds.Schemas.Rules.Avro;

/// <summary>
/// Determines whether a reader schema can read records that were written with a writer schema. Types that are defined
/// in other schemas are assumed to be compatible. Source:
/// https://avro.apache.org/docs/1.12.0/specification/#schema-resolution.
/// </summary>
/// <remarks>The check of Apache.Avro accepts breaking changes and rejects safe ones (decision 0037).</remarks>
internal sealed class AvroResolution
{
    // Schemas are untrusted input, so these limits bound the stack depth and the run time. Anything beyond the limits
    // is assumed to be compatible.
    private const int MaxDepth = 200;
    private const int MaxComparisons = 100_000;

    private static readonly HashSet<(string Written, string Read)> Promotions =
    [
        ("int", "long"),
        ("int", "float"),
        ("int", "double"),
        ("long", "float"),
        ("long", "double"),
        ("float", "double"),
        ("string", "bytes"),
        ("bytes", "string"),
    ];

    private readonly AvroSchema _reader;
    private readonly AvroSchema _writer;
    private readonly Dictionary<(AvroType Reader, AvroType Writer), string?> _results = [];
    private int _depth;
    private int _comparisons;

    private AvroResolution(AvroSchema reader, AvroSchema writer) => (_reader, _writer) = (reader, writer);

    /// <summary>
    /// Returns the first incompatibility, such as <c>"Order.id" is missing from the records and has no default</c>, or
    /// null if the reader can read all records.
    /// </summary>
    public static string? FindIncompatibility(AvroSchema reader, AvroSchema writer) =>
        new AvroResolution(reader, writer).FindIncompatibility(reader.Root, writer.Root, "");

    private string? FindIncompatibility(AvroType reader, AvroType writer, string location)
    {
        // Cached comparisons also count, because two unions with thousands of branches have millions of pairs.
        if (++_comparisons > MaxComparisons)
            return null;
        var pair = (_reader.Resolve(reader), _writer.Resolve(writer));
        if (_results.TryGetValue(pair, out var cached))
            return cached;
        if (_depth == MaxDepth)
            return null;
        // A recursive reference to this pair is assumed to be compatible, so the rest of the type decides the result.
        _results[pair] = null;
        _depth++;
        var incompatibility = Compare(pair.Item1, pair.Item2, location);
        _depth--;
        return _results[pair] = incompatibility;
    }

    private string? Compare(AvroType reader, AvroType writer, string location) =>
        (reader, writer) switch
        {
            (AvroType.Reference, _) or (_, AvroType.Reference) => null,
            (_, AvroType.Union written) => First(
                written.Branches.Select(branch => FindIncompatibility(reader, branch, location))
            ),
            (AvroType.Union read, _) => read.Branches.Any(branch =>
                FindIncompatibility(branch, writer, location) is null
            )
                ? null
                : WithLocation(
                    location,
                    $"is written as {Print.Value(writer.Name)}, which is not in the reader's union"
                ),
            (AvroType.Named read, AvroType.Named written) when !read.MatchesName(written) => TypeMismatch(
                reader,
                writer,
                location
            ),
            (AvroType.Record read, AvroType.Record written) => First(
                read.Fields.Select(field => CompareField(read, field, written))
            ),
            (AvroType.Enumeration read, AvroType.Enumeration written) => CompareSymbols(read, written, location),
            (AvroType.Fixed read, AvroType.Fixed written) => read.Size == written.Size
                ? null
                : WithLocation(location, $"is written with {written.Size} bytes but read with {read.Size}"),
            (AvroType.Collection read, AvroType.Collection written) when read.Name == written.Name =>
                FindIncompatibility(read.Items, written.Items, location),
            (AvroType.Primitive, AvroType.Primitive)
                when reader.Name == writer.Name || Promotions.Contains((writer.Name, reader.Name)) => null,
            _ => TypeMismatch(reader, writer, location),
        };

    private string? CompareField(AvroType.Record record, AvroField field, AvroType.Record writer)
    {
        var location = $"{record.ShortName}.{field.Name}";
        if (
            (writer.Find(field.Name) ?? field.Aliases.Select(writer.Find).FirstOrDefault(found => found is not null)) is
            { } written
        )
            return FindIncompatibility(field.Type, written.Type, location);
        return field.HasDefault ? null : WithLocation(location, "is missing from the records and has no default");
    }

    private static string? CompareSymbols(AvroType.Enumeration reader, AvroType.Enumeration writer, string location) =>
        !reader.HasDefault
        && writer.Symbols.Except(reader.Symbols, StringComparer.Ordinal).FirstOrDefault() is { } unknown
            ? WithLocation(location, $"can be {Print.Value(unknown)}, which is not in the reader's enum")
            : null;

    private static string TypeMismatch(AvroType reader, AvroType writer, string location) =>
        WithLocation(location, $"is written as {Print.Value(writer.Name)} but read as {Print.Value(reader.Name)}");

    private static string? First(IEnumerable<string?> incompatibilities) =>
        incompatibilities.FirstOrDefault(incompatibility => incompatibility is not null);

    private static string WithLocation(string location, string problem) =>
        $"{(location.Length == 0 ? "the schema" : Print.Value(location))} {problem}";
}
