using System.Text.RegularExpressions;
using GitOpsKafka.TestCluster;
using static GitOpsKafka.Tests.Unit.Docs.MarkdownPage;

namespace GitOpsKafka.Tests.Unit.Docs;

/// <summary>Generates <c>docs/reference/chart-values.md</c> from the comments in the chart's values file.</summary>
internal static partial class ChartValuesPage
{
    private static readonly string Folder = Path.Combine(Checkout.Root, "manifests", "chart");

    public static string Generate()
    {
        var page = new MarkdownPage("Helm chart values", nameof(ChartValuesPage));
        page.Add("This page lists the values of the chart. To use them, see [Install](../install.md).");
        var sections = ReadValues().GroupBy(value => value.Key.Split('.') is [var first, _, ..] ? first : "General");
        foreach (var section in sections.OrderBy(section => section.Key != "General"))
        {
            page.Add($"## {section.Key}");
            page.AddTable(
                ["Value", "Default", "Description"],
                section.Select(value => new[] { Code(value.Key), Code(value.Default), value.Description })
            );
        }

        return page.ToString();
    }

    /// <summary>Returns each key that has a default on its line, with the comment above it.</summary>
    public static List<(string Key, string Default, string Description)> ReadValues()
    {
        var values = new List<(string, string, string)>();
        var path = new List<string>();
        var comment = new List<string>();
        foreach (var line in File.ReadLines(Path.Combine(Folder, "values.yaml")))
        {
            if (line.TrimStart().StartsWith("# ", StringComparison.Ordinal))
            {
                comment.Add(line.TrimStart()[2..]);
                continue;
            }

            if (line.Length > 0)
            {
                var entry = Entry().Match(line);
                Assert.True(entry.Success, $"Put each default in values.yaml on the line of its key: {line}");
                path = [.. path.Take(entry.Groups["indent"].Length / 2), entry.Groups["key"].Value];
                if (entry.Groups["default"].Success)
                    values.Add((string.Join('.', path), entry.Groups["default"].Value, string.Join(' ', comment)));
            }

            comment.Clear();
        }

        return values;
    }

    /// <summary>Returns the keys that the values schema accepts, down to the keys that have a default.</summary>
    public static List<string> ReadSchemaKeys()
    {
        var root = JsonNode.Parse(File.ReadAllText(Path.Combine(Folder, "values.schema.json")))!;
        var documented = ReadValues().Select(value => value.Key).ToHashSet(StringComparer.Ordinal);
        var keys = new List<string>();
        AddKeys(root, "");
        // Helm adds this key to the values of a dependency.
        keys.Remove("global");
        return keys;

        void AddKeys(JsonNode schema, string key)
        {
            if (schema["$ref"] is { } reference)
                schema = root["definitions"]![reference.ToString().Split('/')[^1]]!;
            if (documented.Contains(key) || schema["properties"] is not JsonObject properties)
            {
                keys.Add(key);
                return;
            }

            Assert.True(schema["additionalProperties"]?.ToString() == "false", $"{key} accepts unknown keys");
            foreach (var (name, property) in properties)
                AddKeys(property!, key.Length == 0 ? name : $"{key}.{name}");
        }
    }

    [GeneratedRegex(@"^(?<indent> *)(?<key>\w+):( (?<default>.+))?$", RegexOptions.ExplicitCapture)]
    private static partial Regex Entry();
}
