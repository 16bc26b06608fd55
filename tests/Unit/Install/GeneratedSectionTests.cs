using System.Text.RegularExpressions;
using GitOpsKafka.TestCluster;

namespace GitOpsKafka.Tests.Unit.Install;

/// <summary>
/// Checks the lines between <c># BEGIN generated: NAME</c> and <c># END generated</c> in the files of <c>manifests</c>
/// against <see cref="KindSections"/>. <c>UPDATE_GOLDEN=1</c> rewrites them.
/// </summary>
public sealed partial class GeneratedSectionTests
{
    private const string Begin = "# BEGIN generated";

    private static readonly string Folder = Path.Combine(Checkout.Root, "manifests");

    public static TheoryData<string> Files => [.. FilesWithSections()];

    [Theory]
    [MemberData(nameof(Files))]
    public void Sections_match_the_registered_kinds(string path)
    {
        var file = Path.Combine(Folder, path);
        var expected = Regenerate(File.ReadAllText(file));
        if (Environment.GetEnvironmentVariable("UPDATE_GOLDEN") == "1" && expected != File.ReadAllText(file))
            File.WriteAllText(file, expected);

        Assert.Equal(expected, File.ReadAllText(file));
    }

    [Theory]
    [MemberData(nameof(Files))]
    public void Every_section_is_well_formed(string path)
    {
        var text = File.ReadAllText(Path.Combine(Folder, path));

        Assert.Equal(text.AsSpan().Count(Begin.AsSpan()), Section().Count(text));
    }

    [Fact]
    public void Every_section_is_used()
    {
        var used = FilesWithSections()
            .SelectMany(path => Section().Matches(File.ReadAllText(Path.Combine(Folder, path))))
            .Select(match => match.Groups["name"].Value);

        Assert.Equal(KindSections.All.Keys.Order(), used.Distinct().Order());
    }

    [Fact]
    public void Stale_section_is_replaced_and_other_lines_are_kept()
    {
        const string Start = "rules:\n  # BEGIN generated: view-rules\n";
        const string End = "  # END generated\n  - verbs: [get]\n";

        var text = Regenerate($"{Start}  - stale\n{End}");

        Assert.Equal(Start + string.Concat(KindSections.All["view-rules"].Select(line => $"  {line}\n")) + End, text);
    }

    private static IEnumerable<string> FilesWithSections() =>
        Directory
            .GetFiles(Folder, "*", SearchOption.AllDirectories)
            .Where(file => File.ReadAllText(file).Contains(Begin, StringComparison.Ordinal))
            .Select(file => Path.GetRelativePath(Folder, file));

    private static string Regenerate(string text) =>
        Section()
            .Replace(text, match =>
            {
                var name = match.Groups["name"].Value;
                var indent = match.Groups["indent"].Value;
                Assert.True(KindSections.All.TryGetValue(name, out var lines), $"Section {name} is unknown.");
                string[] section = [$"{Begin}: {name}", .. lines, "# END generated"];
                return string.Join('\n', section.Select(line => indent + line));
            });

    [GeneratedRegex(
        @"^(?<indent> *)# BEGIN generated: (?<name>\S+)\n((?! *# (BEGIN|END) generated).*\n)* *# END generated$",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture
    )]
    private static partial Regex Section();
}
