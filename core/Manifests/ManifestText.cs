using System.Buffers;
using System.Text.RegularExpressions;
using System.Text.Unicode;

namespace GitOpsKafka.Core.Manifests;

/// <summary>Decodes a file, and finds the errors that are visible without parsing it.</summary>
internal static partial class ManifestText
{
    /// <summary>
    /// The characters that are not printable in YAML, and those (NEL, LS, PS) that some parsers read as a line break
    /// and others as text. A byte order mark inside the text is included because it is an invisible mistake. Source:
    /// https://yaml.org/spec/1.2.2/#51-character-set.
    /// </summary>
    private static readonly SearchValues<char> ForbiddenCharacters = SearchValues.Create([
        .. Enumerable
            .Range(0, 0xA0)
            .Select(code => (char)code)
            .Where(c => char.IsControl(c) && c is not ('\t' or '\n' or '\r')),
        '\u2028',
        '\u2029',
        '\uFEFF',
        '\uFFFE',
        '\uFFFF',
    ]);

    /// <summary>
    /// Decodes UTF-8, or UTF-16 with a byte order mark, which is what PowerShell writes. Invalid bytes are reported and
    /// replaced.
    /// </summary>
    public static string Decode(ReadOnlySpan<byte> content, ManifestErrorList errors)
    {
        if (content is [0xFF, 0xFE, ..] or [0xFE, 0xFF, ..])
            return DecodeUtf16(content[0] == 0xFE ? Encoding.BigEndianUnicode : Encoding.Unicode, content[2..], errors);
        var body = content.StartsWith(Encoding.UTF8.Preamble) ? content[Encoding.UTF8.Preamble.Length..] : content;
        var text = Encoding.UTF8.GetString(body);
        if (!Utf8.IsValid(body))
        {
            Utf8.ToUtf16(body, new char[body.Length], out var read, out var written, replaceInvalidSequences: false);
            var offset = content.Length - body.Length + read;
            var message = $"byte 0x{body[read]:X2} at offset {offset} is not UTF-8; save the file as UTF-8";
            errors.Add(PositionOf(text, written, 1), YamlRules.Encoding, message);
        }

        return text;
    }

    /// <summary>Returns whether the text has control characters, as an encrypted or compressed file does.</summary>
    public static bool IsBinary(string text) => text.AsSpan().ContainsAny(ForbiddenCharacters);

    /// <summary>Reports the first character that YAML does not allow, or else a common cause of invalid YAML.</summary>
    /// <param name="firstLine">The line of the file on which the text begins.</param>
    /// <param name="hasParseErrors">
    /// Whether the YAML parser reported errors. In valid YAML, the patterns of the common causes are ordinary text.
    /// </param>
    public static void Check(string text, int firstLine, bool hasParseErrors, ManifestErrorList errors)
    {
        var index = text.AsSpan().IndexOfAny(ForbiddenCharacters);
        if (index >= 0)
        {
            var message =
                $"the character U+{(int)text[index]:X4} is not allowed in YAML; "
                + "remove it, or write it as an escape in double quotes";
            errors.Add(PositionOf(text, index, firstLine), YamlRules.Character, message);
        }
        else if (LoneCarriageReturn().Match(text) is { Success: true, Index: var lineEnd })
        {
            const string Message =
                "a carriage return (U+000D) ends this line; save the file with LF or CRLF line endings";
            errors.Add(PositionOf(text, lineEnd, firstLine), YamlRules.Character, Message);
        }
        else if (hasParseErrors)
        {
            ReportCause(text, firstLine, errors);
        }
    }

    private static void ReportCause(string text, int firstLine, ManifestErrorList errors)
    {
        (Regex Pattern, string Rule, string Message)[] causes =
        [
            (
                ConflictMarker(),
                YamlRules.ConflictMarker,
                "this line is a Git conflict marker; resolve the merge conflict"
            ),
            (CodeFence(), YamlRules.Syntax, "this line is a Markdown code fence; remove it"),
            (NoBreakSpace(), YamlRules.Character, "this is a no-break space (U+00A0); replace it with a space"),
            (
                Template(),
                YamlRules.Syntax,
                "this is an unrendered template; render it first, or list the file in .sourceignore"
            ),
        ];
        foreach (var (pattern, rule, message) in causes)
        {
            if (pattern.Match(text) is not { Success: true } match)
                continue;
            errors.Add(PositionOf(text, match.Groups["at"].Index, firstLine), rule, message);
            return;
        }
    }

    private static string DecodeUtf16(Encoding encoding, ReadOnlySpan<byte> body, ManifestErrorList errors)
    {
        var text = encoding.GetString(body);
        if (text.Contains('\uFFFD') && !body.SequenceEqual(encoding.GetBytes(text)))
            errors.Add(default, YamlRules.Encoding, "the file is not valid UTF-16; save it as UTF-8");
        return text;
    }

    private static TextPosition PositionOf(string text, int index, int firstLine)
    {
        var before = text.AsSpan(0, index);
        return new TextPosition(before.Count('\n') + firstLine, index - before.LastIndexOf('\n'));
    }

    /// <summary>
    /// Matches a carriage return without a line feed. It ends a line in YAML but not in most editors, so reported line
    /// numbers would be wrong.
    /// </summary>
    [GeneratedRegex(@"\r(?!\n)")]
    private static partial Regex LoneCarriageReturn();

    [GeneratedRegex(@"^(?<at><{7}|>{7}|={7})( |\r?$)", RegexOptions.Multiline | RegexOptions.ExplicitCapture)]
    private static partial Regex ConflictMarker();

    [GeneratedRegex("^(?<at>```)", RegexOptions.Multiline)]
    private static partial Regex CodeFence();

    /// <summary>
    /// Matches a no-break space in the indentation or after a key, as in text that was copied from a web page.
    /// </summary>
    [GeneratedRegex(@"^ *([\w.-]+:)?(?<at>\u00A0)", RegexOptions.Multiline | RegexOptions.ExplicitCapture)]
    private static partial Regex NoBreakSpace();

    /// <summary>Matches a value that starts with two braces, or a template directive at the start of a line.</summary>
    [GeneratedRegex(
        @"^ *((- )?[\w./-]+: (?<at>\{\{)|(?<at>\{\{-|\{%|\{\{ *(if|range|with|define) ))",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture
    )]
    private static partial Regex Template();
}
