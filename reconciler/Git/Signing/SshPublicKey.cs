using System.Buffers.Text;
using System.Security.Cryptography;
using Org.BouncyCastle.Crypto.Utilities;
using Org.BouncyCastle.Security;

namespace GitOpsKafka.Reconciler.Git.Signing;

/// <summary>
/// An SSH public key or certificate. Bouncy Castle verifies the signatures, because .NET has no Ed25519. Immutable.
/// See PROTOCOL.u2f and PROTOCOL.certkeys in https://github.com/openssh/openssh-portable.
/// </summary>
internal sealed class SshPublicKey
{
    private const string Vendor = "@openssh.com";
    private const string CertificateSuffix = "-cert-v01" + Vendor;
    private const string Rsa = "ssh-rsa";
    private const string FidoEcdsa = "sk-ecdsa-sha2-nistp256" + Vendor;

    private static readonly Dictionary<string, Algorithm> Algorithms = new(StringComparer.Ordinal)
    {
        [Rsa] = new(Rsa, Fields: 2, "SHA-512withRSA"),
        ["ssh-ed25519"] = new("ssh-ed25519", Fields: 1, "Ed25519"),
        ["ecdsa-sha2-nistp256"] = new("ecdsa-sha2-nistp256", Fields: 2, "SHA-256withPLAIN-ECDSA", NumberBytes: 32),
        ["ecdsa-sha2-nistp384"] = new("ecdsa-sha2-nistp384", Fields: 2, "SHA-384withPLAIN-ECDSA", NumberBytes: 48),
        ["ecdsa-sha2-nistp521"] = new("ecdsa-sha2-nistp521", Fields: 2, "SHA-512withPLAIN-ECDSA", NumberBytes: 66),
        ["sk-ssh-ed25519" + Vendor] = new("ssh-ed25519", Fields: 1, "Ed25519"),
        [FidoEcdsa] = new("ecdsa-sha2-nistp256", Fields: 2, "SHA-256withPLAIN-ECDSA", NumberBytes: 32),
    };

    private readonly byte[] _blob;
    private readonly string _keyType;
    private readonly Algorithm _algorithm;
    private readonly byte[] _plainKey;
    private readonly byte[]? _fidoApplication;

    /// <param name="blob">The key in wire format, which is the base64 part of a public key file.</param>
    /// <param name="allowCertificate">False for a CA key, because certificates cannot be chained.</param>
    /// <exception cref="FormatException">The key is malformed or has an unsupported type.</exception>
    public SshPublicKey(ReadOnlySpan<byte> blob, bool allowCertificate = true)
    {
        _blob = blob.ToArray();
        var reader = new SshReader(blob);
        Type = reader.ReadText();
        _keyType = KeyTypeOf(Type);
        var isCertificate = _keyType != Type;
        if (!IsSupported(Type) || (isCertificate && !allowCertificate))
            throw new FormatException("the key type is not supported");
        _algorithm = Algorithms[_keyType];
        if (isCertificate)
            reader.ReadBlock(); // The nonce.
        _plainKey = SshReader.Block(Encoding.ASCII.GetBytes(_algorithm.PlainType));
        for (var field = 0; field < _algorithm.Fields; field++)
            _plainKey = [.. _plainKey, .. SshReader.Block(reader.ReadBlock())];
        if (_keyType != _algorithm.PlainType)
            _fidoApplication = reader.ReadBlock().ToArray();
        if (isCertificate)
            Certificate = SshCertificate.Read(blob, reader.Rest);
        else
            reader.ExpectEnd();
    }

    /// <summary>The type name, such as <c>ssh-ed25519</c>.</summary>
    public string Type { get; }

    /// <summary>Null for a plain key.</summary>
    public SshCertificate? Certificate { get; }

    public static bool IsSupported(string type) => Algorithms.ContainsKey(KeyTypeOf(type));

    /// <summary>Returns the key type of a signature algorithm. Only RSA has algorithms with other names.</summary>
    public static string TypeOfAlgorithm(string name) => name is "rsa-sha2-256" or "rsa-sha2-512" ? Rsa : name;

