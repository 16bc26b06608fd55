using System.Text.RegularExpressions;
using Google.Protobuf.Reflection;
using ProtoBuf.Reflection;

namespace GitOpsKafka.Core.Kinds.Schemas.Rules;

/// <summary>
/// Validates a Protobuf schema with protobuf-net, which is loaded at the first call. Registries are more lenient than
/// a compiler, so most faults are warnings. Pure; thread-safe.
/// </summary>
internal static partial class ProtobufCheck
{
    /// <summary>The parser is recursive.</summary>
    private const int MaxDepth = 32;

    /// <summary>The parser compares each definition with its siblings, and the webhook must respond in time.</summary>
    private const int MaxDefinitions = 5_000;

    private const int MaxMessageLength = 200;

    // The values of the library's internal enum ErrorCode.
    private const int TypeNotFound = 2;
    private const int ImportNotPermitted = 13;
    private const int UnknownStatement = 40;

    /// <summary>The memory that the parser needs for a dotted name grows with the square of its length.</summary>
    [GeneratedRegex(@"(?<![\w.-])[\w.-]{256}")]
    private static partial Regex LongName { get; }

    /// <param name="hasReferences">Whether other schemas may provide the imports.</param>
    public static IEnumerable<SchemaProblem> FindProblems(string text, bool hasReferences)
    {
        var outline = ProtobufOutline.Of(text);
        if (outline.Problem is { } problem)
            return [new SchemaProblem(problem)];
        if (outline.Depth > MaxDepth || outline.Text.Count(letter => letter is ';' or '{' or ',') > MaxDefinitions)
            return [SchemaProblem.Unchecked($"it has more than {MaxDefinitions} definitions or {MaxDepth} levels")];
        if (LongName.IsMatch(outline.Text))
            return [SchemaProblem.Unchecked("a name has more than 255 characters")];
        try
        {
            return Parse(outline.Text, hasReferences);
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            // The library throws several types for malformed input.
            return [SchemaProblem.Unchecked(Print.Value(failure.Message))];
        }
    }

    private static List<SchemaProblem> Parse(string text, bool hasReferences)
    {
        // No import is opened, so a schema cannot name a file or a URL to read.
        var files = new FileDescriptorSet { ImportValidator = _ => false };
        using var reader = new StringReader(text);
        files.Add("schema.proto", includeInOutput: true, reader);
        // Later errors are usually consequences of the first one.
        if (files.GetErrors().FirstOrDefault(error => error.IsError) is { } first)
            return [Describe(first) with { IsWarning = first.ErrorNumber != UnknownStatement }];

        files.Process();
        var errors = files
            .GetErrors()
            .Where(error => error.IsError)
            .ToLookup(error => error.ErrorNumber == ImportNotPermitted);
        var unknownImports = errors[true].Where(import => !IsBuiltIn(import.Text)).ToList();
        var problems = errors[false].Where(error => !MayBeImported(error)).Select(Describe).ToList();
        foreach (var import in hasReferences ? [] : unknownImports)
        {
            var message = $"line {import.LineNumber}: add the import {Print.Value(import.Text)} to spec.references";
            problems.Add(new SchemaProblem(message, IsWarning: true));
        }

        return problems;

        bool MayBeImported(Error error) =>
            error.ErrorNumber == TypeNotFound
            && (unknownImports.Count > 0 || (errors[true].Any() && IsBuiltIn(error.Message)));
    }

    /// <summary>Registries include the well-known types of Google and Confluent.</summary>
    private static bool IsBuiltIn(string name) =>
        name.Contains("google", StringComparison.Ordinal) || name.Contains("confluent", StringComparison.Ordinal);

    private static SchemaProblem Describe(Error error) =>
        new(
            $"line {error.LineNumber}: {string.Concat(error.Message.EnumerateRunes().Take(MaxMessageLength))}",
            IsWarning: true
        );
}
