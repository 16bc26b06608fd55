using GitOpsKafka.Reconciler.Git.Signing;
using LibGit2Sharp;
using Commit = LibGit2Sharp.Commit;

namespace GitOpsKafka.Tests.Integration.Git;

/// <summary>
/// Each allowed signers file must give the same result here as with git verify-commit and ssh-keygen.
/// </summary>
public sealed class AllowedSignersTests : IDisposable
{
    // The commit time is 2026-03-01 08:00:00 UTC.
    private const string Headers = """
        tree 4b825dc642cb6eb9a060e54bf8d69288fbee4904
        author Ada <ada@example.com> 1600000000 +0000
        committer Ada <ada@example.com> 1772352000 +0200

        """;

    private const string Message = "\nAdd the orders topic\n";

    /// <summary>KEY stands for the signing key, and OTHER for another one.</summary>
    private static readonly (bool IsAllowed, string File)[] Files =
    [
        (true, "ada@example.com KEY"),
        (true, "  ada@example.com\tKEY\ta comment with ssh-rsa in it\r\n"),
        (true, "ssh-admins@example.com KEY"),
        (true, "ssh-ed25519 KEY"),
        (true, "ecdsa-team,*@example.com KEY"),
        (true, "\"Ada Lovelace\" KEY"),
        (true, "\"ada@example.com,Ada L\" namespaces=\"git\" KEY"),
        (true, "ada namespaces=\"file,git\" KEY"),
        (true, "ada NAMESPACES=\"g?t\" KEY"),
        (true, "ada namespaces=\"my files,a\\\"b,git\" KEY"),
        (true, "ada namespaces=\"*,!file\" KEY"),
        (true, "ada valid-after=\"20260101\",valid-before=\"20270101\" KEY"),
        (true, "ada valid-after=\"20260301080000Z\" KEY"),
        (true, "ada valid-before=\"202603010800UTC\" KEY"),
        (true, "not a signer\n# a comment\n\nbob OTHER\nada KEY"),
        (true, "ada valid-before=\"20250101\" KEY\nada valid-after=\"20250101\" KEY"),
        (true, "ada namespaces=\"file\" KEY\nada namespaces=\"git\" KEY"),
        (false, "ada namespaces=\"file\" KEY\nbob namespaces=\"git\" KEY"),
        (false, "ada OTHER KEY"),
        (false, "# ada KEY\nbob OTHER"),
        (false, "!ada KEY"),
        (false, "ada,!ada KEY"),
        (false, "\"ada KEY"),
        (false, "ada namespaces=\"file\" KEY"),
        (false, "ada namespaces=\"Git\" KEY"),
        (false, "ada namespaces=\"\" KEY"),
        (false, "ada namespaces=\"*,!git\" KEY"),
        (false, "ada namespaces=git KEY"),
        (false, "ada namespaces=\"git KEY"),
        (false, "ada namespaces=\"git\", KEY"),
        (false, "ada namespaces=\"git\",namespaces=\"git\" KEY"),
        (false, "ada namespaces=\"git\" valid-after=\"20260101\" KEY"),
        (false, "ada valid-after=\"20260301080001Z\" KEY"),
        (false, "ada valid-before=\"20260301075959z\" KEY"),
        (false, "ada valid-after=\"2026-01-01\" KEY"),
        (false, "ada valid-after=\"202603010800Z\",valid-before=\"202603010800Z\" KEY"),
        (false, "ada no-touch-required KEY"),
        (false, "ada cert-authority KEY"),
    ];

    private readonly TemporaryFolder _folder = new();
    private readonly Repository _repository;

    public AllowedSignersTests() =>
        _repository = new Repository(Repository.Init(_folder.Folder("platform.git"), isBare: true));

    [SkippableFact]
    public async Task Principals_options_and_quoting_are_read_as_by_ssh_keygen()
    {
        var key = await CreateKeyAsync("ada", "ed25519");
        var other = await CreateKeyAsync("bob", "ed25519");
        var commit = WriteCommit(await SignAsync("ada"));

        foreach (var (isAllowed, file) in Files)
        {
            var text = string.Join(
                key,
                file.Split("KEY").Select(part => part.Replace("OTHER", other, StringComparison.Ordinal))
            );
            await ExpectAsync(isAllowed, commit, text);
        }
    }

    [SkippableTheory]
    [InlineData("ed25519", "256")]
    [InlineData("ecdsa", "256")]
    [InlineData("ecdsa", "384")]
    [InlineData("ecdsa", "521")]
    [InlineData("rsa", "2048")]
    [Trait("Category", "Soak")]
    public async Task Key_type_is_verified_as_a_signer_and_as_a_ca(string type, string bits)
    {
        var key = await CreateKeyAsync("ada", type, bits);
        await KeygenAsync("-s", "ada", "-I", "ada", "-n", "ada", "ada.pub");

        await ExpectAsync(true, WriteCommit(await SignAsync("ada")), $"ada {key}");
        await ExpectAsync(true, WriteCommit(await SignAsync("ada-cert.pub")), $"ada cert-authority {key}");
        await ExpectAsync(false, WriteCommit(await SignAsync("ada"), "\nForged\n"), $"ada {key}");
        await ExpectAsync(false, WriteCommit(await SignAsync("ada", "file")), $"ada {key}");
    }

