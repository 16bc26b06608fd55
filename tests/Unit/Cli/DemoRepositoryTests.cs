using GitOpsKafka.Cli.Demo.Prerequisites;
using GitOpsKafka.Cli.Demo.Trial;
using GitOpsKafka.Cli.Simulation.Kubernetes;
using GitOpsKafka.Clients.Hosting;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>Tests how the demo finds a user's repository, and what it supplies for it.</summary>
public sealed class DemoRepositoryTests : IDisposable
{
    private readonly CliHarness _cli = new();

    public void Dispose() => _cli.Dispose();

    [Theory]
    [InlineData("demo --repository .", "requires --serve")]
    [InlineData("demo --serve --cluster --repository .", "cannot be used with --cluster")]
    [InlineData("demo --serve --branch main", "--branch requires --repository")]
    [InlineData("demo --serve --repository missing", "no such directory")]
    [InlineData("demo --serve --repository . --path ../other", "must be inside the repository")]
    [InlineData("demo --serve --tag production", "--tag requires --repository")]
    [InlineData("demo --serve --repository . --semver 1.x", "remove --semver")]
    [InlineData("demo --serve --repository . --commit abc", "must be a full SHA")]
    public async Task Invalid_flags_are_rejected(string commandLine, string message)
    {
        var result = await _cli.RunAsync(commandLine.Split(' '));

        Assert.Equal(2, result.Code);
        Assert.Contains(message, result.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void Password_in_a_URL_is_not_printed()
    {
        var failure = Assert.Throws<CommandException>(() => Find("https://ada:hunter2@git.example.com/platform.git"));

        Assert.DoesNotContain("hunter2", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Subfolder_is_tracked_only_if_it_is_committed()
    {
        _cli.Write("kafka/production/README.md", "Kafka").Commit("Add Kafka");
        _cli.Write("draft/README.md", "Draft");

        var committed = Find("kafka/production/");

        Assert.Null(committed.UncommittedFolder);
        Assert.Equal(_cli.Folder, committed.Configuration["Git:Url"]);
        Assert.Equal("kafka/production", committed.Configuration["Git:Path"]);
        Assert.Equal(Path.Combine(_cli.Folder, "draft"), Find("draft").UncommittedFolder);
    }

    [Fact]
    public void Repository_without_commits_is_copied()
    {
        LibGit2Sharp.Repository.Init(_cli.Folder);

        Assert.Equal(_cli.Folder, Find(".").UncommittedFolder);
    }

    [Theory]
    [InlineData("Git:Tag", "production", "the tag")]
    [InlineData("Git:Semver", "1.x", "the highest tag in the range")]
    [InlineData("Git:Commit", "0123456789012345678901234567890123456789", "the commit")]
    public void Selected_revision_does_not_depend_on_the_checkout(string key, string value, string noun)
    {
        _cli.Write("README.md", "Kafka").Commit("Add Kafka");
        using var repository = new LibGit2Sharp.Repository(_cli.Folder);
        LibGit2Sharp.Commands.Checkout(repository, repository.Head.Tip);
        _cli.Write("kafka/README.md", "Draft");
        var flags = new Dictionary<string, string?> { ["Git:Url"] = "kafka", [key] = value };

        var found = TrialRepository.Find(flags, _cli.Folder);

        Assert.Null(found.UncommittedFolder);
        Assert.Equal(value, found.Configuration[key]);
        Assert.Contains($"tracks {noun} {value} of", found.Instructions, StringComparison.Ordinal);
    }

    [Fact]
    public void Detached_head_needs_a_branch()
    {
        _cli.Write("README.md", "Kafka").Commit("Add Kafka");
        using var repository = new LibGit2Sharp.Repository(_cli.Folder);
        LibGit2Sharp.Commands.Checkout(repository, repository.Head.Tip);

        Assert.Contains("--branch", Assert.Throws<CommandException>(() => Find(".")).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Placeholder_is_stable_until_a_user_generates_that_Secret()
    {
        var kubernetes = new SimulatedKubernetes(_cli.Time, new Random(1));
        var supplier = new PrerequisiteSupplier(kubernetes, _cli.Time);
        var metadata = new ResourceMetadata { Name = "shop", Namespace = "streaming" };
        var ca = new SecretValue
        {
            SecretKeyRef = new() { Name = "shop", Key = "ca.crt" },
        };
        var connect = new KafkaConnect
        {
            Metadata = metadata,
            Spec = new() { TrustedCertificates = ca },
        };
        var key = new ObjectKey(ResourceType.Secrets, "streaming", "shop");

        Assert.Contains(key, supplier.Supply([connect]));
        var first = kubernetes.Store.Find(key);
        Assert.NotNull(first?.Object.At("data", "ca.crt"));
        Assert.Empty(supplier.Supply([connect]));
        Assert.Same(first, kubernetes.Store.Find(key));

        supplier.Supply([connect, new KafkaUser { Metadata = metadata }]);
        Assert.Null(kubernetes.Store.Find(key));
    }

    private TrialRepository Find(string repository) =>
        TrialRepository.Find(new Dictionary<string, string?> { ["Git:Url"] = repository }, _cli.Folder);
}
