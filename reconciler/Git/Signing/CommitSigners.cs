using System.Text.RegularExpressions;
using GitOpsKafka.Reconciler.Git.Fetching;
using LibGit2Sharp;
using Commit = LibGit2Sharp.Commit;

namespace GitOpsKafka.Reconciler.Git.Signing;

/// <summary>The keys that may sign commits and tags. Immutable and thread-safe.</summary>
internal sealed partial class CommitSigners
{
    private const string PgpBlockBegin = "-----BEGIN PGP PUBLIC KEY BLOCK-----";

    private const string PgpBlockEnd = "-----END PGP PUBLIC KEY BLOCK-----";

    private readonly List<AllowedSigner> _sshSigners = [];
    private readonly List<OpenPgpKeys> _pgpKeys = [];
    private readonly List<string> _problems = [];

    private CommitSigners(string text)
    {
        Text = text;
        var parts = text.Split(PgpBlockBegin);
        var rest = new StringBuilder(parts[0]);
        foreach (var block in parts.Skip(1).Select(part => part.Split(PgpBlockEnd, 2)))
        {
            if (block.Length != 2)
                throw new FormatException("an OpenPGP key block has no END line");
            _pgpKeys.Add(new OpenPgpKeys(PgpBlockBegin + block[0] + PgpBlockEnd));
            // Empty lines replace the key, so that messages have the line numbers of the file.
            rest.Append('\n', block[0].AsSpan().Count('\n')).Append(block[1]);
        }

        foreach (var (index, line) in rest.ToString().Split('\n').Index())
            AddSshLine(index + 1, line.Trim().TrimStart('\uFEFF'));
    }

    /// <summary>The invalid lines. Like ssh-keygen, the verification skips them, so they allow no signer.</summary>
    public IReadOnlyList<string> Problems => _problems;

    /// <summary>The original text. Two instances with equal text allow the same signers.</summary>
    public string Text { get; }

    /// <summary>Parses the allowed signers.</summary>
    /// <param name="text">Lines in the allowed signers format of ssh-keygen, and ASCII-armored OpenPGP keys.</param>
    /// <param name="location">The origin of the text, for messages.</param>
    /// <exception cref="DesiredSourceException">A key cannot be read, or the text contains no key.</exception>
    public static CommitSigners Parse(string text, string location)
    {
        try
        {
            var signers = new CommitSigners(text);
            if (signers._sshSigners.Count + signers._pgpKeys.Count == 0)
                throw new FormatException(signers._problems.FirstOrDefault() ?? "no key was found");
            return signers;
        }
        catch (Exception failure)
        {
            // Bouncy Castle throws many exception types for a malformed key.
            throw new DesiredSourceException(
                GitReason.SignersUnusable,
                $"the allowed signers in \"{location}\" cannot be used: {failure.Message}: "
                    + "provide lines such as \"ada@example.com ssh-ed25519 AAAA…\", or ASCII-armored OpenPGP keys",
                failure
            );
        }
    }

    /// <summary>
    /// Verifies a tag itself, as Flux does in the mode Tag, and the commit of any other tip. A signed commit does not
    /// authorize its promotion, because it may be on an unreviewed branch.
    /// </summary>
    /// <param name="pinnedSha">The commit that the source names, for which either signature is enough.</param>
    /// <returns>The reason why the tip is not trusted; null if it is.</returns>
    public string? FindProblem(Repository repository, RemoteTip tip, string? pinnedSha)
    {
        const string Unsigned = "is not signed by an allowed key: sign it, or add the key to the allowed signers";
        var commit = tip.Peel(repository);
        if (tip.Tag is null)
            return Verify(repository, commit) ? null : $"commit {commit.Sha} {Unsigned}";
        if (commit.Sha == pinnedSha && Verify(repository, commit))
            return null;
        if (repository.Lookup(new ObjectId(tip.Sha)) is not TagAnnotation annotation)
            return $"tag {tip.Tag} is a lightweight tag, which has no signature: create it with git tag -s";
        var (signature, payload) = SignedTag.Split(RawObjects.ReadContent(repository, tip.Sha, ObjectType.Tag));
        if (!Verify(signature, payload))
            return $"tag {tip.Tag} {Unsigned}";
        // The signature does not cover the reference, so a tag for staging could be pushed as the one for production.
        return annotation.Name == tip.Tag
            ? null
            : $"tag {tip.Tag} was signed with the name {GitRule.Quote(annotation.Name)}: create it with git tag -s";
    }

    public bool Verify(Repository repository, Commit commit)
    {
        var (signature, payload) = SignedCommit.Split(
            RawObjects.ReadContent(repository, commit.Sha, ObjectType.Commit)
        );
        return Verify(signature, payload);
    }

    public bool Verify(string signature, byte[] message)
    {
        try
        {
            return signature.StartsWith(SshSignature.Begin, StringComparison.Ordinal)
                ? SshSignature.KeyOf(signature, message) is { } key && IsAllowed(key, CommitTime(message))
                : _pgpKeys.Exists(keys => keys.Verify(signature, message));
        }
        catch (Exception)
        {
            // A commit is untrusted input, and Bouncy Castle throws many exception types for a malformed signature.
            return false;
        }
    }

    /// <summary>
    /// Follows Git: the first line that knows the key names the principals, and any line may allow one.
    /// </summary>
    private bool IsAllowed(SshPublicKey key, ulong? time)
    {
        var principals = _sshSigners
            .Select(line => line.FindPrincipals(key, time))
            .FirstOrDefault(found => found.Count > 0)
            ?? [];
        return principals.Any(principal => _sshSigners.Exists(line => line.Allows(key, principal, time)));
    }

    /// <summary>Returns the committer or tagger date in Unix seconds, at which a key must be valid.</summary>
    private static ulong? CommitTime(byte[] commit)
    {
        var headers = Encoding.UTF8.GetString(commit).Split("\n\n", 2)[0];
        var seconds = SignerHeader().Match(headers).Groups["seconds"];
        return ulong.TryParse(seconds.ValueSpan, out var time) && time > 0 ? time : null;
    }

    private void AddSshLine(int number, string line)
    {
        if (line.Length == 0 || line[0] == '#')
            return;
        try
        {
            _sshSigners.Add(AllowedSignerParser.Parse(line));
        }
        catch (FormatException failure)
        {
            _problems.Add($"line {number}: {failure.Message}");
        }
    }

    [GeneratedRegex(
        "^(committer|tagger) (.*> +(?<seconds>[0-9]+) )?",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture
    )]
    private static partial Regex SignerHeader();
}
