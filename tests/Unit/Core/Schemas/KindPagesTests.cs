using System.Text.RegularExpressions;
using GitOpsKafka.Core.CrdSchemas;

namespace GitOpsKafka.Tests.Unit.Core.Schemas;

/// <summary>
/// Tests how the reference pages describe fields and rules. <see cref="CrdFileTests"/> checks that the committed pages
/// are up to date.
/// </summary>
public sealed partial class KindPagesTests
{
    public static TheoryData<string> Kinds => AllKinds.Names;

    [Fact]
    public void Field_row_has_type_bounds_default_and_description()
    {
        Assert.Contains(
            "| `clusterRef.name` | a string of 1 to 253 characters | **required** | Name of the cluster. |\n",
            Page("KafkaTopic")
        );
        Assert.Contains(
            "| `deletionProtection` | true or false | `false` | If true, the topic cannot be deleted. |\n",
            Page("KafkaTopic")
        );
    }

    [Fact]
    public void Large_objects_of_the_same_type_share_one_table()
    {
        var page = Page("KafkaCluster");

        Assert.Contains(
            "| `brokers` | [an object](#speccontrollers) | **required** | Configuration of the broker nodes. |\n",
            page
        );
        Assert.Contains("### `spec.controllers`\n\nThe same fields apply to `spec.brokers`.\n\n| Field |", page);
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Every_anchor_link_on_a_page_has_a_heading(string kind)
    {
        var headings = Headings()
            .Matches(Page(kind))
            .Select(match => string.Concat(match.Value.Where(char.IsAsciiLetterOrDigit)).ToLowerInvariant());

        Assert.Empty(References().Matches(Page(kind)).Select(match => match.Groups["heading"].Value).Except(headings));
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Every_rule_of_a_kind_is_listed_on_its_page(string kind) =>
        Assert.All(RuleSet.Of(kind), rule => Assert.Contains($"| {rule.Info.Id} | ", Page(kind)));

    [Theory]
    [InlineData("| KT-16 | warning; error with any profile | ")]
    [InlineData("| KT-23 | warning; error with the production profile | ")]
    public void Rule_row_names_the_profiles_that_make_it_an_error(string line) =>
        Assert.Contains(line, Page("KafkaTopic"));

    private static string Page(string kind) => KindPages.All().Single(page => page.Path == $"docs/spec/{kind}.md").Text;

    [GeneratedRegex("^### .*$", RegexOptions.Multiline)]
    private static partial Regex Headings();

    [GeneratedRegex(@"\]\(#(?<heading>[^)]*)\)", RegexOptions.ExplicitCapture)]
    private static partial Regex References();
}
