namespace GitOpsKafka.Reconciler.Git.Protocol;

/// <summary>
/// Reads pkt-lines from a response of a Git server. Blocks. Not thread-safe.
/// See https://git-scm.com/docs/protocol-common.
/// </summary>
/// <param name="read">Reads the next bytes, and returns their number or 0 at the end. It may throw to stop.</param>
internal sealed class PacketReader(Func<Memory<byte>, int> read)
{
    private const int HeaderLength = 4;

    // The largest packet has 0xffff bytes.
    private readonly byte[] _buffer = new byte[2 << 16];
    private int _start;
    private int _end;

    /// <summary>Reads the next packet. The payload is valid until the next call.</summary>
    /// <returns>False for a flush packet.</returns>
    /// <exception cref="EndOfStreamException">The server closed the connection.</exception>
    /// <exception cref="FormatException">The data is not a pkt-line.</exception>
    /// <exception cref="GitServerException">The packet is an ERR packet.</exception>
    public bool TryRead(out ReadOnlySpan<byte> payload)
    {
        var isHex = int.TryParse(Peek(HeaderLength), NumberStyles.AllowHexSpecifier, null, out var length);
        if (!isHex || length is > 0 and < HeaderLength)
            throw new FormatException("the data is not in the format of the Git protocol");
        var packet = Peek(Math.Max(length, HeaderLength));
        _start += packet.Length;
        payload = packet[HeaderLength..];
        if (payload.StartsWith("ERR "u8))
            throw GitServerException.From(payload["ERR "u8.Length..]);
        return length > 0;
    }

    /// <summary>Returns the next bytes without consuming them.</summary>
    /// <exception cref="EndOfStreamException">The server closed the connection.</exception>
    public ReadOnlySpan<byte> Peek(int count)
    {
        while (_end - _start < count)
        {
            if (!Fill())
                throw new EndOfStreamException("the server closed the connection");
        }

        return _buffer.AsSpan(_start, count);
    }

    /// <summary>Copies the rest of the response, which is not divided into packets.</summary>
    public void CopyRestTo(Action<ReadOnlySpan<byte>> write)
    {
        do
        {
            write(_buffer.AsSpan(_start.._end));
            _start = _end;
        } while (Fill());
    }

    private bool Fill()
    {
        _buffer.AsSpan(_start.._end).CopyTo(_buffer);
        _end -= _start;
        _start = 0;
        var count = read(_buffer.AsMemory(_end));
        _end += count;
        return count > 0;
    }
}
