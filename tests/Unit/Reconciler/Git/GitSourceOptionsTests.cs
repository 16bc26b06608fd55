using GitOpsKafka.Clients.Git;
using GitOpsKafka.Reconciler.Git;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Unit.Reconciler.Git;

public sealed class GitSourceOptionsTests
{
    [Theory]
    [InlineData("https://git.example.com/team/platform.git")]
    [InlineData("ssh://git@git.example.com/team/platform.git")]
    [InlineData("http://gitea.streaming.svc:3000/team/platform")]
    [InlineData("git://git.example.com/platform.git")]
    [InlineData("file:///srv/git/platform.git")]
    [InlineData("/srv/git/platform.git")]
    [InlineData("../platform")]
    [InlineData("git@git.example.com:team/platform.git")]
    [InlineData("https://contoso@dev.azure.com/contoso/Streaming/_git/platform")]
    public void Supported_url_is_accepted(string url) => Assert.Empty(Validate(("Url", url)));

    [Theory]
    [InlineData("git@git.example.com:--upload-pack=x", "is not supported: use https://")]
    [InlineData("ftp://git.example.com/platform.git", "is not supported: use https://")]
    [InlineData("https://", "is not a valid URL")]
    [InlineData("", "field is required")]
    public void Unsupported_url_is_rejected_with_a_remedy(string url, string error) =>
        Assert.Contains(Validate(("Url", url)), text => text.Contains(error, StringComparison.Ordinal));

    [Theory]
    [InlineData("https://reader:s3cret@git.example.com/platform.git")]
    [InlineData("reader:s3cret@git.example.com:team/platform.git")]
    [InlineData("git@git.example.com:s3cret@git.example.com:platform.git")]
    [InlineData("https://contoso:s3cret@dev.azure.com/contoso/Streaming/_git/platform")]
    [InlineData("https://contoso%3As3cret@dev.azure.com/contoso/Streaming/_git/platform")]
    [InlineData("https://ada@example.com:s3cret@bitbucket.org/team/platform.git")]
    [InlineData("https://ATBBs3cret@bitbucket.org/team/platform.git")]
    [InlineData("https://s3cret@git.example.com/platform.git")]
    [InlineData("https://git.example.com/platform.git?private_token=s3cret")]
    [InlineData("ssh://reader:s3cret@git.example.com/platform.git")]
    [InlineData("ssh://reader@git.example.com:s3cret@git.example.com/platform.git")]
    [InlineData("https://reader:s3cret/with@sign@git.example.com/platform.git")]
    [InlineData("https://reader:s3cret#1@git.example.com/platform.git")]
    [InlineData("ssh://reader:s3cret?@git.example.com/platform.git")]
    public void Url_with_credentials_is_rejected_without_revealing_them(string url)
    {
        var errors = Validate(("Url", url));

        Assert.Contains(errors, text =>
            text.Contains("TokenFile", StringComparison.Ordinal) || text.Contains("https://", StringComparison.Ordinal)
        );
        Assert.DoesNotContain(errors, text => text.Contains("s3cret", StringComparison.Ordinal));
    }

    [Fact]
    public void All_invalid_options_are_reported_together()
    {
        var errors = Validate(
            ("Url", "http://git.example.com/platform.git"),
            ("Branch", "refs/heads/main"),
            ("Path", "../secrets"),
            ("TokenFile", "/run/token"),
            ("PasswordFile", "/run/password"),
            ("CaFile", "/run/ca.pem"),
            ("Name", "Platform!"),
            ("PollInterval", "00:00:00.5")
        );

        foreach (
            var option in new[]
            {
                "Branch: ",
                "CaFile: ",
                "Name",
                "PasswordFile are mutually exclusive",
                "Path: ",
                "PollInterval",
                "TokenFile require an https://",
            }
        )
            Assert.Contains(errors, error => error.Contains(option, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("feature..x")]
    [InlineData("with space")]
    [InlineData("ends.lock")]
    public void Invalid_branch_name_is_rejected(string branch) =>
        Assert.Contains(Validate(("Url", "/srv/git/platform.git"), ("Branch", branch)), text =>
            text.StartsWith("Branch: ", StringComparison.Ordinal)
        );

    [Theory]
    [InlineData("https://git.example.com/team/Kafka_Platform.git", "kafka-platform")]
    [InlineData("/srv/git/platform/", "platform")]
    [InlineData("git@git.example.com:platform.git", "platform")]
    [InlineData("https://git.example.com/...", "repository")]
    public void Name_is_derived_from_the_last_segment_of_the_url(string url, string name) =>
        Assert.Equal(name, GitUrl.Parse(url).Name);

    private static string[] Validate(params (string Key, string Value)[] settings)
    {
        var configuration = new ConfigurationBuilder()
            .AddInMemoryCollection(settings.ToDictionary(setting => setting.Key, setting => (string?)setting.Value))
            .Build();
        using var services = new ServiceCollection()
            .AddLogging()
            .AddGitSource(configuration, _ => new ManifestReading((_, _) => throw Unexpected.Call()))
            .BuildServiceProvider();
        try
        {
            _ = services.GetRequiredService<IOptions<GitSourceOptions>>().Value;
            return [];
        }
        catch (OptionsValidationException exception)
        {
            return [.. exception.Failures];
        }
    }
}
