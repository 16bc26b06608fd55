namespace GitOpsKafka.Core.Manifests.Yaml;

/// <summary>
/// Finds tabs that are used for indentation. YAML forbids them in block style. Our parser accepts some of them, but
/// other parsers do not. Source: https://yaml.org/spec/1.2.2/#61-indentation-spaces. Not thread-safe.
/// </summary>
internal sealed class YamlTabs
{
    /// <summary>
    /// Maps a line number to the columns of the first tab in its indentation and of the indented content.
    /// </summary>
    private readonly Dictionary<int, (int Tab, int Content)> _lines = [];

    public YamlTabs(string text)
    {
        if (!text.Contains('\t'))
            return;
        var lineNumber = 0;
        foreach (var line in text.AsSpan().EnumerateLines())
        {
            lineNumber++;
            var indent = line.Length - line.TrimStart(" \t").Length;
            if (indent < line.Length && line[..indent].IndexOf('\t') is >= 0 and var tab)
                _lines.Add(lineNumber, (tab + 1, indent + 1));
        }
    }

    /// <summary>
    /// Returns the tab that indents the content at this position, or null if there is none. Each tab is returned only
    /// once.
    /// </summary>
    public TextPosition? TakeTabBefore(int line, int column) =>
        _lines.TryGetValue(line, out var found) && found.Content == column && _lines.Remove(line)
            ? new TextPosition(line, found.Tab)
            : null;

    /// <summary>Returns the first indenting tab on this line or, if requested, on a later line.</summary>
    public TextPosition? FindFirstTab(int line, bool includeLaterLines)
    {
        var first = _lines
            .Keys.Where(lineNumber => lineNumber == line || (includeLaterLines && lineNumber > line))
            .DefaultIfEmpty()
            .Min();
        return first == 0 ? null : new TextPosition(first, _lines[first].Tab);
    }
}
