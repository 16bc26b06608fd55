using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Formats.Asn1;
using System.Security.Cryptography;

namespace GitOpsKafka.Clients.Kafka.Connections;

/// <summary>
/// The contents of a keystore in Java's JKS format, version 2. Immutable. Source: <c>JavaKeyStore</c> and
/// <c>KeyProtector</c> in OpenJDK's package <c>sun.security.provider</c>.
/// </summary>
[SuppressMessage("Security", "CA5350", Justification = "The file format uses SHA-1.")]
internal sealed class JavaKeyStore
{
    private const int PrivateKeyTag = 1;
    private const int DigestBytes = SHA1.HashSizeInBytes;

    /// <summary>The entries in file order. A trusted certificate has no key.</summary>
    private readonly List<(string ChainPem, byte[]? ProtectedKey)> _entries = [];

    private JavaKeyStore() { }

    public string CertificatesPem => string.Concat(_entries.Select(entry => entry.ChainPem));

    public static bool HasFormat(byte[] bytes) => bytes is [0xFE, 0xED, 0xFE, 0xED, 0, 0, 0, 2, ..];

    /// <param name="password">Null skips the integrity check, as it does in Java.</param>
    /// <exception cref="CryptographicException">The file is malformed, or the password is wrong.</exception>
    public static JavaKeyStore Read(byte[] bytes, string? password)
    {
        var store = new JavaKeyStore();
        ReadOnlySpan<byte> rest = bytes.AsSpan(8);
        for (var count = TakeInt32(ref rest); count > 0; count--)
        {
            var isKey = TakeInt32(ref rest) == PrivateKeyTag;
            SkipText(ref rest); // alias
            Take(ref rest, 8); // creation time
            var key = isKey ? TakeBlock(ref rest) : null;
            var chain = new StringBuilder();
            for (var links = isKey ? TakeInt32(ref rest) : 1; links > 0; links--)
            {
                SkipText(ref rest); // certificate type
                chain.Append(PemEncoding.WriteString("CERTIFICATE", TakeBlock(ref rest))).Append('\n');
            }

            store._entries.Add((chain.ToString(), key));
        }

        var content = bytes.AsSpan(0, bytes.Length - rest.Length);
        if (
            password is not null
            && !Digest(password, [.. "Mighty Aphrodite"u8, .. content]).AsSpan().SequenceEqual(rest)
        )
            throw new CryptographicException("The password is wrong, or the file is damaged.");
        return store;
    }

    /// <summary>Returns the first private key and its certificate chain in PEM format.</summary>
    /// <exception cref="CryptographicException">There is no key, or the password is wrong.</exception>
    public (string Chain, string Key) ReadKey(string password)
    {
        if (_entries.Find(entry => entry.ProtectedKey is not null) is not (var chain, { } protectedKey))
            throw new CryptographicException("The store has no private key.");
        ReadOnlySpan<byte> rest = Unwrap(protectedKey);
        var stream = Take(ref rest, DigestBytes).ToArray(); // The salt starts a key stream of chained digests.
        var key = Take(ref rest, rest.Length - DigestBytes).ToArray();
        for (var index = 0; index < key.Length; index++)
        {
            if (index % DigestBytes == 0)
                stream = Digest(password, stream);
            key[index] ^= stream[index % DigestBytes];
        }

        return Digest(password, key).AsSpan().SequenceEqual(rest)
            ? (chain, PemEncoding.WriteString("PRIVATE KEY", key))
            : throw new CryptographicException("The key cannot be decrypted with ssl.key.password.");
    }

    /// <summary>Returns the encrypted data of an EncryptedPrivateKeyInfo structure.</summary>
    private static byte[] Unwrap(byte[] protectedKey)
    {
        try
        {
            var info = new AsnReader(protectedKey, AsnEncodingRules.BER).ReadSequence();
            info.ReadSequence(); // algorithm
            return info.ReadOctetString();
        }
        catch (AsnContentException failure)
        {
            throw new CryptographicException("The private key is malformed.", failure);
        }
    }

    private static byte[] Digest(string password, byte[] data) =>
        SHA1.HashData([.. Encoding.BigEndianUnicode.GetBytes(password), .. data]);

    private static int TakeInt32(ref ReadOnlySpan<byte> rest) => BinaryPrimitives.ReadInt32BigEndian(Take(ref rest, 4));

    private static byte[] TakeBlock(ref ReadOnlySpan<byte> rest)
    {
        var length = TakeInt32(ref rest);
        return Take(ref rest, length).ToArray();
    }

    private static void SkipText(ref ReadOnlySpan<byte> rest)
    {
        var length = BinaryPrimitives.ReadUInt16BigEndian(Take(ref rest, 2));
        Take(ref rest, length);
    }

    private static ReadOnlySpan<byte> Take(scoped ref ReadOnlySpan<byte> rest, int length)
    {
        if (length < 0 || length > rest.Length)
            throw new CryptographicException("The file is truncated.");
        var taken = rest[..length];
        rest = rest[length..];
        return taken;
    }
}
