namespace GitOpsKafka.Core.Manifests.Yaml;

/// <summary>
/// Splits a file at its <c>---</c> lines, so that an error in one document leaves the others readable. This is safe
/// because YAML does not allow <c>---</c> at the start of a line inside a document, not even in a quoted or block
/// scalar.
/// </summary>
internal static class YamlDocuments
{
    /// <summary>
    /// Returns at least one document, each with its first line number. A <c>---</c> line belongs to the document that
    /// follows it.
    /// </summary>
    public static IEnumerable<(string Text, int Line)> Split(string text)
    {
        var (start, startLine, line) = (0, 1, 1);
        for (var lineEnd = text.IndexOf('\n'); lineEnd >= 0; lineEnd = text.IndexOf('\n', lineEnd + 1))
        {
            line++;
            if (!IsMarker(text.AsSpan(lineEnd + 1)))
                continue;
            yield return (WithoutByteOrderMark(text[start..(lineEnd + 1)]), startLine);
            (start, startLine) = (lineEnd + 1, line);
        }

        yield return (WithoutByteOrderMark(text[start..]), startLine);
    }

    /// <summary>Returns the 1-based line of a directive that precedes all content, or null if there is none.</summary>
    public static int? FindDirectiveLine(string document)
    {
        var lineNumber = 0;
        foreach (var line in document.AsSpan().EnumerateLines())
        {
            lineNumber++;
            if (line.StartsWith('%'))
                return lineNumber;
            if (line.TrimStart() is { IsEmpty: false } content && content[0] != '#')
                return null;
        }

        return null;
    }

    /// <summary>
    /// Removes the byte order mark after a <c>---</c> line. Files that were concatenated each keep their own.
    /// </summary>
    private static string WithoutByteOrderMark(string document)
    {
        var secondLine = document.IndexOf('\n') + 1;
        var hasByteOrderMark = IsMarker(document) && document.AsSpan(secondLine).StartsWith('\uFEFF');
        return hasByteOrderMark ? document.Remove(secondLine, 1) : document;
    }

    private static bool IsMarker(ReadOnlySpan<char> rest) =>
        rest.StartsWith("---") && (rest.Length == 3 || rest[3] is ' ' or '\t' or '\r' or '\n');
}
