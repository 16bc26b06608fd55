namespace GitOpsKafka.Cli.Docs;

/// <summary>A section of a Markdown page. Immutable.</summary>
/// <param name="Anchor">The name of the section in a link.</param>
/// <param name="Text">The Markdown of the section, including its heading and its subsections.</param>
internal sealed record PageSection(string Anchor, string Text)
{
    public static IEnumerable<PageSection> AllOf(string markdown)
    {
        var lines = markdown.ReplaceLineEndings("\n").Split('\n');
        var headings = FindHeadings(lines).ToList();
        foreach (var (start, level) in headings)
        {
            var next = headings.FindIndex(heading => heading.Line > start && heading.Level <= level);
            var end = next < 0 ? lines.Length : headings[next].Line;
            var text = string.Join('\n', lines, start, end - start).TrimEnd();
            yield return new PageSection(AnchorOf(lines[start][level..]), text);
        }
    }

    private static IEnumerable<(int Line, int Level)> FindHeadings(string[] lines)
    {
        // A comment in a shell or YAML block has the same form as a heading.
        var isInCode = false;
        foreach (var (index, line) in lines.Index())
        {
            var title = line.TrimStart('#');
            if (line.TrimStart().StartsWith("```", StringComparison.Ordinal))
                isInCode = !isInCode;
            else if (!isInCode && line.StartsWith('#') && title.StartsWith(' '))
                yield return (index, line.Length - title.Length);
        }
    }

    private static string AnchorOf(string title) =>
        string.Concat(
                title.Trim().Where(character => char.IsLetterOrDigit(character) || character is ' ' or '-' or '_')
            )
            .Replace(' ', '-')
            .ToLowerInvariant();
}
