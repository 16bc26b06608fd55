using GitOpsKafka.Reconciler.Files;
using GitOpsKafka.Tests.Support.Git;
using LibGit2Sharp;
using Commit = LibGit2Sharp.Commit;

namespace GitOpsKafka.Tests.Unit.Reconciler.Git;

public sealed class ManifestTreeTests
{
    /// <summary>
    /// Twelve stored trees expand to 8,000 folders when they are traversed. With sixty, the traversal would never
    /// finish.
    /// </summary>
    [Fact]
    public void Tree_that_expands_exponentially_is_rejected()
    {
        using var origin = new OriginRepository();
        origin.Commit("main", ("README.md", "read me"));
        using var repository = new Repository(origin.Path);
        var root = CommitEntry.Folder(repository, CommitDoubledTree(repository, depth: 12), "");

        var found = ManifestTree.Walk(root, new JsonFiles(), maxFiles: 10, maxOtherEntries: 1000);

        var error = Assert.Single(found.Errors);
        Assert.Equal((".", "GIT-03"), (error.File, error.RuleId));
        Assert.StartsWith("more than 1010 files and folders", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void File_of_an_unchanged_folder_is_reused_and_leads_to_the_current_commit()
    {
        using var origin = new OriginRepository();
        var folders = new FolderCache(maxEntries: 10);

        var first = Read(schema: "first");
        var second = Read(schema: "second");

        Assert.Same(first, second);

        RepositoryEntry Read(string schema)
        {
            origin.Commit("main", ("team/subjects/order.yaml", "kind: Schema"), ("order.avsc", schema));
            using var repository = new Repository(origin.Path);
            var root = CommitEntry.Folder(repository, repository.Branches["main"].Tip, "", folders);
            var file = Assert.Single(ManifestTree.Walk(root, new JsonFiles(), maxFiles: 10).Files);
            Assert.Equal(new(schema, null), new SchemaFileLoader(100).Load(file.Parent!, "../../order.avsc"));
            Assert.Equal("kind: Schema"u8.ToArray(), file.Read());
            return file;
        }
    }

    [Fact]
    public async Task Two_names_that_decode_to_the_same_text_reject_the_commit()
    {
        using var origin = new OriginRepository();
        origin.Commit("main", ("orders.yaml", "partitions: 3"));
        using var repository = new Repository(origin.Path);
        var tip = repository.Branches["main"].Tip;
        byte[] Entry(string name) =>
            [.. Encoding.Latin1.GetBytes($"100644 {name}\0"), .. tip.Tree.Single().Target.Id.RawId];
        var tree = repository.Lookup<Tree>(
            repository.ObjectDatabase.Write<Tree>([.. Entry("bär.yaml"), .. Entry("bör.yaml")])
        );
        var commit = repository.ObjectDatabase.CreateCommit(tip.Author, tip.Committer, "Rename", tree, [tip], false);
        repository.Refs.Add("refs/heads/main", commit.Id, allowOverwrite: true);
        using var source = new GitSourceFixture(origin.Path);

        Assert.Equal("GIT-09", Assert.Single((await source.ReadAsync()).Errors).RuleId);
    }

    private static Commit CommitDoubledTree(Repository repository, int depth)
    {
        var tip = repository.Branches["main"].Tip;
        var folder = tip.Tree;
        for (var level = 0; level < depth; level++)
            folder = repository.ObjectDatabase.CreateTree(new TreeDefinition().Add("one", folder).Add("other", folder));
        return repository.ObjectDatabase.CreateCommit(
            tip.Author,
            tip.Committer,
            "Double the folders",
            folder,
            [tip],
            prettifyMessage: false
        );
    }
}
