namespace GitOpsKafka.Tests.Unit.Core.Manifests;

public sealed class YamlEditorTests
{
    [Theory]
    [InlineData("a: 1 # one\n", """{"a":2}""", "a: 2 # one\n")]
    [InlineData("a: '1'\nb: \"x\"", """{"a":2,"b":"y"}""", "a: '2'\nb: \"y\"")]
    [InlineData(
        "s:\n    a: 1 # one\n\n# next\nt: 1\n",
        """{"s":{"b":"x"}}""",
        "s:\n    a: 1 # one\n    b: x\n\n# next\nt: 1\n"
    )]
    [InlineData("s:\r\n  a: 1\r\n", """{"s":{"c":{"k":1}}}""", "s:\r\n  a: 1\r\n  c:\r\n    k: 1\r\n")]
    [InlineData("s:\n  c: # none yet\n  a: 1\n", """{"s":{"c":{"k":1}}}""", "s:\n  c: # none yet\n    k: 1\n  a: 1\n")]
    [InlineData("s: {a: 1, l: [x]} # flow\n", """{"s":{"b":2,"l":["y"]}}""", "s: {a: 1, l: [x, \"y\"], b: 2} # flow\n")]
    [InlineData("l: [{a: 1}]\n", """{"l":[{"a":"x.z","b":["Read"]}]}""", "l: [{a: 1}, {a: x.z, b: [Read]}]\n")]
    [InlineData("s: {a: 1}\n", """{"s":{"b":"compact,delete"}}""", "s: {a: 1, b: \"compact,delete\"}\n")]
    [InlineData("l: []\n", """{"l":["y"]}""", "l: [\"y\"]\n")]
    [InlineData("l:\n- a: [x] # last\nb: 1\n", """{"l":[{"a":"z"}]}""", "l:\n- a: [x] # last\n- a: z\nb: 1\n")]
    [InlineData("l:\n  - a-b\n  - c\n", """{"l":["d"]}""", "l:\n  - a-b\n  - c\n  - d\n")]
    [InlineData("# 😀\nt: |\n  text\n", """{"a":1}""", "# 😀\nt: |\n  text\na: 1\n")]
    [InlineData("{\n  \"a\": 1\n}\n", """{"a":2,"b":"x"}""", "{\n  \"a\": 2,\n  \"b\": \"x\"\n}\n")]
    [InlineData("l: [\n  {a: 1} # one\n]\n", """{"l":["b","c"]}""", "l: [\n  {a: 1}, # one\n  b,\n  c\n]\n")]
    [InlineData("l: [\r\n  a, # one\r\n]\r\n", """{"l":["b"]}""", "l: [\r\n  a, # one\r\n  b,\r\n]\r\n")]
    [InlineData("l: [a,\n  b]\n", """{"l":["c"]}""", "l: [a,\n  b, c]\n")]
    [InlineData("{\"a\": 1}", """{"a":"x"}""", "{\"a\": \"x\"}")]
    public void Merge_changes_only_the_given_values(string text, string patch, string expected) =>
        Assert.Equal(expected, YamlEditor.Merge(text, 0, JsonNode.Parse(patch)!.AsObject()));

    [Theory]
    [InlineData("a: &shared {k: 1}\nb: *shared\n")]
    [InlineData("b: &shared\n  k: 1\na: *shared\n")]
    [InlineData("a: text\n")]
    [InlineData("<<: {a: {other: 1}}\n")]
    [InlineData("a:\n  k: | # note\n    text\n")]
    [InlineData("b: &b [*b, *b]\n")]
    [InlineData("a: {{ .Values.a }}\n  b: [\n")]
    public void Merge_declines_an_edit_that_would_change_something_else(string text) =>
        Assert.Null(YamlEditor.Merge(text, 0, new JsonObject { ["a"] = new JsonObject { ["k"] = 2 } }));

    [Fact]
    public void Merge_leaves_the_other_documents_alone() =>
        Assert.Equal(
            "a: 1\n---\na: 1\nb: 2\n---\na: 1\n",
            YamlEditor.Merge("a: 1\n---\na: 1\n---\na: 1\n", 1, new JsonObject { ["b"] = 2 })
        );
}
