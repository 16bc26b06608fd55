using GitOpsKafka.Reconciler.Files;
using LibGit2Sharp;

namespace GitOpsKafka.Tests.Unit.Reconciler.Git;

public sealed class GitTreeTests
{
    private const string Hash = "01234567890123456789";

    [Fact]
    public void Entries_equal_those_that_libgit2_parses()
    {
        using var folder = new TemporaryFolder();
        using var repository = new Repository(Repository.Init(folder.Folder("platform.git"), isBare: true));
        using var content = new MemoryStream("kind: KafkaTopic"u8.ToArray());
        var blob = repository.ObjectDatabase.CreateBlob(content);
        var tree = repository.ObjectDatabase.CreateTree(
            new TreeDefinition()
                .Add("bestellungen ä.yaml", blob, Mode.NonExecutableFile)
                .Add("link.yaml", blob, Mode.SymbolicLink)
                .Add("render.sh", blob, Mode.ExecutableFile)
                .Add("topics/orders.yaml", blob, Mode.NonExecutableFile)
                .AddGitLink("vendor", blob.Id)
        );

        var parsed = GitTree.Read(repository, tree.Sha);

        Assert.Equal(
            tree.Select(entry => (entry.Name, entry.Target.Sha)),
            parsed.List().Select(entry => (entry.Name, entry.Id))
        );
        Assert.Equal(
            [EntryKind.File, EntryKind.Link, EntryKind.File, EntryKind.Folder, EntryKind.Submodule],
            parsed.List().Select(entry => entry.Kind)
        );
        Assert.All(parsed.List(), entry => Assert.Equal(entry, parsed.Find(entry.Name)));
        Assert.Null(parsed.Find("topic"));
        Assert.Throws<LibGit2SharpException>(() => GitTree.Read(repository, blob.Sha));
        Assert.Throws<LibGit2SharpException>(() => GitTree.Read(repository, new string('1', 40)));
    }

    [Theory]
    [InlineData("100644 orders.yaml\0short")]
    [InlineData("100644 orders.yaml")]
    [InlineData("100644 \0" + Hash)]
    [InlineData(" orders.yaml\0" + Hash)]
    [InlineData("100648 orders.yaml\0" + Hash)]
    [InlineData("77777777777777 orders.yaml\0" + Hash)]
    public void Malformed_tree_is_an_error_and_not_a_shorter_list(string entry)
    {
        var tree = new GitTree("abc", Encoding.ASCII.GetBytes("100644 first.yaml\0" + Hash + entry));

        var failure = Assert.Throws<LibGit2SharpException>(() => tree.List().ToList());

        Assert.Equal("object abc is not a valid tree", failure.Message);
    }
}
