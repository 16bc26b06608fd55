using CsCheck;

namespace GitOpsKafka.Tests.Unit.Core.Manifests;

public sealed class YamlTextTests
{
    private static readonly Gen<string> Strings = Gen.OneOf(
        OneOf(
            "",
            "yes",
            "No",
            "null",
            "~",
            "true",
            "on",
            "0777",
            "1_000",
            "1e3",
            ".5",
            "-",
            "--- a",
            "a: b",
            "a #b",
            "#",
            "a:",
            " a",
            "a ",
            "a\n",
            "a\nb",
            "a\nb\n",
            "a\n\n",
            "\na",
            "a\n  b",
            "a \nb",
            "a\t",
            "\t",
            "[a]",
            "{}",
            "*a",
            "&a",
            "!a",
            "%a",
            "@a",
            "`a",
            "|",
            ">",
            "'a'",
            "\"a\"",
            "a\\b",
            "é",
            "日本",
            "😀",
            "\u0085",
            "\u2028",
            "\u0001",
            "\u007f",
            "\ufeff",
            "\r\n",
            "<<",
            "=",
            "?",
            "? a",
            "2026-01-31",
            "4.2.1",
            ".spec.version",
            ".inf",
            ".NaN",
            "..",
            "."
        ),
        Gen.String[Gen.Char.AlphaNumeric, 0, 12],
        Gen.String[
            Gen.OneOf(Gen.Char[' ', '~'], OneOf('\n', '\t', ':', '#', '-', '"', '\'', 'é', '\u00a0', '\r')),
            0,
            30
        ]
    );

    private static readonly Gen<JsonNode?> Scalars = Gen.OneOf(
        Strings.Select(text => (JsonNode?)text),
        Gen.Long.Select(number => (JsonNode?)number),
        Gen.Double.Where(double.IsFinite).Select(number => (JsonNode?)number),
        Gen.Bool.Select(flag => (JsonNode?)flag),
        Gen.Const((JsonNode?)null)
    );

    private static readonly Gen<JsonNode?> Trees = Gen.Recursive<JsonNode?>(
        (depth, inner) =>
            depth >= 5
                ? Scalars
                : Gen.OneOf(
                    Scalars,
                    inner.Array[0, 4].Select(items => (JsonNode?)new JsonArray([.. items.Select(Copy)])),
                    Gen.Select(Strings, inner)
                        .Array[0, 4]
                        .Select(entries =>
                            (JsonNode?)
                                new JsonObject(
                                    entries
                                        .DistinctBy(entry => entry.Item1)
                                        .Select(entry => KeyValuePair.Create(entry.Item1, Copy(entry.Item2)))
                                )
                        )
                )
    );

    [Fact]
    public void Round_trip_preserves_the_tree_and_the_key_order() =>
        Trees.Sample(
            tree =>
            {
                var json = JsonSerializer.SerializeToElement(tree);
                var yaml = YamlText.Write(json);
                var parsed = Read(yaml);
                Assert.True(JsonElement.DeepEquals(json, parsed), yaml);
                Assert.Equal(KeyOrder(json), KeyOrder(parsed));
            },
            iter: 1_000
        );

    /// <summary>The round-trip property test found this case.</summary>
    [Fact]
    public void Asterisk_after_a_space_is_quoted() =>
        Assert.Equal(
            """
            "p *s":
            - null
            b: 1

            """,
            YamlText.Write(JsonElement.Parse("""{"p *s":[null],"b":1}"""))
        );

    [Fact]
    public void Output_uses_the_block_style_of_kubectl() =>
        Assert.Equal(
            """
            name: orders
            empty: {}
            none: []
            list:
            - id: 0
              tags:
              - a
              - "yes"
            - - 1
              - null
            text: |
              first
                second
            version: "4.2"

            """,
            YamlText.Write(
                JsonElement.Parse(
                    """{"name":"orders","empty":{},"none":[],"list":[{"id":0,"tags":["a","yes"]},[1,null]],"text":"first\n  second\n","version":"4.2"}"""
                )
            )
        );

    private static Gen<T> OneOf<T>(params T[] values) => Gen.Int[0, values.Length - 1].Select(index => values[index]);

    private static JsonNode? Copy(JsonNode? node) => node?.DeepClone();

    internal static JsonElement Read(string yaml)
    {
        var (roots, errors, _) = ComposedYaml.Parse(yaml, 1, ManifestLimits.Default, new AliasBudget(1_000));
        ManifestText.Check(yaml, 1, hasParseErrors: false, errors);
        Assert.True(roots.Length == 1 && errors.Count == 0, $"{string.Join('\n', errors.ToSorted())}\n{yaml}");
        using var buffer = new MemoryStream();
        using (var writer = new Utf8JsonWriter(buffer))
            roots[0].WriteTo(writer);
        return JsonElement.Parse(buffer.ToArray());
    }

    private static string KeyOrder(JsonElement json) =>
        json.ValueKind switch
        {
            JsonValueKind.Object =>
                $"{{{string.Join(',', json.EnumerateObject().Select(property => $"{JsonSerializer.Serialize(property.Name)}:{KeyOrder(property.Value)}"))}}}",
            JsonValueKind.Array => $"[{string.Join(',', json.EnumerateArray().Select(KeyOrder))}]",
            _ => "",
        };
}
