using GitOpsKafka.Clients.Git;
using GitOpsKafka.Reconciler.Git.Fetching;

namespace GitOpsKafka.Tests.Unit.Reconciler.Git;

public sealed class GitCredentialsTests
{
    private const string OlderToken = "MDAwMDAwMDAwMDAwOmV4YW1wbGUtZXhhbXBsZS1leGFt";

    [Theory]
    [InlineData("git.example.com/scm", null, "BBDC-example", "Bearer")]
    [InlineData("ada@git.example.com/bitbucket/scm", "grace", "BBDC-example", "Bearer")]
    [InlineData("git.example.com/scm", null, OlderToken, "Bearer")]
    [InlineData("git.example.com/scm", "grace", OlderToken, "Basic")]
    [InlineData("ada@git.example.com/scm", null, OlderToken, "Basic")]
    [InlineData("git.example.com", null, OlderToken, "Basic")]
    [InlineData("gitlab.example.com/scm", null, "glpat-example", "Basic")]
    [InlineData("git.example.com/scm", null, "BBDC-two\nlines", "Basic")]
    public void Token_of_Bitbucket_Data_Center_is_a_bearer_token(
        string start,
        string? user,
        string token,
        string scheme
    )
    {
        var url = GitUrl.Parse($"https://{start}/contoso/platform.git");

        Assert.Equal(scheme, new GitCredentials(user, token).ToHeader(url).Scheme);
    }

    [Theory]
    [InlineData("bitbucket.org", null, "ATCTT-example", "x-token-auth")]
    [InlineData("ada@bitbucket.org", null, "ATCTT-example", "x-token-auth")]
    [InlineData("ada@bitbucket.org", null, "ATATT-example", "x-bitbucket-api-token-auth")]
    [InlineData("bitbucket.org", null, "oauth-token", "x-token-auth")]
    [InlineData("ada@bitbucket.org", null, "app-password", "ada")]
    [InlineData("bitbucket.org", "grace", "ATATT-example", "grace")]
    [InlineData("bitbucket.org.example.com", null, "ATCTT-example", "git")]
    [InlineData("ada@git.example.com", null, "ATCTT-example", "ada")]
    public void Bitbucket_Cloud_gets_the_user_name_for_the_type_of_the_token(
        string authority,
        string? configuredUser,
        string token,
        string expectedUser
    )
    {
        var url = GitUrl.Parse($"https://{authority}/contoso/platform.git");

        var header = new GitCredentials(configuredUser, token).ToHeader(url);

        Assert.Equal($"{expectedUser}:{token}", Encoding.UTF8.GetString(Convert.FromBase64String(header.Parameter!)));
    }
}
