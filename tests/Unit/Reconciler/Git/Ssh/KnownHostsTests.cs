using GitOpsKafka.Reconciler.Git.Signing;
using GitOpsKafka.Reconciler.Git.Ssh;

namespace GitOpsKafka.Tests.Unit.Reconciler.Git.Ssh;

public sealed class KnownHostsTests
{
    private const string First = "AAAAC3NzaC1lZDI1NTE5AAAAIA111111111111111111111111111111111111111111";
    private const string Second = "AAAAC3NzaC1lZDI1NTE5AAAAIA222222222222222222222222222222222222222222";

    // The output of ssh-keygen -H for git.example.com on the default port and on port 2222.
    private const string Hashed = $"""
        |1|BaCiNiemd3ZPEqvwoUlUlZrWbZA=|URpQIQNt+yfDyWE4l21UH94nVQg= ssh-ed25519 {First}
        |1|+O6dkoqU0yXKU+CDQHnPu2gqknk=|H9vm/zoVrbnL1AV4XMCgnG75PgU= ssh-ed25519 {Second}
        """;

    private const string Plain = $"""
        # git.example.com:22 SSH-2.0-OpenSSH_9.2
        git.example.com,192.0.2.7 ssh-ed25519 {First} ada@example.com
        [git.example.com]:2222 ssh-ed25519 {Second}

        """;

    [Theory]
    [InlineData(Plain, "git.example.com", 22, First)]
    [InlineData(Plain, "192.0.2.7", 22, First)]
    [InlineData(Plain, "git.example.com", 2222, Second)]
    [InlineData(Hashed, "git.example.com", 22, First)]
    [InlineData(Hashed, "git.example.com", 2222, Second)]
    public void Lookup_returns_the_key_for_the_host_and_port(string text, string host, int port, string key) =>
        Assert.True(
            Assert.Single(new KnownHosts(text, host, port).Keys).IsSameAs(SshPublicKey.TryParse("ssh-ed25519", key)!)
        );

    [Theory]
    [InlineData(Plain)]
    [InlineData(Hashed)]
    public void Unlisted_host_has_no_keys(string text) =>
        Assert.Empty(new KnownHosts(text, "evil.example.com", 22).Keys);

    [Fact]
    public void Revocation_applies_to_a_hashed_name_in_a_list()
    {
        var text = $"{Plain}@revoked mirror.example.com,{Hashed}";
        var key = SshPublicKey.TryParse("ssh-ed25519", First)!;

        Assert.True(new KnownHosts(Plain, "git.example.com", 22).Trusts(key));
        Assert.False(new KnownHosts(text, "git.example.com", 22).Trusts(key));
    }

    [Theory]
    [InlineData($"@revoked git.example.com ssh-ed25519 {First}")]
    [InlineData("git.example.com ssh-ed25519")]
    public void Revocation_marker_and_incomplete_line_trust_no_key(string text) =>
        Assert.Empty(new KnownHosts(text, "git.example.com", 22).Keys);
}
