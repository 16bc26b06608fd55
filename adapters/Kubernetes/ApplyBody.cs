using System.Text;
using System.Text.RegularExpressions;

namespace GitOpsKafka.Adapters.Kubernetes;

/// <summary>
/// Prepares JSON for a server-side apply, which the API server parses as YAML. Its parser rejects the surrogate pairs
/// with which JSON escapes characters such as emoji. Pure.
/// </summary>
internal static partial class ApplyBody
{
    /// <summary>Returns the same JSON with UTF-8 in place of escaped surrogate pairs.</summary>
    public static byte[] Of(byte[] json)
    {
        if (json.AsSpan().IndexOf(@"\uD"u8) < 0 && json.AsSpan().IndexOf(@"\ud"u8) < 0)
            return json;
        var text = Escape()
            .Replace(Encoding.UTF8.GetString(json), match =>
                match.Value == @"\\" ? match.Value : Regex.Unescape(match.Value)
            );
        return Encoding.UTF8.GetBytes(text);
    }

    /// <summary>Also matches an escaped backslash, so that the text after it is not read as an escape.</summary>
    [GeneratedRegex(@"\\\\|\\u[Dd][89ABab][0-9A-Fa-f]{2}\\u[Dd][C-Fc-f][0-9A-Fa-f]{2}")]
    private static partial Regex Escape();
}