    /// <summary>Reads the two words of a public key. Returns null if they are not a supported key.</summary>
    public static SshPublicKey? TryParse(string type, string base64)
    {
        if (!IsSupported(TypeOfAlgorithm(type)))
            return null;
        try
        {
            var key = new SshPublicKey(Convert.FromBase64String(base64));
            return key.Type == TypeOfAlgorithm(type) ? key : null;
        }
        catch (Exception failure) when (failure is FormatException or ArgumentException)
        {
            return null;
        }
    }

    /// <summary>Returns the key that a host certificate certifies, or this key if it is not a certificate.</summary>
    public SshPublicKey WithoutCertificate() => Certificate is null ? this : new SshPublicKey(_plainKey);

    public bool IsSameAs(SshPublicKey other) => _blob.AsSpan().SequenceEqual(other._blob);

    /// <summary>Verifies a signature in wire format. RSA signatures with SHA-1 are rejected.</summary>
    /// <exception cref="FormatException">The signature is malformed.</exception>
    public bool Verify(ReadOnlySpan<byte> signature, ReadOnlySpan<byte> data)
    {
        var reader = new SshReader(signature);
        var type = reader.ReadText();
        var isWebAuthn = _keyType == FidoEcdsa && type == "webauthn-" + FidoEcdsa;
        var fitsKey = _keyType == Rsa ? type is "rsa-sha2-256" or "rsa-sha2-512" : type == _keyType || isWebAuthn;
        if (!fitsKey)
            return false;
        var value = reader.ReadBlock();
        var signed = _fidoApplication is null ? data.ToArray() : FidoMessage(ref reader, data, isWebAuthn);
        reader.ExpectEnd();
        var signer = SignerUtilities.GetSigner(type == "rsa-sha2-256" ? "SHA-256withRSA" : _algorithm.Signer);
        signer.Init(false, OpenSshPublicKeyUtilities.ParsePublicKey(_plainKey));
        signer.BlockUpdate(signed, 0, signed.Length);
        return signer.VerifySignature(_algorithm.NumberBytes == 0 ? value.ToArray() : PadNumbers(value));
    }

    private static string KeyTypeOf(string type)
    {
        if (!type.EndsWith(CertificateSuffix, StringComparison.Ordinal))
            return type;
        var name = type[..^CertificateSuffix.Length];
        return name.StartsWith("sk-", StringComparison.Ordinal) ? name + Vendor : name;
    }

    /// <summary>Rebuilds what a FIDO authenticator signs: its own state and a hash of the data.</summary>
    private byte[] FidoMessage(ref SshReader reader, ReadOnlySpan<byte> data, bool isWebAuthn)
    {
        var flagsAndCounter = reader.Read(5);
        if (!isWebAuthn)
            return [.. SHA256.HashData(_fidoApplication!), .. flagsAndCounter, .. SHA256.HashData(data)];
        var origin = reader.ReadText();
        var clientData = reader.ReadBlock();
        var extensions = reader.ReadBlock();
        var start =
            $"{{\"type\":\"webauthn.get\",\"challenge\":\"{Base64Url.EncodeToString(data)}\",\"origin\":\"{origin}\"";
        if (!clientData.StartsWith(Encoding.UTF8.GetBytes(start)))
            throw new FormatException("the WebAuthn signature is for other data");
        var clientHash = SHA256.HashData(clientData);
        return [.. SHA256.HashData(_fidoApplication!), .. flagsAndCounter, .. extensions, .. clientHash];
    }

    /// <summary>Converts the two variable-length numbers of an ECDSA signature to fixed length.</summary>
    private byte[] PadNumbers(ReadOnlySpan<byte> numbers)
    {
        var size = _algorithm.NumberBytes;
        var reader = new SshReader(numbers);
        var padded = new byte[2 * size];
        for (var end = size; end <= padded.Length; end += size)
        {
            var number = reader.ReadBlock().TrimStart((byte)0);
            if (number.Length > size)
                throw new FormatException("a number in the ECDSA signature is too large");
            number.CopyTo(padded.AsSpan(end - number.Length));
        }

        return padded;
    }

    /// <param name="PlainType">The type of the same key without FIDO.</param>
    /// <param name="Fields">How many blocks the public key has.</param>
    /// <param name="NumberBytes">The size of each number in an ECDSA signature; 0 for other algorithms.</param>
    private sealed record Algorithm(string PlainType, int Fields, string Signer, int NumberBytes = 0);
}
