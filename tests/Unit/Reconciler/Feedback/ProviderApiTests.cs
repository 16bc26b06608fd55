using GitOpsKafka.Core.Kinds.Sources;
using GitOpsKafka.Reconciler.Feedback;

namespace GitOpsKafka.Tests.Unit.Reconciler.Feedback;

/// <summary>These tests only compute URLs, and send no request.</summary>
public sealed class ProviderApiTests
{
    [Theory]
    [InlineData(GitProvider.GitHub, "https://github.com/a/b.git", "https://api.github.com/repos/a/b")]
    [InlineData(GitProvider.GitHub, "git@github.com:a/b.git", "https://api.github.com/repos/a/b")]
    [InlineData(GitProvider.GitHub, "ssh://git@ssh.github.com:443/a/b", "https://api.github.com/repos/a/b")]
    [InlineData(GitProvider.GitHub, "corp@corp.ghe.com:a/b.git", "https://api.corp.ghe.com/repos/a/b")]
    [InlineData(GitProvider.GitHub, "https://ada@git.test:8443/a/b/", "https://git.test:8443/api/v3/repos/a/b")]
    [InlineData(GitProvider.GitLab, "https://git.test/a/b/c.git", "https://git.test/api/v4/projects/a%2Fb%2Fc")]
    [InlineData(GitProvider.GitLab, "[git@git.test:2222]:a/b/c.git", "https://git.test/api/v4/projects/a%2Fb%2Fc")]
    [InlineData(GitProvider.GitLab, "ssh://git@altssh.gitlab.com:443/a/b", "https://gitlab.com/api/v4/projects/a%2Fb")]
    [InlineData(GitProvider.Gitea, "ssh://git@git.test:2222/a/b.git", "https://git.test/api/v1/repos/a/b")]
    [InlineData(GitProvider.Gitea, "https://git.test/gitea/a/b.git", "https://git.test/gitea/api/v1/repos/a/b")]
    [InlineData(GitProvider.Gitea, "https://git.test/a/b%3Fx=1", "https://git.test/api/v1/repos/a/b%3Fx%3D1")]
    public void Api_url_is_derived_from_the_clone_url(GitProvider provider, string cloneUrl, string expected) =>
        Assert.Equal(expected, ProviderApi.Of(provider, cloneUrl, null).RepositoryUrl);

    [Theory]
    [InlineData("https://git.test/gitlab/a/b.git", "a%2Fb", true)]
    [InlineData("git@ssh.git.test:gitlab/a/b.git", "gitlab%2Fa%2Fb", false)]
    public void Path_of_a_GitLab_installation_is_not_a_group(string cloneUrl, string project, bool isOnGitHost) =>
        Assert.Equal(
            new ProviderApi($"https://git.test/gitlab/api/v4/projects/{project}", isOnGitHost),
            ProviderApi.Of(GitProvider.GitLab, cloneUrl, "https://git.test/gitlab/api/v4/")
        );

    [Theory]
    [InlineData("http://git.test/a/b.git", null)]
    [InlineData("git://git.test/a/b.git", null)]
    [InlineData("/srv/a/b.git", "https://git.test/api/v1")]
    [InlineData("https://git.test/b.git", null)]
    [InlineData("git@git.test:../../admin", null)]
    [InlineData("https://git.test/a/b.git", "http://git.test/api/v1")]
    [InlineData("https://git.test/a/b.git", "https://git.test/admin?x=")]
    [InlineData("https://git.test/a/b.git", "https://ada:s3cret@git.test/api/v1")]
    public void Url_that_is_not_a_repository_in_an_HTTPS_api_is_rejected(string cloneUrl, string? apiUrl) =>
        Assert.Throws<FormatException>(() => ProviderApi.Of(GitProvider.Gitea, cloneUrl, apiUrl));

    [Fact]
    public void Invalid_options_are_all_reported()
    {
        var options = new FeedbackOptions
        {
            Provider = "bitbucket",
            TargetUrl = "https://wiki.test/{sha}",
            NotificationFormat = "teams",
        };

        var result = new FeedbackConsistencyValidator("https://git.test/a/b.git").Validate(null, options);

        Assert.Equal(
            ["TokenFile", "TargetUrl", "Provider", "NotificationFormat"],
            result.Failures!.Select(failure => failure.Split(':')[0])
        );
    }

    [Fact]
    public void Options_require_a_repository()
    {
        var options = new FeedbackOptions
        {
            Provider = "github",
            TokenFile = "token",
            NotificationUrlFile = "url",
        };

        Assert.True(new FeedbackConsistencyValidator("git@git.test:a/b.git").Validate(null, options).Succeeded);
        Assert.Equal(2, new FeedbackConsistencyValidator("").Validate(null, options).Failures!.Count());
    }
}
