using System.Buffers.Binary;
using System.Security.Cryptography;
using ZstdSharp;

namespace GitOpsKafka.Backup.Format.Blocks;

/// <summary>
/// Compresses and encrypts frames, which hold every block, index and document of a backup. Not thread-safe.
/// </summary>
/// <param name="key">Null if the backup is not encrypted.</param>
internal sealed class FrameCodec(string backupId, EncryptionKey? key) : IDisposable
{
    public const int TagLength = 16;

    private const int NonceLength = 12;
    private const int HeaderLength = 5;
    private const byte Uncompressed = 0;
    private const byte Zstandard = 1;

    // Higher levels halve the throughput and save only a few percent on typical records.
    private const int CompressionLevel = 1;

    private const int SampleLength = 16 * 1024;
    private const int MinSampledLength = 16 * SampleLength;
    private const double MaxSampleRatio = 0.97;

    private Compressor? _compressor;
    private Decompressor? _decompressor;
    private AesGcm? _cipher;
    private string? _cipherObjectKey;

    /// <summary>Returns the space that <see cref="Encode"/> needs.</summary>
    public static int MaxLength(int rawLength) =>
        NonceLength + HeaderLength + Compressor.GetCompressBound(rawLength) + TagLength;

    /// <summary>Writes the frame for a position in an object, and returns its length.</summary>
    public int Encode(string objectKey, long position, ReadOnlySpan<byte> raw, bool compress, Span<byte> target)
    {
        var plain = key is null ? target : target[NonceLength..];
        var data = plain[HeaderLength..];
        var length = compress ? Compress(raw, data) : raw.Length;
        plain[0] = length < raw.Length ? Zstandard : Uncompressed;
        BinaryPrimitives.WriteInt32LittleEndian(plain[1..], raw.Length);
        if (plain[0] == Uncompressed)
        {
            raw.CopyTo(data);
            length = raw.Length;
        }

        length += HeaderLength;
        if (key is null)
            return length;

        var nonce = target[..NonceLength];
        RandomNumberGenerator.Fill(nonce);
        Span<byte> associated = stackalloc byte[sizeof(long)];
        BinaryPrimitives.WriteInt64LittleEndian(associated, position);
        CipherOf(objectKey)
            .Encrypt(nonce, plain[..length], plain[..length], plain.Slice(length, TagLength), associated);
        return NonceLength + length + TagLength;
    }

    /// <summary>Returns the content of a frame. It decrypts the frame in place.</summary>
    /// <exception cref="InvalidDataException">The frame is damaged.</exception>
    public byte[] Decode(string objectKey, long position, Span<byte> frame)
    {
        var plain = Decrypt(objectKey, position, frame);
        var raw = new byte[RawLengthOf(plain)];
        Decompress(plain, raw);
        return raw;
    }

    /// <summary>Fills a buffer with the content of a frame. It decrypts the frame in place.</summary>
    /// <exception cref="InvalidDataException">The frame is damaged, or its content has another length.</exception>
    public void Decode(string objectKey, long position, Span<byte> frame, Span<byte> raw) =>
        Decompress(Decrypt(objectKey, position, frame), raw);

    public void Dispose()
    {
        _compressor?.Dispose();
        _decompressor?.Dispose();
        _cipher?.Dispose();
    }

    /// <summary>
    /// Compresses the content unless samples show that it would hardly shrink. Values that clients have compressed or
    /// encrypted would otherwise take half of a backup's CPU time for no gain.
    /// </summary>
    /// <returns>The compressed length, or the length of the content if it was not compressed.</returns>
    private int Compress(ReadOnlySpan<byte> raw, Span<byte> target)
    {
        _compressor ??= new Compressor(CompressionLevel);
        var isIncompressible =
            raw.Length >= MinSampledLength
            && _compressor.Wrap(raw[..SampleLength], target) > MaxSampleRatio * SampleLength
            && _compressor.Wrap(raw.Slice(raw.Length / 2, SampleLength), target) > MaxSampleRatio * SampleLength
            && _compressor.Wrap(raw[^SampleLength..], target) > MaxSampleRatio * SampleLength;
        return isIncompressible ? raw.Length : _compressor.Wrap(raw, target);
    }

    private static int RawLengthOf(ReadOnlySpan<byte> plain)
    {
        var length = plain.Length < HeaderLength ? -1 : BinaryPrimitives.ReadInt32LittleEndian(plain[1..]);
        return length >= 0 && length <= Array.MaxLength ? length : throw new InvalidDataException("a frame is invalid");
    }

    private Span<byte> Decrypt(string objectKey, long position, Span<byte> frame)
    {
        if (key is null)
            return frame;
        if (frame.Length < NonceLength + TagLength)
            throw new InvalidDataException("a frame is truncated");

        var body = frame[NonceLength..^TagLength];
        Span<byte> associated = stackalloc byte[sizeof(long)];
        BinaryPrimitives.WriteInt64LittleEndian(associated, position);
        try
        {
            CipherOf(objectKey).Decrypt(frame[..NonceLength], body, frame[^TagLength..], body, associated);
            return body;
        }
        catch (AuthenticationTagMismatchException exception)
        {
            throw new InvalidDataException("it failed authentication", exception);
        }
    }

    private void Decompress(ReadOnlySpan<byte> plain, Span<byte> raw)
    {
        if (RawLengthOf(plain) != raw.Length)
            throw new InvalidDataException("a frame has the wrong length");

        var data = plain[HeaderLength..];
        if (plain[0] == Uncompressed && data.Length == raw.Length)
        {
            data.CopyTo(raw);
            return;
        }

        try
        {
            if (plain[0] != Zstandard || (_decompressor ??= new Decompressor()).Unwrap(data, raw) != raw.Length)
                throw new InvalidDataException("a frame is invalid");
        }
        catch (ZstdException exception)
        {
            throw new InvalidDataException("a frame cannot be decompressed", exception);
        }
    }

    private AesGcm CipherOf(string objectKey)
    {
        if (_cipher is null || _cipherObjectKey != objectKey)
        {
            _cipher?.Dispose();
            _cipher = key!.CreateCipher(backupId, objectKey);
            _cipherObjectKey = objectKey;
        }

        return _cipher;
    }
}
