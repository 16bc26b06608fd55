using GitOpsKafka.Reconciler.Git.Ssh;

namespace GitOpsKafka.Tests.Unit.Reconciler.Git.Ssh;

public sealed class KnownHostsTests
{
    // The output of ssh-keygen -H for git.example.com on the default port and on port 2222.
    private const string Hashed = """
        |1|BaCiNiemd3ZPEqvwoUlUlZrWbZA=|URpQIQNt+yfDyWE4l21UH94nVQg= ssh-ed25519 AAAAfirst
        |1|+O6dkoqU0yXKU+CDQHnPu2gqknk=|H9vm/zoVrbnL1AV4XMCgnG75PgU= ssh-ed25519 AAAAsecond
        """;

    private const string Plain = """
        # git.example.com:22 SSH-2.0-OpenSSH_9.2
        git.example.com,192.0.2.7 ssh-ed25519 AAAAfirst ada@example.com
        [git.example.com]:2222 ssh-ed25519 AAAAsecond

        """;

    [Theory]
    [InlineData(Plain, "git.example.com", 22, "AAAAfirst")]
    [InlineData(Plain, "192.0.2.7", 22, "AAAAfirst")]
    [InlineData(Plain, "git.example.com", 2222, "AAAAsecond")]
    [InlineData(Hashed, "git.example.com", 22, "AAAAfirst")]
    [InlineData(Hashed, "git.example.com", 2222, "AAAAsecond")]
    public void Lookup_returns_the_key_for_the_host_and_port(string text, string host, int port, string key) =>
        Assert.Equal(("ssh-ed25519", key), Assert.Single(KnownHosts.KeysOf(text, host, port)));

    [Theory]
    [InlineData(Plain)]
    [InlineData(Hashed)]
    public void Unlisted_host_has_no_keys(string text) => Assert.Empty(KnownHosts.KeysOf(text, "evil.example.com", 22));

    [Theory]
    [InlineData("@revoked git.example.com ssh-ed25519 AAAAfirst")]
    [InlineData("git.example.com ssh-ed25519")]
    public void Revocation_marker_and_incomplete_line_are_rejected(string text) =>
        Assert.Throws<FormatException>(() => KnownHosts.KeysOf(text, "git.example.com", 22));
}
