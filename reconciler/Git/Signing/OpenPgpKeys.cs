using Org.BouncyCastle.Bcpg;
using Org.BouncyCastle.Bcpg.OpenPgp;

namespace GitOpsKafka.Reconciler.Git.Signing;

/// <summary>
/// The OpenPGP public keys in the output of <c>gpg --armor --export</c>, except for revoked keys. Thread-safe.
/// </summary>
internal sealed class OpenPgpKeys(string armored)
{
    private readonly List<(PgpPublicKey Key, DateTime End)> _keys =
    [
        .. new PgpPublicKeyRingBundle(Decode(armored)).GetKeyRings().SelectMany(UsableKeysOf),
    ];

    /// <summary>
    /// Returns whether one of the keys signed the message and had not expired at the time of signing.
    /// </summary>
    public bool Verify(string signature, byte[] message)
    {
        // Git requires exactly one signature.
        if (signature.Split("-----BEGIN PGP ") is not ["", _])
            return false;
        if (new PgpObjectFactory(Decode(signature)).NextPgpObject() is not PgpSignatureList { Count: 1 } signatures)
            return false;
        var pgpSignature = signatures[0];
        var isForData = pgpSignature.SignatureType is PgpSignature.BinaryDocument or PgpSignature.CanonicalTextDocument;
        if (!isForData || pgpSignature.HashAlgorithm is HashAlgorithmTag.MD5 or HashAlgorithmTag.MD2)
            return false;
        if (
            _keys.Find(entry => entry.Key.KeyId == pgpSignature.KeyId && pgpSignature.CreationTime <= entry.End).Key
            is not { } key
        )
            return false;
        pgpSignature.InitVerify(key);
        pgpSignature.Update(message);
        return pgpSignature.Verify();
    }

    /// <summary>
    /// Returns the unrevoked keys of a ring with their expiry times. The revocation or expiry of the primary key also
    /// applies to its subkeys.
    /// </summary>
    private static IEnumerable<(PgpPublicKey Key, DateTime End)> UsableKeysOf(PgpPublicKeyRing ring)
    {
        var primary = ring.GetPublicKey();
        return ring.GetPublicKeys()
            .Where(key => !primary.HasRevocation() && !key.HasRevocation() && (key == primary || IsBound(key, primary)))
            .Select(key => (key, new[] { ExpiryOf(primary, ring), ExpiryOf(key, ring) }.Min()));
    }

    /// <summary>
    /// Returns whether the primary key has signed a binding for the subkey. Without this check, an attacker could
    /// append a subkey to another person's key.
    /// </summary>
    private static bool IsBound(PgpPublicKey key, PgpPublicKey primary) =>
        key.GetSignaturesOfType(PgpSignature.SubkeyBinding)
            .Any(binding =>
            {
                binding.InitVerify(primary);
                return binding.VerifyCertification(primary, key);
            });

    private static DateTime ExpiryOf(PgpPublicKey key, PgpPublicKeyRing ring) =>
        ring.GetValidSeconds(key) is > 0 and var seconds ? key.CreationTime.AddSeconds(seconds) : DateTime.MaxValue;

    private static Stream Decode(string armored) =>
        PgpUtilities.GetDecoderStream(new MemoryStream(Encoding.UTF8.GetBytes(armored)));
}
