using System.Buffers.Text;
using System.Security.Cryptography;
using GitOpsKafka.Reconciler.Git.Signing;
using Org.BouncyCastle.Crypto.Parameters;
using Org.BouncyCastle.Crypto.Signers;

namespace GitOpsKafka.Tests.Integration.Git;

/// <summary>Signs as a FIDO security key does. ssh-keygen needs hardware to sign, but not to verify.</summary>
/// <param name="kind">ed25519-sk, ecdsa-sk or webauthn.</param>
internal sealed class SoftwareAuthenticator(string kind) : IDisposable
{
    private const string Application = "ssh:";
    private const string Origin = "https://sign.example.com";

    // User presence, and a signature counter of 42.
    private static readonly byte[] FlagsAndCounter = [1, 0, 0, 0, 42];

    private readonly ECDsa _ecdsa = ECDsa.Create(ECCurve.NamedCurves.nistP256);
    private readonly Ed25519PrivateKeyParameters _ed25519 = new(RandomNumberGenerator.GetBytes(32));

    public string PublicKey => $"{Type} {Convert.ToBase64String(Blob())}";

    private bool IsEd25519 => kind == "ed25519-sk";

    private string Type => IsEd25519 ? "sk-ssh-ed25519@openssh.com" : "sk-ecdsa-sha2-nistp256@openssh.com";

    public string Sign(string message)
    {
        byte[] parameters = [.. Block("git"), .. Block(""), .. Block("sha512")];
        byte[] data =
        [
            .. "SSHSIG"u8,
            .. parameters,
            .. SshReader.Block(SHA512.HashData(Encoding.UTF8.GetBytes(message))),
        ];
        byte[] signature;
        if (kind == "webauthn")
        {
            var client =
                $$"""{"type":"webauthn.get","challenge":"{{Base64Url.EncodeToString(data)}}","origin":"{{Origin}}"}""";
            signature =
            [
                .. Block("webauthn-" + Type),
                .. Authenticate(Encoding.UTF8.GetBytes(client)),
                .. Block(Origin),
                .. Block(client),
                .. Block(""),
            ];
        }
        else
        {
            signature = [.. Block(Type), .. Authenticate(data)];
        }

        byte[] blob =
        [
            .. "SSHSIG"u8,
            0,
            0,
            0,
            1,
            .. SshReader.Block(Blob()),
            .. parameters,
            .. SshReader.Block(signature),
        ];
        return PemEncoding.WriteString("SSH SIGNATURE", blob) + "\n";
    }

    public void Dispose() => _ecdsa.Dispose();

    private byte[] Authenticate(byte[] data)
    {
        byte[] signed =
        [
            .. SHA256.HashData(Encoding.UTF8.GetBytes(Application)),
            .. FlagsAndCounter,
            .. SHA256.HashData(data),
        ];
        if (!IsEd25519)
        {
            var numbers = _ecdsa.SignData(signed, HashAlgorithmName.SHA256);
            return [.. SshReader.Block([.. Number(numbers[..32]), .. Number(numbers[32..])]), .. FlagsAndCounter];
        }

        var signer = new Ed25519Signer();
        signer.Init(true, _ed25519);
        signer.BlockUpdate(signed, 0, signed.Length);
        return [.. SshReader.Block(signer.GenerateSignature()), .. FlagsAndCounter];
    }

    private byte[] Blob()
    {
        var application = Block(Application);
        if (IsEd25519)
            return [.. Block(Type), .. SshReader.Block(_ed25519.GeneratePublicKey().GetEncoded()), .. application];
        var point = _ecdsa.ExportParameters(includePrivateParameters: false).Q;
        return
        [
            .. Block(Type),
            .. Block("nistp256"),
            .. SshReader.Block([4, .. point.X!, .. point.Y!]),
            .. application,
        ];
    }

    private static byte[] Number(byte[] unsigned) =>
        SshReader.Block(
            new System.Numerics.BigInteger(unsigned, isUnsigned: true, isBigEndian: true).ToByteArray(isBigEndian: true)
        );

    private static byte[] Block(string text) => SshReader.Block(Encoding.UTF8.GetBytes(text));
}
