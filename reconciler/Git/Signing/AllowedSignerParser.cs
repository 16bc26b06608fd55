using System.Text.RegularExpressions;

namespace GitOpsKafka.Reconciler.Git.Signing;

/// <summary>
/// Parses a line of an allowed signers file as ssh-keygen does: principals, options, key type, key and comment.
/// Messages never quote the line, which could be part of a private key.
/// See https://man.openbsd.org/ssh-keygen#ALLOWED_SIGNERS.
/// </summary>
internal static partial class AllowedSignerParser
{
    private static readonly string[] TimeFormats = ["yyyyMMdd", "yyyyMMddHHmm", "yyyyMMddHHmmss"];

    /// <param name="line">A trimmed line that is neither empty nor a comment.</param>
    /// <exception cref="FormatException">The line is invalid.</exception>
    public static AllowedSigner Parse(string line)
    {
        // ssh-keygen requires a principal. A bare public key is accepted too.
        if (TryReadKey(line) is { } bare)
            return new AllowedSigner("*", bare);
        var start = Principals().Match(line);
        if (!start.Success)
            throw new FormatException("the principals have an unclosed quote, or the key is missing");
        var principals = start.Groups["names"].Value.Replace("\"", "", StringComparison.Ordinal);
        var rest = line[start.Length..];
        if (TryReadKey(rest) is { } key)
            return new AllowedSigner(principals, key);
        var options = OptionList().Match(rest);
        key = TryReadKey(rest[options.Length..])
            ?? throw new FormatException("the line has no valid Ed25519, ECDSA, RSA or FIDO public key");
        return WithOptions(new AllowedSigner(principals, key), options.Value.TrimEnd());
    }

    private static SshPublicKey? TryReadKey(string text)
    {
        var words = text.Split([' ', '\t'], 3, StringSplitOptions.RemoveEmptyEntries);
        return words.Length < 2 ? null : SshPublicKey.TryParse(words[0], words[1]);
    }

    private static AllowedSigner WithOptions(AllowedSigner signer, string options)
    {
        var parsed = Options().Match(options);
        if (!parsed.Success || options.EndsWith(','))
        {
            throw new FormatException(
                "the options are invalid; use cert-authority, namespaces=\"…\", valid-after=\"…\" and "
                    + "valid-before=\"…\""
            );
        }

        signer = signer with { IsCertificateAuthority = parsed.Groups["ca"].Success };
        foreach (var (name, quoted) in parsed.Groups["name"].Captures.Zip(parsed.Groups["value"].Captures))
        {
            var value = quoted.Value.Replace("\\\"", "\"", StringComparison.Ordinal);
            signer = name.Value.ToLowerInvariant() switch
            {
                "namespaces" when signer.Namespaces is null => signer with { Namespaces = value },
                "valid-after" when signer.ValidAfter is null => signer with { ValidAfter = ParseTime(value) },
                "valid-before" when signer.ValidBefore is null => signer with { ValidBefore = ParseTime(value) },
                _ => throw new FormatException($"the option {name.Value} is repeated"),
            };
        }

        if (signer.ValidBefore <= signer.ValidAfter)
            throw new FormatException("valid-before is not later than valid-after");
        return signer;
    }

    /// <summary>Returns Unix seconds. A time without the suffix Z or UTC is in the time zone of the process.</summary>
    private static ulong ParseTime(string text)
    {
        var digits = UtcSuffix().Replace(text, "");
        var zone = digits.Length < text.Length ? DateTimeStyles.AssumeUniversal : DateTimeStyles.AssumeLocal;
        if (
            !DateTimeOffset.TryParseExact(digits, TimeFormats, CultureInfo.InvariantCulture, zone, out var time)
            || time <= DateTimeOffset.UnixEpoch
        )
        {
            throw new FormatException("a time is invalid; use YYYYMMDD, YYYYMMDDHHMM or YYYYMMDDHHMMSS, and Z for UTC");
        }

        return (ulong)time.ToUnixTimeSeconds();
    }

    // The principals end at white space, or at the end of the first quoted part.
    [GeneratedRegex("""^((?<names>[^ \t"]*"[^"]*")[ \t]*|(?<names>[^ \t"]+)[ \t]+)""", RegexOptions.ExplicitCapture)]
    private static partial Regex Principals();

    // The options end at the first white space outside quotes.
    [GeneratedRegex("""^(?>\\"|"(?>\\"|[^"])*"|[^ \t"])*[ \t]*""", RegexOptions.ExplicitCapture)]
    private static partial Regex OptionList();

    [GeneratedRegex(
        """^(?>(?>(?<ca>cert-authority)|(?<name>namespaces|valid-after|valid-before)="(?<value>(?>\\"|[^"])*)")?(,|$))*$""",
        RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase
    )]
    private static partial Regex Options();

    [GeneratedRegex("(Z|UTC)$", RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase)]
    private static partial Regex UtcSuffix();
}
