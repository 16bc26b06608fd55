using System.Text.RegularExpressions;

namespace GitOpsKafka.Core.Kinds.Schemas.Rules;

/// <summary>
/// A Protobuf schema without its comments and options, and with the same line numbers. protobuf-net rejects valid
/// options such as <c>{tags: ["PII"]}</c>, and it has no limit on nesting, so it parses only this text. Immutable.
/// </summary>
/// <param name="Depth">The deepest nesting of braces and brackets.</param>
/// <param name="Problem">A fault that every parser rejects; null if there is none.</param>
internal sealed partial record ProtobufOutline(string Text, int Depth, string? Problem = null)
{
    [GeneratedRegex(
        """//[^\n]*|/\*[\s\S]*?(\*/|\z)|"(?>\\.|[^"\\])*"?|'(?>\\.|[^'\\])*'?|[<=>]{7}|[\w.]+|\s+|.""",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex Token { get; }

    [GeneratedRegex(@"[^\w./-]|(?<=/)/")]
    private static partial Regex NotInPath { get; }

    public static ProtobufOutline Of(string schema)
    {
        var text = new StringBuilder();
        var open = new Stack<(string Token, int Line)>();
        var (line, depth, previous) = (1, 0, ";");
        (int Depth, string End)? option = null;
        for (var match = Token.Match(schema.TrimStart('\uFEFF')); match.Success; match = match.NextMatch())
        {
            var token = match.Value;
            if (token is "<<<<<<<" or "=======" or ">>>>>>>")
                return Invalid(line, "has a merge conflict marker; resolve the conflict");
            if (token == "[" || (token == "option" && previous is ";" or "{" or "}"))
                option ??= (open.Count, token == "[" ? "]" : ";");
            if (token is "{" or "[")
                open.Push((token, line));
            else if (token is "}" or "]" && (!open.TryPop(out var last) || last.Token + token is not ("{}" or "[]")))
                return Invalid(line, $"has an unexpected {token}");
            if (open.Count < option?.Depth)
                return Invalid(line, "an option must end with a semicolon");
            depth = Math.Max(depth, open.Count);

            var isBlank = token is ['/', '/' or '*', ..] || char.IsWhiteSpace(token[0]);
            var lineBreaks = token.AsSpan().Count('\n');
            text.Append(isBlank || option is not null ? " " : Simplify(token)).Append('\n', lineBreaks);
            line += lineBreaks;
            previous = isBlank ? previous : token;
            if (option == (open.Count, token))
                option = null;
        }

        return open.TryPeek(out var unclosed)
            ? Invalid(unclosed.Line, $"the {unclosed.Token} is not closed")
            : new ProtobufOutline(text.ToString(), depth);
    }

    /// <summary>Outside options, a string is a path or a name. It must not hide a brace from one parser.</summary>
    private static string Simplify(string token) =>
        token[0] is '"' or '\'' ? $"\"{NotInPath.Replace(token.Trim(token[0]), "_")}\"" : token;

    private static ProtobufOutline Invalid(int line, string problem) => new("", 0, $"line {line}: {problem}");
}
