using System.Text;
using GitOpsKafka.Adapters.Git;
using GitOpsKafka.Reconciler.Git;

namespace GitOpsKafka.Tests.Unit.Reconciler.Git;

public sealed class GitCredentialsTests
{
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