    [SkippableTheory]
    [InlineData("ed25519-sk")]
    [InlineData("ecdsa-sk")]
    [InlineData("webauthn")]
    public async Task Fido_key_signature_is_verified(string kind)
    {
        using var ada = new SoftwareAuthenticator(kind);
        using var bob = new SoftwareAuthenticator(kind);
        var signature = ada.Sign(Headers + Message);

        await ExpectAsync(true, WriteCommit(signature), $"ada {ada.PublicKey}");
        await ExpectAsync(false, WriteCommit(signature), $"bob {bob.PublicKey}");
        await ExpectAsync(false, WriteCommit(signature, "\nForged\n"), $"ada {ada.PublicKey}");
    }

    [SkippableTheory]
    [InlineData(true, "*@example.com cert-authority", "-n ada@example.com -V 20260201:20260401")]
    [InlineData(true, "*@example.com cert-authority,namespaces=\"git\"", "-n root,ada@example.com")]
    [InlineData(false, "*@example.com", "-n ada@example.com")]
    [InlineData(false, "*@example.org cert-authority", "-n ada@example.com")]
    [InlineData(false, "*@example.com,!ada@* cert-authority", "-n ada@example.com")]
    [InlineData(false, "* cert-authority", "-n ada@example.com -V 20260101:20260201")]
    [InlineData(false, "* cert-authority", "-n ada@example.com -V 20260401:20260501")]
    [InlineData(false, "* cert-authority,valid-before=\"20260101\"", "-n ada@example.com")]
    [InlineData(false, "* cert-authority", "-n ada@example.com -h")]
    [InlineData(false, "* cert-authority", "-z 1")]
    public async Task Certificate_requires_a_trusted_ca_a_matching_principal_and_a_valid_period(
        bool isAllowed,
        string line,
        string certificate
    )
    {
        var caKey = await CreateKeyAsync("ca", "ed25519");
        var key = await CreateKeyAsync("ada", "ed25519");
        await KeygenAsync(["-s", "ca", "-I", "ada", .. certificate.Split(' '), "ada.pub"]);
        var commit = WriteCommit(await SignAsync("ada-cert.pub"));

        await ExpectAsync(isAllowed, commit, $"{line} {caKey}");
        await ExpectAsync(false, commit, $"* cert-authority {key}");
    }

    public void Dispose()
    {
        _repository.Dispose();
        _folder.Dispose();
    }

    private async Task ExpectAsync(bool isAllowed, Commit commit, string signers)
    {
        Skip.If(TestDependencies.Current.SshSkipReason is not null, TestDependencies.Current.SshSkipReason);
        var file = _folder.File("allowed_signers", signers + "\n");
        var git = await ToolRun.RunAsync(
            "git",
            [
                "--git-dir",
                _repository.Info.Path,
                "-c",
                $"gpg.ssh.allowedSignersFile={file}",
                "verify-commit",
                commit.Sha,
            ],
            default,
            new Dictionary<string, string?> { ["GIT_CONFIG_GLOBAL"] = "/dev/null", ["GIT_CONFIG_NOSYSTEM"] = "1" }
        );

        Assert.True(isAllowed == (git.ExitCode == 0), $"git exited with {git.ExitCode} for {signers}: {git.Error}");
        Assert.True(isAllowed == IsAllowed(commit, signers), $"expected {isAllowed} for {signers}");
    }

    private bool IsAllowed(Commit commit, string signers)
    {
        try
        {
            return CommitSigners.Parse(signers, "allowed_signers").Verify(_repository, commit);
        }
        catch (DesiredSourceException failure) when (failure.Reason == "SignersUnusable")
        {
            return false;
        }
    }

    private Commit WriteCommit(string signature, string message = Message)
    {
        var text = $"{Headers}gpgsig {signature.TrimEnd().Replace("\n", "\n ", StringComparison.Ordinal)}\n{message}";
        return _repository.Lookup<Commit>(_repository.ObjectDatabase.Write<Commit>(Encoding.UTF8.GetBytes(text)));
    }

    private async Task<string> CreateKeyAsync(string name, string type, string bits = "256")
    {
        await KeygenAsync("-q", "-t", type, "-b", bits, "-N", "", "-C", "", "-f", name);
        return (await File.ReadAllTextAsync(Path.Combine(_folder.Path, name + ".pub"))).Trim();
    }

    private Task<string> SignAsync(string keyFile, string signatureNamespace = "git") =>
        KeygenAsync("-Y", "sign", "-n", signatureNamespace, "-f", keyFile);

    private async Task<string> KeygenAsync(params string[] arguments)
    {
        Skip.If(TestDependencies.Current.SshSkipReason is not null, TestDependencies.Current.SshSkipReason);
        var run = await ToolRun.RunAsync(
            "ssh-keygen",
            arguments,
            default,
            folder: _folder.Path,
            input: Headers + Message
        );
        return run.EnsureSuccess().Output;
    }
}
