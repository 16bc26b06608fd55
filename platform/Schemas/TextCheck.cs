using System.Buffers;
using System.Collections.Immutable;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Unicode;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Schemas;

/// <summary>
/// Checks one string for <see cref="ScalarCheck"/>. Objects have hundreds of strings, so a short, valid string is
/// checked without allocating.
/// </summary>
internal static class TextCheck
{
    private const int MaxStackLength = 64;

    /// <summary>Returns the first violation, or null if the string is valid.</summary>
    public static Violation? Check(SchemaNode.Text schema, JsonElement json)
    {
        var text = Read(json, stackalloc char[MaxStackLength]);
        return text switch
        {
            _ when !schema.Allowed.IsEmpty && !Contains(schema.Allowed, text) => NotAllowed(schema, text.ToString()),
            _ when CountCodePoints(text) > schema.Length.Max => ScalarCheck.CreateViolation(
                SchemaRules.Length,
                SchemaMessages.Quote(text.ToString()),
                $"must have at most {schema.Length.Max} characters",
                FieldErrorType.TooLong
            ),
            _ when CountCodePoints(text) < schema.Length.Min => ScalarCheck.CreateViolation(
                SchemaRules.Length,
                SchemaMessages.Quote(text.ToString()),
                schema.Length.Min == 1 ? "must not be empty" : $"must have at least {schema.Length.Min} characters"
            ),
            _ when schema.Pattern is { } pattern && !pattern.IsMatch(text) => ScalarCheck.CreateViolation(
                SchemaRules.Pattern,
                SchemaMessages.Quote(text.ToString()),
                pattern.Hint
            ),
            _ => null,
        };
    }

    /// <param name="buffer">
    /// The buffer for a short string without escapes. Other strings are allocated, which throws an exception for
    /// invalid Unicode.
    /// </param>
    private static ReadOnlySpan<char> Read(JsonElement json, Span<char> buffer)
    {
        var utf8 = JsonMarshal.GetRawUtf8Value(json)[1..^1];
        if (
            !utf8.Contains((byte)'\\')
            && Utf8.ToUtf16(utf8, buffer, out _, out var length, replaceInvalidSequences: false) == OperationStatus.Done
        )
            return buffer[..length];
        return json.GetString();
    }

    private static bool Contains(ImmutableArray<string> allowed, ReadOnlySpan<char> text)
    {
        foreach (var value in allowed)
        {
            if (text.SequenceEqual(value))
                return true;
        }

        return false;
    }

    private static Violation NotAllowed(SchemaNode.Text schema, string text)
    {
        var suggestion =
            schema.Allowed.Length > 1 && WordSuggestion.FindClosest(text, schema.Allowed) is { } nearest
                ? $"; did you mean \"{nearest}\"?"
                : "";
        return ScalarCheck.CreateViolation(
            SchemaRules.NotAllowed,
            SchemaMessages.Quote(text),
            $"must be {SchemaMessages.OneOf(schema.Allowed)}{suggestion}",
            FieldErrorType.NotSupported
        );
    }

    /// <summary>Returns the length in code points, which is how the API server counts.</summary>
    private static int CountCodePoints(ReadOnlySpan<char> text)
    {
        // Avoid LINQ, because every string of every object is counted, and some objects have megabytes of text.
        var length = text.Length;
        foreach (var character in text)
        {
            if (char.IsLowSurrogate(character))
                length--;
        }

        return length;
    }
}
