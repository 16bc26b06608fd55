using System.Buffers;
using System.Security.Cryptography;

namespace GitOpsKafka.Backup.Format;

/// <summary>The 256-bit key of an encrypted backup. Immutable.</summary>
internal sealed class EncryptionKey
{
    private const int Length = 32;

    private readonly byte[] _key;

    private EncryptionKey(byte[] key)
    {
        _key = key;
        var id = HKDF.DeriveKey(HashAlgorithmName.SHA256, key, 8, salt: [], "gitopskafka backup key id"u8.ToArray());
        Id = Convert.ToHexStringLower(id);
    }

    /// <summary>Identifies the key without revealing it.</summary>
    public string Id { get; }

    /// <summary>Reads a key file. Returns null if <paramref name="path"/> is null.</summary>
    /// <exception cref="BackupException">The file cannot be read, or contains no key.</exception>
    public static EncryptionKey? Load(string? path)
    {
        if (path is null)
            return null;
        try
        {
            return Parse(File.ReadAllBytes(path), path);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new BackupException(
                BackupReasons.EncryptionKeyInvalid,
                $"Cannot read the encryption key from {path}. Check that the file or the key of the Secret exists.",
                exception
            );
        }
    }

    /// <summary>Accepts 32 bytes, or their Base64 or hexadecimal text.</summary>
    /// <param name="source">Names the origin of the content in an error message.</param>
    public static EncryptionKey Parse(ReadOnlySpan<byte> content, string source)
    {
        if (content.Length == Length)
            return new EncryptionKey(content.ToArray());

        var text = Encoding.ASCII.GetString(content).Trim();
        var key = new byte[Length];
        var isHex = text.Length == 2 * Length && Convert.FromHexString(text, key, out _, out _) == OperationStatus.Done;
        if (isHex || (Convert.TryFromBase64String(text, key, out var written) && written == Length))
            return new EncryptionKey(key);
        throw new BackupException(
            BackupReasons.EncryptionKeyInvalid,
            $"{source} does not contain an encryption key of 32 bytes, in binary, Base64 or hexadecimal. "
                + "Generate a new key with 'openssl rand -base64 32'."
        );
    }

    /// <summary>
    /// Creates the cipher of one object. Each object has its own key, so random nonces stay far from their limit, and
    /// an object cannot be moved to another name or backup.
    /// </summary>
    public AesGcm CreateCipher(string backupId, string objectKey)
    {
        Span<byte> derived = stackalloc byte[Length];
        var salt = Encoding.UTF8.GetBytes(backupId);
        HKDF.DeriveKey(HashAlgorithmName.SHA256, _key, derived, salt, Encoding.UTF8.GetBytes(objectKey));
        return new AesGcm(derived, FrameCodec.TagLength);
    }
}
