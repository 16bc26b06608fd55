using System.Text.RegularExpressions;

namespace GitOpsKafka.Ui.Views;

/// <summary>
/// Shows the characters that change the direction of text as escapes, as the CLI does. In a name, one of them would
/// reverse the rest of the line, and another would end the isolation of a <c>bdi</c> element. Pure.
/// </summary>
internal static partial class DirectionControls
{
    /// <param name="html">A rendered page, in which the renderer has encoded every such character of a value.</param>
    public static string Escape(string html) =>
        Reference().Replace(html, match => $"\\u{match.Groups["code"].Value.ToLowerInvariant()}");

    [GeneratedRegex("&#x(?<code>202[A-E]|206[6-9]);", RegexOptions.ExplicitCapture)]
    private static partial Regex Reference();
}
