using GitOpsKafka.Platform.Ports;
using GitOpsKafka.Reconciler.Git.Protocol;
using Renci.SshNet;

namespace GitOpsKafka.Reconciler.Git.Ssh;

/// <summary>
/// One response of an SSH command. More responses may follow, so disposing the stream does not close the command's
/// output. A read blocks until data arrives or the command exits.
/// </summary>
internal sealed class SshResponseStream(SshCommand command) : Stream
{
    // SSH.NET buffers everything that the server sends, whether or not it is read.
    private const int MaxBufferedBytes = 64 << 20;

    public override bool CanRead => true;

    public override bool CanSeek => false;

    public override bool CanWrite => false;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    public override int Read(byte[] buffer, int offset, int count) => ReadOutput(buffer.AsSpan(offset, count));

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        ValueTask.FromResult(ReadOutput(buffer.Span));

    public override void Flush() { }

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    private int ReadOutput(Span<byte> buffer) =>
        command.OutputStream.Length + command.ExtendedOutputStream.Length <= MaxBufferedBytes
            ? ReadOrExplain(buffer)
            : throw new DesiredSourceException(
                GitReason.RepositoryTooLarge,
                $"the server sent {MaxBufferedBytes} bytes faster than they could be stored: "
                    + "move large files out of the repository, or use https://"
            );

    /// <summary>A server that ends the command early, as for a key without access, says why on the standard error.</summary>
    private int ReadOrExplain(Span<byte> buffer)
    {
        var count = command.OutputStream.Read(buffer);
        if (count > 0 || buffer.IsEmpty || command.ExtendedOutputStream.Length == 0)
            return count;
        var error = new byte[command.ExtendedOutputStream.Length];
        command.ExtendedOutputStream.ReadExactly(error);
        throw GitServerException.From(error);
    }
}
