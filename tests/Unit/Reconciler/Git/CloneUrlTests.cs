using GitOpsKafka.Clients.Git;
using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Core.Kinds.Sources.Rules;
using GitOpsKafka.Reconciler.Git;
using GitOpsKafka.Reconciler.Sources;

namespace GitOpsKafka.Tests.Unit.Reconciler.Git;

/// <summary>The schema of a GitSource and the reconciler must agree on which URLs they accept.</summary>
public sealed class CloneUrlTests
{
    [Theory]
    [InlineData("git@github.com:contoso/platform.git")]
    [InlineData("org-1234@github.com:contoso/platform.git")]
    [InlineData("git@gitlab.com:contoso/streaming/platform.git")]
    [InlineData("[git@gitlab.example.com:2222]:contoso/platform.git")]
    [InlineData("git@ssh.dev.azure.com:v3/contoso/Data%20Streaming/platform")]
    [InlineData("contoso@vs-ssh.visualstudio.com:v3/contoso/Streaming/platform")]
    [InlineData("git@git.sr.ht:~ada/platform")]
    [InlineData("ssh://git@bitbucket.example.com:7999/str/platform.git")]
    [InlineData("https://contoso@dev.azure.com/contoso/Data%20Streaming%20(EU)/_git/platform")]
    [InlineData("https://contoso-international-data-streaming-platforms@dev.azure.com/c/Streaming/_git/platform")]
    [InlineData("https://ada-lovelace@bitbucket.org/contoso/platform.git")]
    [InlineData("https://ada%40example.com@bitbucket.example.com/bitbucket/scm/str/platform.git")]
    public void Clone_url_is_accepted(string url)
    {
        Assert.Matches(RepositoryUrls.Any, url);
        Assert.False(UrlUserName.NeedsCredentials(url) || UrlUserName.IsToken(url));
        Assert.True(IsValidSource(url));
        Assert.Equal("platform", GitUrl.Parse(url).Name);
    }

    [Theory]
    [InlineData("https://ada:s3cret@bitbucket.org/contoso/platform.git")]
    [InlineData("https://ada%3As3cret@bitbucket.org/contoso/platform.git")]
    [InlineData("https://0123456789abcdef0123456789abcdef01234567@gitea.example.com/contoso/platform.git")]
    [InlineData("https://abcdefghijklmnopqrstuvwxyzabcdefghijklmnopqrstuvwxyz@dev.azure.com/contoso/s/_git/platform")]
    [InlineData("http://ada@git.example.com/platform.git")]
    [InlineData("ada:s3cret@git.example.com:platform.git")]
    [InlineData("git@git.example.com:platform.git?token=s3cret")]
    [InlineData("git.example.com:platform.git")]
    public void Url_that_may_contain_a_secret_or_is_ambiguous_is_rejected(string url)
    {
        Assert.DoesNotMatch(RepositoryUrls.Any, url);
        Assert.False(IsValidSource(url));
    }

    [Theory]
    [InlineData("git@example.com:team/a%20b.git", "git", null, "team/a%20b.git")]
    [InlineData("[deploy@example.com:2222]:/srv/a.git", "deploy", 2222, "/srv/a.git")]
    [InlineData("ssh://example.com:7999/team/a%20b.git", null, 7999, "/team/a b.git")]
    [InlineData("ssh://git@example.com/~ada/a.git", "git", null, "~ada/a.git")]
    public void Path_is_sent_as_git_sends_it(string url, string? user, int? port, string path) =>
        Assert.Equal(new GitEndpoint(user, "example.com", port, path), GitUrl.Parse(url).ToEndpoint());

    private static bool IsValidSource(string url)
    {
        var source = new GitSource
        {
            Kind = GitSource.KindName,
            Metadata = new ResourceMetadata { Name = "platform", Namespace = "streaming" },
            Spec = new GitSourceSpec
            {
                Url = url,
                Credentials = new ObjectRef { Name = "platform-git" },
            },
        };
        return new GitSourceConsistencyValidator()
            .Validate(null, SourceSettings.ToGitOptions(source, new GitSourceOptions()))
            .Succeeded;
    }
}
