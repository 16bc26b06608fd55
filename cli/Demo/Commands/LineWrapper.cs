namespace GitOpsKafka.Cli.Demo.Commands;

/// <summary>Wraps text at spaces. Pure.</summary>
internal static class LineWrapper
{
    /// <summary>
    /// Returns lines of at most <paramref name="width"/> characters. A word that is longer than a line is split.
    /// </summary>
    /// <param name="indent">The number of spaces before each continuation line; less than the width.</param>
    public static IEnumerable<string> Wrap(string text, int width, int indent)
    {
        var rest = text.TrimEnd();
        while (rest.Length > width)
        {
            var space = rest.LastIndexOf(' ', width);
            var end = space > indent ? space : width;
            yield return rest[..end].TrimEnd();
            rest = new string(' ', indent) + rest[end..].TrimStart();
        }

        yield return rest;
    }
}
