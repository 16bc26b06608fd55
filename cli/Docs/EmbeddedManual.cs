namespace GitOpsKafka.Cli.Docs;

/// <summary>Reads the Markdown pages of <c>docs</c> that the CLI embeds. Thread-safe.</summary>
internal static class EmbeddedManual
{
    private const string Folder = "docs/";

    // In a build on Windows, the resource names contain backslashes.
    private static readonly Dictionary<string, string> ResourceByPage = typeof(EmbeddedManual)
        .Assembly.GetManifestResourceNames()
        .Where(name => name.StartsWith(Folder, StringComparison.Ordinal))
        .ToDictionary(name => name[Folder.Length..].Replace('\\', '/'), StringComparer.Ordinal);

    /// <summary>The paths of the pages, relative to <c>docs</c>.</summary>
    public static ImmutableArray<string> Pages { get; } = [.. ResourceByPage.Keys.Order(StringComparer.Ordinal)];

    /// <summary>
    /// Returns the page for a path from a message or from a relative link, or null if there is none. The folders and
    /// the extension are optional.
    /// </summary>
    public static string? Find(string path)
    {
        var suffix = $"/{path.TrimStart('.', '/')}";
        if (!suffix.EndsWith(".md", StringComparison.OrdinalIgnoreCase))
            suffix += ".md";
        return Pages
            .Where(page => $"/{Folder}{page}".EndsWith(suffix, StringComparison.OrdinalIgnoreCase))
            .MinBy(page => page.Length);
    }

    /// <param name="page">One of <see cref="Pages"/>.</param>
    public static string Read(string page)
    {
        using var reader = new StreamReader(
            typeof(EmbeddedManual).Assembly.GetManifestResourceStream(ResourceByPage[page])!
        );
        return reader.ReadToEnd();
    }
}
