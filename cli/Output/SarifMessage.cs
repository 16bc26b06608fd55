namespace GitOpsKafka.Cli.Output;

/// <summary>
/// Escapes a SARIF message, so that text from a manifest cannot become a placeholder or a link. Pure.
/// Source: https://docs.oasis-open.org/sarif/sarif/v2.1.0/sarif-v2.1.0.html, sections 3.11.5 and 3.11.6.
/// </summary>
internal static class SarifMessage
{
    public static string Escape(string text)
    {
        var escaped = text.Replace("{", "{{", StringComparison.Ordinal).Replace("}", "}}", StringComparison.Ordinal);

        // Most field paths have brackets, and some viewers show the backslashes, so only a possible link is escaped.
        if (!text.Contains("](", StringComparison.Ordinal))
            return escaped;
        return escaped
            .Replace(@"\", @"\\", StringComparison.Ordinal)
            .Replace("[", @"\[", StringComparison.Ordinal)
            .Replace("]", @"\]", StringComparison.Ordinal);
    }
}
