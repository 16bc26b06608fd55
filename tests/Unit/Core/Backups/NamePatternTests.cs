using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Tests.Unit.Core.Backups;

public sealed class NamePatternTests
{
    [Theory]
    [InlineData("orders", "orders", true)]
    [InlineData("orders", "orders.v1", false)]
    [InlineData("orders.*", "orders.", true)]
    [InlineData("orders.*", "orders-v1", false)]
    [InlineData("*.v1", "orders.v1", true)]
    [InlineData("eu.*.v*", "eu.orders.v2", true)]
    [InlineData("eu*eu", "eu", false)]
    [InlineData("Orders*", "orders", false)]
    public void Asterisk_is_the_only_special_character(string pattern, string name, bool matches) =>
        Assert.Equal(matches, NamePattern.Matches(pattern, name));

    [Fact]
    public void Selection_includes_everything_by_default_and_exclusion_wins()
    {
        Assert.True(new NameSelection().Matches("orders"));
        Assert.False(new NameSelection { Include = ["payments"] }.Matches("orders"));
        Assert.False(new NameSelection { Include = ["orders"], Exclude = ["ord*"] }.Matches("orders"));
    }

    [Fact]
    public void First_matching_rename_applies_and_can_be_inverted()
    {
        TopicRename[] renames = [new() { From = "orders", To = "archive" }, new() { From = "o*.v1", To = "old.*" }];

        Assert.Equal("archive", TopicRename.Apply(renames, "orders"));
        Assert.Equal("old.ffers", TopicRename.Apply(renames, "offers.v1"));
        Assert.Equal("payments", TopicRename.Apply(renames, "payments"));
        Assert.Equal(["offers.v1", "old.ffers"], TopicRename.SourcesOf(renames, "old.ffers"));
        Assert.Empty(TopicRename.SourcesOf(renames, "orders"));
    }
}
