namespace GitOpsKafka.Tests.Unit.Core.Planning;

public sealed class ManifestOriginTests
{
    private const string File = "topics/orders.yaml";

    [Theory]
    [InlineData("https://github.com/shop/kafka.git", $"https://github.com/shop/kafka/blob/abc/{File}")]
    [InlineData("git@github.com:shop/kafka.git", $"https://github.com/shop/kafka/blob/abc/{File}")]
    [InlineData("ssh://git@git.example.com:2222/a/b/c", $"https://git.example.com/a/b/c/blob/abc/{File}")]
    [InlineData("git://git.example.com:9418/a/b.git", $"https://git.example.com/a/b/blob/abc/{File}")]
    [InlineData("http://ada:secret@git.example.com:3000/a/b/", $"http://git.example.com:3000/a/b/blob/abc/{File}")]
    [InlineData("git@bitbucket.org:shop/kafka.git", $"https://bitbucket.org/shop/kafka/src/abc/{File}")]
    [InlineData("https://dev.azure.com/o/p/_git/r", $"https://dev.azure.com/o/p/_git/r?version=GCabc&path=/{File}")]
    [InlineData("git@ssh.dev.azure.com:v3/o/p/r", $"https://dev.azure.com/o/p/_git/r?version=GCabc&path=/{File}")]
    [InlineData("ssh://git@ssh.github.com:443/shop/kafka.git", $"https://github.com/shop/kafka/blob/abc/{File}")]
    [InlineData("/srv/git/kafka", null)]
    [InlineData("file:///srv/git/kafka", null)]
    [InlineData("javascript://github.com/%0Aalert", null)]
    public void View_URL_is_the_file_at_the_commit(string repository, string? expected) =>
        Assert.Equal(expected, new ManifestOrigin(repository, "main", File).ViewUrl("abc"));

    [Theory]
    [InlineData("github.com", "edit/main/topics/orders.yaml", "new/main/topics?filename=a.yaml&value=a%3A%20%26b%0A")]
    [InlineData(
        "gitlab.example.com",
        "-/edit/main/topics/orders.yaml",
        "-/new/main/topics?file_name=a.yaml&content=a%3A%20%26b%0A"
    )]
    [InlineData(
        "codeberg.org",
        "_edit/main/topics/orders.yaml",
        "_new/main/topics?filename=a.yaml&value=a%3A%20%26b%0A"
    )]
    public void Editor_URLs_depend_on_the_kind_of_host(string host, string edit, string create)
    {
        var origin = new ManifestOrigin($"git@{host}:shop/kafka.git", "main", File);

        Assert.Equal($"https://{host}/shop/kafka/{edit}", origin.EditUrl());
        Assert.Equal($"https://{host}/shop/kafka/{create}", origin.NewFileUrl("a.yaml", "a: &b\n"));
    }

    [Fact]
    public void Unknown_host_has_no_editor_whatever_the_name_of_the_repository()
    {
        var origin = new ManifestOrigin("https://git.example.com/github/kafka", "main", File);

        Assert.Null(origin.EditUrl());
        Assert.Null(origin.NewFileUrl("a.yaml", ""));
    }

    [Fact]
    public void Branch_and_path_are_escaped_but_keep_their_slashes()
    {
        var origin = new ManifestOrigin("https://github.com/shop/kafka", "release/#1", "our topics/a?.yaml");

        Assert.Equal("https://github.com/shop/kafka/edit/release/%231/our%20topics/a%3F.yaml", origin.EditUrl());
    }
}
