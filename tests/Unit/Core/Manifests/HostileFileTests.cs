using System.Diagnostics;

namespace GitOpsKafka.Tests.Unit.Core.Manifests;

public sealed class HostileFileTests
{
    private const string TooManyAliases =
        "the aliases in this file expand to more than the limit of 1000000 values; "
        + "use fewer or smaller aliases [YAML-17]";

    [Fact]
    public void File_of_50_MB_is_rejected_without_being_read()
    {
        var content = new byte[50_000_000];
        var before = GC.GetAllocatedBytesForCurrentThread();

        var errors = Errors(content);

        Assert.Equal(
            ["big.yaml: the file has 50000000 bytes, which exceeds the limit of 33554432; split it [YAML-04]"],
            errors
        );
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 100_000);
    }

    [Fact]
    public void Alias_bomb_is_rejected_before_it_is_expanded()
    {
        var bomb = new StringBuilder("a0: &a0 [lol, lol, lol, lol, lol, lol, lol, lol, lol, lol]\n");
        for (var level = 1; level < 10; level++)
            bomb.Append($"a{level}: &a{level} [{string.Join(", ", Enumerable.Repeat($"*a{level - 1}", 10))}]\n");

        Assert.Equal([$"big.yaml:6:45: {TooManyAliases}"], Errors(bomb.ToString()));
    }

    [Fact]
    public void Aliases_of_a_long_string_are_rejected_before_they_are_expanded() =>
        Assert.Equal(
            ["big.yaml:1:1: the resource has more than 4194304 characters after its aliases are expanded [YAML-10]"],
            Errors($"kind: KafkaTopic\na: &a {new string('x', 1_000_000)}\nb: [*a, *a, *a, *a, *a, *a, *a, *a, *a]\n")
        );

    [Fact]
    public void Deep_nesting_is_rejected() =>
        Assert.Equal(
            ["big.yaml:1:65: objects and lists are nested more than 64 levels deep [YAML-11]"],
            Errors(new string('[', 1_000_000))
        );

    [Fact]
    public void Deep_nesting_through_aliases_is_rejected() =>
        Assert.Equal(
            ["big.yaml:2:44: objects and lists are nested more than 64 levels deep [YAML-11]"],
            Errors(
                $"a: &a {new string('[', 30)}{new string(']', 30)}\nb: {new string('[', 40)}*a{new string(']', 40)}\n"
            )
        );

    [Fact]
    public void File_with_too_many_documents_is_rejected() =>
        Assert.Equal(
            ["big.yaml:200001:1: the file has more than 200000 documents; split it [YAML-05]"],
            Errors(string.Concat(Enumerable.Repeat("---\n", 300_000)))
        );

    [Fact]
    public void Invalid_UTF8_byte_is_reported_with_its_position() =>
        Assert.Equal(
            ["big.yaml:2:7: byte 0xE9 at offset 23 is not UTF-8; save the file as UTF-8 [YAML-03]"],
            Errors(Encoding.Latin1.GetBytes("kind: KafkaTopic\nb: caf\u00e9\n"))
        );

    [Fact]
    public void Truncated_UTF16_is_rejected() =>
        Assert.Equal(
            ["big.yaml: the file is not valid UTF-16; save it as UTF-8 [YAML-03]"],
            Errors([.. Encoding.Unicode.Preamble, .. Encoding.Unicode.GetBytes("kind: KafkaTopic\n")[..^1]])
        );

    [Theory]
    [InlineData("? ")]
    [InlineData("- ")]
    [InlineData("{")]
    [InlineData("a: {")]
    [InlineData("[[]")]
    [InlineData("\"")]
    [InlineData("'")]
    [InlineData("!")]
    [InlineData("&a ")]
    [InlineData("*a ")]
    [InlineData("|\n")]
    [InlineData("#\n")]
    [InlineData("a:\n")]
    [InlineData("- a\n")]
    [InlineData("- ''\n")]
    [InlineData("...\n")]
    [InlineData("x")]
    [InlineData(" ")]
    [InlineData("\\")]
    [InlineData("a, ")]
    [InlineData("]")]
    [InlineData("1")]
    [InlineData("? a\n: b\n")]
    public void Megabyte_of_a_repeated_pattern_is_parsed_quickly(string pattern)
    {
        var content = Encoding.UTF8.GetBytes(string.Concat(Enumerable.Repeat(pattern, 1_000_000 / pattern.Length)));
        var stopwatch = Stopwatch.StartNew();

        ManifestParser.Parse("big.yaml", content, ManifestLimits.Default);

        // Linear parsing takes well under a second and quadratic parsing would take hours, so this limit also holds on
        // a busy machine.
        Assert.InRange(stopwatch.Elapsed.TotalSeconds, 0, 60);
    }

    private static string[] Errors(string content) => Errors(Encoding.UTF8.GetBytes(content));

    private static string[] Errors(byte[] content) =>
        [.. ManifestParser.Parse("big.yaml", content, ManifestLimits.Default).Errors.Select(error => error.ToString())];
}
