namespace GitOpsKafka.Clients.Hosting;

/// <summary>Lays out the help of the CLI and of the processes. No line has trailing spaces. Pure.</summary>
public static class HelpText
{
    public const int MaxWidth = 120;

    /// <summary>The width of the longest term that has its description on the same line.</summary>
    private const int MaxTermWidth = 34;

    /// <summary>Breaks text into lines at spaces. A word that is longer than the width gets its own line.</summary>
    public static IEnumerable<string> Wrap(string text, int width = MaxWidth)
    {
        var line = "";
        foreach (var word in text.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            if (line.Length > 0 && line.Length + 1 + word.Length > width)
            {
                yield return line;
                line = "";
            }

            line = line.Length == 0 ? word : $"{line} {word}";
        }

        if (line.Length > 0)
            yield return line;
    }

    /// <summary>Formats an indented list with the terms on the left and their descriptions on the right.</summary>
    public static IEnumerable<string> Table(
        IReadOnlyCollection<(string Term, string Description)> rows,
        int width = MaxWidth
    )
    {
        var termWidth = rows.Select(row => row.Term.Length)
            .Where(length => length <= MaxTermWidth)
            .DefaultIfEmpty()
            .Max();
        var column = termWidth + 4;
        foreach (var (term, description) in rows)
        {
            var lines = Wrap(description, width - column).ToList();
            var start = $"  {term}";
            if (term.Length > termWidth || lines.Count == 0)
            {
                yield return start;
                start = "";
            }

            foreach (var line in lines)
            {
                yield return start.PadRight(column) + line;
                start = "";
            }
        }
    }
}
