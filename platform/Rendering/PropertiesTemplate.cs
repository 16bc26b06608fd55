using System.Text;
using GitOpsKafka.Platform.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Platform.Rendering;

/// <summary>
/// Writes a Java properties file in which a start script replaces placeholders such as <c>@POD@</c>. Text that only
/// looks like a placeholder is written with <c>\u0040</c> for each at sign: the script does not match it, and Java
/// reads the original text. Source: the documentation of <c>java.util.Properties.load</c>.
/// </summary>
internal static class PropertiesTemplate
{
    /// <param name="placeholders">The placeholders that the start script replaces in this file.</param>
    /// <param name="templates">The keys whose values may contain real placeholders.</param>
    public static string Render(
        IEnumerable<KeyValuePair<string, string>> settings,
        string[] placeholders,
        params string[] templates
    )
    {
        var text = new StringBuilder(ServerProperties.Header);
        foreach (var (key, value) in settings.OrderBy(pair => pair.Key, StringComparer.Ordinal))
        {
            var name = Literal(ServerProperties.EscapeKey(key), placeholders);
            var content = ServerProperties.Escape(value);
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

    private static string Literal(string text, string[] placeholders) =>
        Array.Exists(placeholders, placeholder => text.Contains(placeholder, StringComparison.Ordinal))
            ? text.Replace("@", "\\u0040", StringComparison.Ordinal)
            : text;
}
