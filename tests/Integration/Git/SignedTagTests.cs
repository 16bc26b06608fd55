using GitOpsKafka.Tests.Support.Git;

namespace GitOpsKafka.Tests.Integration.Git;

/// <summary>A tag must be verified as by git verify-tag, and must also have the name that was signed.</summary>
public sealed class SignedTagTests(GitServers servers) : IClassFixture<GitServers>
{
    private const string SshKeys =
        "ssh-keygen -t ed25519 -N '' -f id && ssh-keygen -t ed25519 -N '' -f other "
        + "&& echo ada 'valid-after=\"20200101\"' $(cat id.pub) >signers && git config gpg.format ssh "
        + "&& git config user.signingKey ./id && git config gpg.ssh.allowedSignersFile signers";

    private const string EditMessage = "git tag -f prod $(git cat-file tag prod | sed s/^Release/Edited/ | git mktag)";

    [SkippableTheory]
    [InlineData("git tag -sm Release prod main", true, true)]
    [InlineData("git tag -m Inner inner main && git tag -sm Release prod inner", true, true)]
    [InlineData("git tag -sm Inner inner main && git tag -m Release prod inner", false, false)]
    [InlineData("git tag -u ./other -m Release prod main", false, false)]
    [InlineData($"git tag -sm Release prod main && {EditMessage}", false, false)]
    [InlineData("git tag -sm Release staging main && git tag prod staging", true, false)]
    [InlineData("git tag prod main", false, false)]
    [InlineData("git tag prod $(git commit-tree -S -m Signed main:)", false, false)]
    [InlineData("git tag -m Release prod $(git commit-tree -S -m Signed main:)", false, false)]
    public async Task Tag_needs_a_signature_for_its_own_name(string command, bool isValidInGit, bool isAccepted)
    {
        var git = await TaggedRepository.CreateAsync(servers);
        await git.RunAsync($"{SshKeys} && {command}");
        using var source = Track(git);

        var revision = await source.ReadAsync();

        Assert.Equal(isValidInGit, await git.RunAsync("git verify-tag prod; echo $?") == "0");
        string[] expected = isAccepted ? [] : ["GIT-08"];
        Assert.Equal(expected, revision.Errors.Select(error => error.RuleId));
    }

    [SkippableFact]
    public async Task OpenPgp_signature_is_verified()
    {
        var git = await TaggedRepository.CreateAsync(servers);
        Skip.If((await git.RunAsync("command -v gpg-agent || true")).Length == 0, "GnuPG is not installed");
        using var home = new TemporaryFolder();
        await git.RunAsync(
            $"export GNUPGHOME='{home.Path}'; trap 'gpgconf --kill gpg-agent' EXIT; "
                + "gpg --batch --passphrase '' --quick-generate-key ada@example.com ed25519 sign "
                + "&& gpg --armor --export >signers && git tag -u ada@example.com -m Release prod main "
                + "&& git verify-tag prod"
        );
        using var source = Track(git);
        var signed = await source.ReadAsync();

        await git.RunAsync(EditMessage);
        var edited = await source.ReadAsync();

        Assert.Empty(signed.Errors);
        Assert.Same(signed, edited.LastValid);
        Assert.True(edited.Commit.Sequence > signed.Commit.Sequence);
    }

    [SkippableFact]
    public async Task Pinned_commit_uses_the_signature_of_its_tag()
    {
        var git = await TaggedRepository.CreateAsync(servers);
        await git.RunAsync($"{SshKeys} && git tag -sm Release prod main~1");
        using var tagged = Track(git, git.Commits[2]);
        using var untagged = Track(git, git.Commits[3]);

        Assert.Empty((await tagged.ReadAsync()).Errors);
        Assert.Equal("GIT-08", Assert.Single((await untagged.ReadAsync()).Errors).RuleId);
    }

    [SkippableTheory]
    [InlineData("git tag prod")]
    [InlineData("git tag -m Release prod")]
    public async Task Unsigned_tag_does_not_block_a_signed_commit_that_is_pinned(string tag)
    {
        var git = await TaggedRepository.CreateAsync(servers);
        await git.RunAsync($"{SshKeys} && {tag} $(git commit-tree -S -m Signed main:)");
        using var source = Track(git, await git.RunAsync("git rev-parse prod^0"));

        Assert.Empty((await source.ReadAsync()).Errors);
    }

    [SkippableFact]
    public async Task Rejected_detached_head_falls_back_to_the_last_commit_of_its_branch()
    {
        const string Advance = "git update-ref refs/heads/main $(git commit-tree -S -m Signed -p main main:)";
        var git = await TaggedRepository.CreateAsync(servers);
        await git.RunAsync($"{SshKeys} && {Advance} && {Advance}");
        using var source = servers.Track(git.Remote, "git", options =>
        {
            options.Branch = "HEAD";
            options.SignersFile = Path.Combine(git.Remote.Path, "signers");
        });
        source.Sequence.LastReportedSha = await git.RunAsync("git rev-parse main~1");
        var active = await source.ReadAsync();

        await git.RunAsync("git update-ref --no-deref HEAD $(git commit-tree -m Unsigned -p main main:)");
        await git.RunAsync("echo grace $(cat other.pub) >>signers");

        Assert.Equal(active.Commit.Sha, (await source.ReadAsync()).LastValid?.Commit.Sha);
    }

    private GitSourceFixture Track(TaggedRepository git, string? commit = null) =>
        servers.Track(git.Remote, "git", options =>
        {
            options.Tag = "prod";
            options.Commit = commit;
            options.SignersFile = Path.Combine(git.Remote.Path, "signers");
        });
}
