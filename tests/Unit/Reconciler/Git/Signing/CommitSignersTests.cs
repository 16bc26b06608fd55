using GitOpsKafka.Reconciler.Git.Signing;
using GitOpsKafka.TestCluster;
using GitOpsKafka.Tests.Support.Git;
using LibGit2Sharp;
using Commit = LibGit2Sharp.Commit;

namespace GitOpsKafka.Tests.Unit.Reconciler.Git.Signing;

/// <summary>
/// Uses sample commits that Git signed with ssh-keygen and GnuPG. The signers file contains the keys of all samples
/// except <c>stranger</c>.
/// </summary>
public sealed class CommitSignersTests : IDisposable
{
    private static readonly string SampleDirectory = Path.Combine(
        Checkout.Root,
        "tests",
        "Unit",
        "Reconciler",
        "Git",
        "Signing"
    );

    private readonly TemporaryFolder _folder = new();
    private readonly OriginRepository _origin;

    public CommitSignersTests() => _origin = new OriginRepository(_folder.Folder("platform.git"));

    private static string SignersFile => Path.Combine(SampleDirectory, "signers");

    [Theory]
    [InlineData("ed25519", true)]
    [InlineData("ecdsa", true)]
    [InlineData("rsa", true)]
    [InlineData("openpgp", true)]
    [InlineData("stranger", false)]
    public async Task Commit_is_accepted_only_if_a_trusted_key_signed_it(string sample, bool isValid)
    {
        Push(File.ReadAllText(Path.Combine(SampleDirectory, sample + ".commit")));
        using var fixture = new GitSourceFixture(_origin.Path, options => options.SignersFile = SignersFile);

        var revision = await fixture.ReadAsync();

        string[] expectedRuleIds = isValid ? [] : ["GIT-08"];
        Assert.Equal(expectedRuleIds, revision.Errors.Select(error => error.RuleId));
    }

    [Theory]
    [InlineData("ed25519")]
    [InlineData("openpgp")]
    public async Task Commit_that_was_modified_after_signing_is_rejected(string sample)
    {
        Push(
            File.ReadAllText(Path.Combine(SampleDirectory, sample + ".commit"))
                .Replace("Signed with", "Forged with", StringComparison.Ordinal)
        );
        using var fixture = new GitSourceFixture(_origin.Path, options => options.SignersFile = SignersFile);

        Assert.False((await fixture.ReadAsync()).IsValid);
    }

    [Fact]
    public async Task Same_commit_is_verified_again_when_the_trusted_keys_change()
    {
        _origin.Commit("main", ("orders.yaml", "orders"));
        var signers = _folder.File("signers", File.ReadAllText(SignersFile));
        using var fixture = new GitSourceFixture(_origin.Path, options => options.SignersFile = signers);
        Assert.False((await fixture.ReadAsync()).IsValid);

        Push(File.ReadAllText(Path.Combine(SampleDirectory, "stranger.commit")));
        Assert.False((await fixture.ReadAsync()).IsValid);
        _folder.File("signers", "stranger@example.com " + ReadUntrustedKey());

        Assert.True((await fixture.ReadAsync()).IsValid);
    }

    /// <summary>
    /// Otherwise drift correction would keep restoring the untrusted revision and would revert every manual fix.
    /// </summary>
    [Fact]
    public async Task Active_revision_is_dropped_when_its_signing_key_is_no_longer_trusted()
    {
        Push(File.ReadAllText(Path.Combine(SampleDirectory, "stranger.commit")));
        var signers = _folder.File("signers", "stranger@example.com " + ReadUntrustedKey());
        using var fixture = new GitSourceFixture(_origin.Path, options => options.SignersFile = signers);
        var revokedRevision = await fixture.ReadAsync();
        _origin.Commit("main", ("users.yaml", "users"));
        Assert.Same(revokedRevision, (await fixture.ReadAsync()).LastValid);

        _folder.File("signers", File.ReadAllText(SignersFile));

        Assert.Null((await fixture.ReadAsync()).LastValid);
    }

