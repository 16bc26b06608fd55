namespace GitOpsKafka.Tests.Integration.Admission;

/// <summary>Generates YAML in the forms where parsers tend to differ. Not thread-safe.</summary>
internal sealed class YamlSamples(int seed)
{
    private const string NumberCharacters = "0000111789__..eE+-xXoObBfF";

    private static readonly string[] Words =
    [
        "y",
        "Y",
        "n",
        "N",
        "yes",
        "Yes",
        "YES",
        "yEs",
        "no",
        "No",
        "NO",
        "on",
        "On",
        "ON",
        "oN",
        "off",
        "Off",
        "OFF",
        "true",
        "True",
        "TRUE",
        "tRUE",
        "false",
        "False",
        "null",
        "Null",
        "NULL",
        "nULL",
        "~",
        "=",
        "<<",
        "inf",
        "NaN",
        "6.048e+08",
        "1e+06",
        "1.0",
        "0.50",
        "1e21",
        "1e20",
        "1e-7",
        "1e999",
        "0440",
        "089",
        "1_000",
        "1:30",
        "4.2.1",
        "9007199254740993",
        "9223372036854775807",
        "9223372036854775808",
        "-9223372036854775808",
        "-9223372036854775809",
        "18446744073709551616",
        "9.223372036854776e+18",
        "0xFFFFFFFFFFFFFFFF",
        "0xFFFFFFFFFFFFFFFFF",
        "0.123456789123",
        "2026-01-31",
        "2026-01-31T12:00:00Z",
        "10Gi",
        "orders.v1",
        "a b",
        "a#b",
        "é日本",
        "'yes'",
        "\"1e3\"",
        "'it''s'",
        "\"a\\tb\\u00e9\\x41\"",
        "!!str 12",
        "!!int '12'",
        "!!float 1",
        "!!bool yes",
        "!!null ''",
        "!!binary aGk=",
        "! 12",
    ];

    private readonly Random _random = new(seed);

    /// <summary>Values of <c>spec</c> in block style.</summary>
    public static string[] Selected { get; } =
    [
        .. Words.Select(word => $"a: {word}"),
        "a:\nb: []\nc: {}",
        "a: {1: a, 0x10: b, true: c, 2026-01-31: d, '<<': e}",
        "a: &key b\n*key : 2\n&other c: *other",
        "a: {x: 1, <<: {x: 2, z: 3}, z: 4}",
        "a: {<<: [{x: 1}, {x: 2, w: 1}], <<: {w: 7}}",
        "a: !!map {b: !!seq [1]}",
        "a: |\n  one\n    two\n\nb: |-\n  one\nc: |+\n  one\n\nd: |2\n    one\n  two",
        "a: >\n  one\n  two\n\n  three\n    four\nb: >-\n  one",
        "a: one\n  two\n\n  three\nb: 'one\n  two'\nc: \"one\\\n  two\"",
        "a:\n- 1\n-\n- - 2\n- b: 3",
        "a: [1,\n  2, # comment\n  ]\nb: {c, d: }",
        "? a\n: 1",
        "a: http://example.com/a?b=c#d\nb: [http://example.com, 'a:b']\nc: a *b &c",
        "a:\n  b: \"one\n  two\"\n  c: 'one\ntwo'",
        "a:\n  b: [\n  1,\n2\n  ]\n  c: {\nd: 1\n}",
        "a:\n  {b: &x 1, c: *x}",
        "a:\n  {b: 1,# comment\n  c: 2}",
        "a *b: 1\nc &d: select * from e",
        "a: \"b\"# comment",
        "a: :b\nc: ?d\ne: -f\ng: h:i\nj: k, l [m] {n}",
        "a: 1\t# comment\nb:\t2",
    ];

    /// <summary>Returns a value of <c>spec</c> with random scalars, anchors and merge keys.</summary>
    public string Next() =>
        $"""
            first: &first {Map()}
            second: &second {Map()}
            merged:
              a: {Scalar()}
              <<: {Pick("*first", "[*first, *second]", "[*second, *first]", Map())}
              b: {Scalar()}
            list:
            - {Scalar()}
            - &item {Scalar()}
            - [*item, {Scalar()}, *second]
            """;

    private string Map()
    {
        var entries = "abcd".Where(_ => _random.Next(2) == 0).Select(key => $"{key}: {Pick("", "", "&x ")}{Scalar()}");
        return "{" + string.Join(Pick(", ", ", ", ",\n    ", ",\n"), entries) + "}";
    }

    private string Scalar()
    {
        if (_random.Next(3) == 0)
            return Pick(Words);
        var start = Pick("", "", "-", "+") + Pick("0", "1", "9", ".5", "0x", "0o", "0b1");
        return start + _random.GetString(NumberCharacters, _random.Next(5));
    }

    private string Pick(params string[] choices) => choices[_random.Next(choices.Length)];
}
