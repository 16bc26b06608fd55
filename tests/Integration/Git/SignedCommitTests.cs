using GitOpsKafka.Reconciler.Git.Signing;
using LibGit2Sharp;
using Commit = LibGit2Sharp.Commit;

namespace GitOpsKafka.Tests.Integration.Git;

/// <summary>The bytes of a commit must be verified as by git verify-commit. A character stands for one byte.</summary>
public sealed class SignedCommitTests : IDisposable
{
    private const string Headers =
        "tree 4b825dc642cb6eb9a060e54bf8d69288fbee4904\n"
        + "author Ada <ada@example.com> 1772352000 +0000\ncommitter Ada <ada@example.com> 1772352000 +0000\n";

    /// <summary>The signed text and the stored text after the headers. SIG stands for the signature header.</summary>
    private static readonly (bool IsValid, string Signed, string Stored)[] Commits =
    [
        (true, "encoding ISO-8859-1\n\nCaf\u00E9\n", "encoding ISO-8859-1\nSIG\nCaf\u00E9\n"),
        (true, "\nOrders\r\n\r\ngpgsig text\n more", "SIG\nOrders\r\n\r\ngpgsig text\n more"),
        (true, "\n", "SIG\n"),
        (true, "mergetag a\n \n gpgsig b\n\nMerge\n", "mergetag a\n \n gpgsig b\nSIG\nMerge\n"),
        (true, "change-id abc\n\nOrders\n", "SIGchange-id abc\n\nOrders\n"),
        (true, "\nOrders\n", "SIGgpgsig-sha256 a\n b\n\nOrders\n"),
        (true, "\nOrders\n", "gpgsig-sha256 a\n b\nSIG\nOrders\n"),
        (false, "\nCaf\u00E9\n", "SIG\nCaf\u00E8\n"),
        (false, "\nCaf\u00EF\u00BF\u00BD\n", "SIG\nCaf\u00E9\n"),
        (false, "\nOrders\n", "SIG\nOrders\n\0Forged"),
        (false, "\nOrders\n", "SIGchange-id abc\n\nOrders\n"),
        (false, "\nOrders\n", "\nOrders\nSIG"),
        (false, "\nOrders\n", "gpgsig -\nSIG\nOrders\n"),
    ];

    private readonly TemporaryFolder _folder = new();

    [SkippableFact]
    public async Task Ssh_signature_covers_the_same_bytes_as_in_git()
    {
        Skip.If(TestDependencies.Current.SshSkipReason is not null, TestDependencies.Current.SshSkipReason);
        (await ShellAsync("ssh-keygen -t ed25519 -N '' -f id && echo ada $(cat id.pub) >signers")).EnsureSuccess();

        await Assert.AllAsync(Commits, commit => ExpectAsync(commit, "ssh-keygen -Y sign -n git -f id"));
    }

    [SkippableTheory]
    [InlineData("ed25519")]
    [InlineData("nistp256")]
    [InlineData("rsa2048")]
    public async Task OpenPgp_signature_covers_the_same_bytes_as_in_git(string algorithm)
    {
        Skip.If((await ShellAsync("command -v gpg && command -v gpg-agent")).ExitCode != 0, "GnuPG is not installed");
        try
        {
            var create = $"gpg --batch --passphrase '' --quick-generate-key ada@example.com {algorithm} sign";
            (await ShellAsync($"{create} && gpg --armor --export >signers")).EnsureSuccess();

            await Assert.AllAsync(Commits, commit => ExpectAsync(commit, "gpg -bsa"));
            await ExpectAsync(Commits[0], "gpg -bsa --textmode");
            await ExpectAsync((false, "\nOrders\n", "SIGSIG\nOrders\n"), "gpg -bsa");
            if (algorithm == "rsa2048")
                await ExpectAsync((false, "\nOrders\n", "SIG\nOrders\n"), "gpg -bsa --digest-algo MD5");
        }
        finally
        {
            await ShellAsync("gpgconf --kill gpg-agent");
        }
    }

    public void Dispose() => _folder.Dispose();

    private async Task ExpectAsync((bool IsValid, string Signed, string Stored) commit, string signCommand)
    {
        await File.WriteAllTextAsync(Path.Combine(_folder.Path, "payload"), Headers + commit.Signed, Encoding.Latin1);
        var signature = (await ShellAsync($"{signCommand} <payload")).EnsureSuccess().Output.TrimEnd();
        var header = $"gpgsig {signature.Replace("\n", "\n ", StringComparison.Ordinal)}\n";
        var stored = Headers + commit.Stored.Replace("SIG", header, StringComparison.Ordinal);
        using var repository = new Repository(Repository.Init(_folder.Path));
        var id = repository.ObjectDatabase.Write<Commit>(Encoding.Latin1.GetBytes(stored));

        var git = await ShellAsync($"git -c gpg.ssh.allowedSignersFile=signers verify-commit {id.Sha}");
        var signers = CommitSigners.Parse(await File.ReadAllTextAsync(Path.Combine(_folder.Path, "signers")), "file");

        Assert.True(commit.IsValid == (git.ExitCode == 0), $"git exited with {git.ExitCode}: {git.Error}");
        Assert.Equal(commit.IsValid, signers.Verify(repository, repository.Lookup<Commit>(id)));
    }

    private Task<ToolRun> ShellAsync(string command)
    {
        var environment = new Dictionary<string, string?>
        {
            ["GNUPGHOME"] = _folder.Path,
            ["GIT_CONFIG_GLOBAL"] = "/dev/null",
            ["GIT_CONFIG_NOSYSTEM"] = "1",
        };
        return ToolRun.RunAsync("sh", ["-c", command], default, environment, folder: _folder.Path);
    }
}