    /// <summary>
    /// GnuPG generated the keys and signed with the subkey of <c>good</c>. In <c>unbound</c>, that subkey is attached
    /// to a different primary key.
    /// </summary>
    [Theory]
    [InlineData("good", true)]
    [InlineData("revoked", false)]
    [InlineData("primary-revoked", false)]
    [InlineData("primary-expired", false)]
    [InlineData("unbound", false)]
    public void Subkey_is_accepted_only_while_it_is_validly_bound_to_a_valid_primary_key(string keys, bool isAccepted)
    {
        static string Read(string name) => File.ReadAllText(Path.Combine(SampleDirectory, "subkeys", name + ".asc"));

        Assert.Equal(
            isAccepted,
            CommitSigners.Parse(Read(keys), keys).Verify(Read("signature"), "Signed with a subkey"u8.ToArray())
        );
    }

    [Theory]
    [InlineData("")]
    [InlineData("# nobody")]
    [InlineData("ada@example.com")]
    [InlineData("ada@example.com valid-before=\"20270101\" ssh-ed25519 AAAA")]
    [InlineData("-----BEGIN PGP PUBLIC KEY BLOCK-----\n\nnothing")]
    public void Signers_file_without_a_valid_key_is_reported(string text) =>
        Assert.Equal(
            "SignersUnusable",
            Assert.Throws<DesiredSourceException>(() => CommitSigners.Parse(text, "signers")).Reason
        );

    [Fact]
    public async Task Invalid_line_is_logged_with_its_number_and_the_other_signers_still_apply()
    {
        Push(File.ReadAllText(Path.Combine(SampleDirectory, "ed25519.commit")));
        var lines = File.ReadAllLines(SignersFile)
            .Append("ada@example.com no-touch-required " + ReadUntrustedKey())
            .ToList();
        var signers = _folder.File("signers", string.Join('\n', lines));
        using var fixture = new GitSourceFixture(_origin.Path, options => options.SignersFile = signers);

        Assert.True((await fixture.ReadAsync()).IsValid);
        Assert.Single(fixture.Log.Lines, line =>
            line.Contains($"line {lines.Count}: the options", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Public_key_without_a_principal_is_accepted()
    {
        Push(File.ReadAllText(Path.Combine(SampleDirectory, "stranger.commit")));
        var signers = _folder.File("signers", ReadUntrustedKey() + " stranger@laptop");
        using var fixture = new GitSourceFixture(_origin.Path, options => options.SignersFile = signers);

        Assert.True((await fixture.ReadAsync()).IsValid);
    }

    public void Dispose()
    {
        _origin.Dispose();
        _folder.Dispose();
    }

    /// <summary>
    /// Extracts the public key of the <c>stranger</c> sample from its SSH signature, which embeds the key.
    /// </summary>
    private static string ReadUntrustedKey()
    {
        var lines = File.ReadAllLines(Path.Combine(SampleDirectory, "stranger.commit"))
            .SkipWhile(line => !line.StartsWith("gpgsig", StringComparison.Ordinal))
            .Skip(1)
            .TakeWhile(line => !line.Contains("END", StringComparison.Ordinal));
        var reader = new SshReader(Convert.FromBase64String(string.Concat(lines)).AsSpan(10));
        return "ssh-ed25519 " + Convert.ToBase64String(reader.ReadBlock());
    }

    /// <summary>
    /// Points the main branch at the raw commit, after storing the single-file tree that the commit refers to.
    /// </summary>
    private void Push(string commit)
    {
        _origin.Commit("other", ("orders.yaml", "orders"));
        using var repository = new Repository(_origin.Path);
        var id = repository.ObjectDatabase.Write<Commit>(Encoding.UTF8.GetBytes(commit));
        repository.Refs.Add("refs/heads/main", id, allowOverwrite: true);
    }
}
