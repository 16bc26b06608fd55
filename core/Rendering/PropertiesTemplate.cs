namespace GitOpsKafka.Core.Rendering;

/// <summary>
/// Writes a Java properties file in which a start script replaces placeholders such as <c>@POD@</c>. Text that only
/// looks like a placeholder is written with <c>\u0040</c> for each at sign: the script does not match it, and Java
/// reads the original text. Source: the documentation of <c>java.util.Properties.load</c>.
/// </summary>
internal static class PropertiesTemplate
{
    public const string Header = "# Written by gitopskafka; changes here are undone.\n";

    /// <param name="placeholders">The placeholders that the start script replaces in this file.</param>
    /// <param name="templates">The keys whose values may contain real placeholders.</param>
    public static string Render(
        IEnumerable<KeyValuePair<string, string>> settings,
        string[] placeholders,
        params string[] templates
    )
    {
        var text = new StringBuilder(Header);
        foreach (var (key, value) in settings.OrderBy(pair => pair.Key, StringComparer.Ordinal))
        {
            var name = Literal(EscapeKey(key), placeholders);
            var content = Escape(value);
            if (!templates.Contains(key, StringComparer.Ordinal))
                content = Literal(content, placeholders);
            // Without a backslash, Java would read the line as a comment or drop the leading whitespace.
            if (name is ['#' or '!', ..])
                name = $"\\{name}";
            if (content is [' ' or '\t' or '\f', ..])
                content = $"\\{content}";
            text.Append(name).Append('=').Append(content).Append('\n');
        }

        return text.ToString();
    }

    /// <summary>
    /// Escapes a key. Java ends a key at the first space, colon or equals sign, so a manifest could otherwise set a
    /// forbidden property with a key such as <c>"log.dirs "</c>.
    /// </summary>
    public static string EscapeKey(string key) =>
        Escape(key)
            .Replace(" ", "\\ ")
            .Replace("\t", "\\t")
            .Replace("\f", "\\f")
            .Replace(":", "\\:")
            .Replace("=", "\\=");

    /// <summary>Escapes text for a properties file, which Java reads as ISO 8859-1.</summary>
    public static string Escape(string value)
    {
        var text = value.Replace("\\", "\\\\").Replace("\n", "\\n").Replace("\r", "\\r");
        return text.All(char.IsAscii)
            ? text
            : string.Concat(text.Select(c => char.IsAscii(c) ? c.ToString() : $"\\u{(int)c:x4}"));
    }

    private static string Literal(string text, string[] placeholders) =>
        Array.Exists(placeholders, placeholder => text.Contains(placeholder, StringComparison.Ordinal))
            ? text.Replace("@", "\\u0040", StringComparison.Ordinal)
            : text;
}
