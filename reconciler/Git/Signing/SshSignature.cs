using System.Security.Cryptography;

namespace GitOpsKafka.Reconciler.Git.Signing;

/// <summary>
/// Verifies the signatures that ssh-keygen creates for Git. Pure.
/// See https://github.com/openssh/openssh-portable/blob/master/PROTOCOL.sshsig.
/// </summary>
internal static class SshSignature
{
    public const string Begin = "-----BEGIN SSH SIGNATURE-----";

    public const string GitNamespace = "git";

    /// <returns>The key that signed the message; null when the signature is invalid or not for Git.</returns>
    /// <exception cref="FormatException">The signature is malformed.</exception>
    public static SshPublicKey? KeyOf(string armored, ReadOnlySpan<byte> message)
    {
        var bytes = Convert.FromBase64String(string.Concat(armored.Split('\n').Where(line => !line.StartsWith('-'))));
        var reader = new SshReader(bytes);
        if (!reader.Read(6).SequenceEqual("SSHSIG"u8) || reader.ReadInt32() != 1)
            return null;
        var key = new SshPublicKey(reader.ReadBlock());
        var purpose = reader.ReadText();
        reader.ReadBlock(); // Reserved.
        var hashName = reader.ReadText();
        var signature = reader.ReadBlock();
        reader.ExpectEnd();
        if (purpose != GitNamespace || hashName is not ("sha256" or "sha512"))
            return null;
        var hash = hashName == "sha256" ? SHA256.HashData(message) : SHA512.HashData(message);
        byte[] signed = [.. "SSHSIG"u8, .. Block(purpose), .. Block(""), .. Block(hashName), .. SshReader.Block(hash)];
        return key.Verify(signature, signed) ? key : null;
    }

    private static byte[] Block(string text) => SshReader.Block(Encoding.ASCII.GetBytes(text));
}
