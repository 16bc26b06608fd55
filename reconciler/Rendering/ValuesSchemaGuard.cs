using System.Formats.Tar;
using System.IO.Compression;
using System.Text.RegularExpressions;

namespace GitOpsKafka.Reconciler.Rendering;

/// <summary>
/// Rejects a <c>values.schema.json</c> that refers to another document, also inside a vendored archive. Helm would load
/// such a reference from the network or from any local file. Not thread-safe.
/// </summary>
/// <param name="maxBytes">The limit on the unpacked size of all archives.</param>
internal sealed partial class ValuesSchemaGuard(long maxBytes)
{
    private const string SchemaName = "values.schema.json";
    private const int MaxNesting = 8;

    private long _unpackedBytes;

    /// <summary>The metaschemas that are built into Helm's validator.</summary>
    [GeneratedRegex(
        @"\Ahttps?://json-schema\.org/(draft-0[467]/|draft/(2019-09|2020-12)/)?schema#?\z",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex BuiltInMetaschema { get; }

    /// <summary>Returns what is wrong with a file of a chart, or null.</summary>
    public string? Check(string path, byte[] content) => Check(path, content, 0);

    private string? Check(string path, byte[] content, int depth)
    {
        // Helm removes a byte order mark from every file, including archives.
        if (content.AsSpan().StartsWith(Encoding.UTF8.Preamble))
            content = content[Encoding.UTF8.Preamble.Length..];

        // Helm normalizes the names in an archive, so the match there is deliberately wide.
        var name = depth == 0 ? Path.GetFileName(path) : path;
        if (depth == 0 ? name == SchemaName : name.Contains(SchemaName, StringComparison.Ordinal))
        {
            if (CheckSchema(content) is { } problem)
                return $"{path}: {problem}";
        }

        var isArchive =
            path.Contains("charts", StringComparison.Ordinal) && name.Contains(".tgz", StringComparison.Ordinal);
        if (!isArchive || content is not [0x1F, 0x8B, ..])
            return null;
        return CheckArchive(content, depth) is { } inner ? $"{path}: {inner}" : null;
    }

    private string? CheckArchive(byte[] content, int depth)
    {
        if (depth >= MaxNesting)
            return $"archives are nested deeper than {MaxNesting}: unpack the chart";
        try
        {
            using var unpacked = Unpack(content);
            if (unpacked is null)
                return $"the unpacked charts exceed {maxBytes} bytes: remove files, or raise MaxTotalBytes";
            using var archive = new TarReader(unpacked);
            while (archive.GetNextEntry() is { } entry)
            {
                if (entry is PaxTarEntry pax && pax.ExtendedAttributes.ContainsKey("GNU.sparse.name"))
                    return "sparse files are not supported: create the archive again with helm dependency build";
                using var file = new MemoryStream();
                entry.DataStream?.CopyTo(file);
                if (Check(entry.Name, file.ToArray(), depth + 1) is { } problem)
                    return problem;
            }

            return null;
        }
        catch (Exception failure)
            when (failure
                    is IOException
                        or InvalidDataException
                        or FormatException
                        or NotSupportedException
                        or InvalidOperationException
                        or OverflowException
                        or ArgumentException
            )
        {
            return $"the archive cannot be read ({failure.Message}): create it again with helm dependency build";
        }
    }

    /// <returns>Null if the limit is exceeded.</returns>
    private MemoryStream? Unpack(byte[] content)
    {
        using var gzip = new GZipStream(new MemoryStream(content), CompressionMode.Decompress);
        var unpacked = new MemoryStream();
        var buffer = new byte[64 << 10];
        for (var read = gzip.Read(buffer); read > 0; read = gzip.Read(buffer))
        {
            _unpackedBytes += read;
            if (_unpackedBytes > maxBytes)
                return null;
            unpacked.Write(buffer, 0, read);
        }

        unpacked.Position = 0;
        return unpacked;
    }

    private static string? CheckSchema(ReadOnlySpan<byte> json)
    {
        if (json.IsEmpty)
            return null;
        var reader = new Utf8JsonReader(json, new JsonReaderOptions { MaxDepth = 256 });
        try
        {
            string? keyword = null;
            while (reader.Read())
            {
                if (reader.TokenType == JsonTokenType.String && IsExternal(keyword, reader.GetString()!))
                {
                    return $"{keyword} in line {json[..(int)reader.TokenStartIndex].Count((byte)'\n') + 1} refers to "
                        + "another document, which rendering cannot load: copy the definition into this file";
                }

                keyword = reader.TokenType == JsonTokenType.PropertyName ? reader.GetString() : null;
            }

            return null;
        }
        catch (Exception failure) when (failure is JsonException or InvalidOperationException)
        {
            return $"is not valid JSON: {failure.Message}";
        }
    }

    private static bool IsExternal(string? keyword, string value) =>
        keyword switch
        {
            "$ref" or "$dynamicRef" or "$recursiveRef" => !value.StartsWith('#'),
            "$schema" => !BuiltInMetaschema.IsMatch(value),
            _ => false,
        };
}
