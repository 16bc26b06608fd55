using GitOpsKafka.Backup.Format.Blocks;

namespace GitOpsKafka.Tests.Unit.Backups.Format;

public sealed class FrameCodecTests
{
    private const int Length = 1 << 20;

    [Theory]
    [InlineData(0, 0, false)]
    [InlineData(0, Length / 4, true)]
    [InlineData(Length / 3, Length / 4, true)]
    [InlineData(Length / 4 * 3, Length / 4, true)]
    public void Large_frame_is_compressed_if_a_part_of_it_shrinks(int zerosAt, int zeros, bool isCompressed)
    {
        var content = new byte[Length];
        new Random(1).NextBytes(content);
        content.AsSpan(zerosAt, zeros).Clear();
        using var codec = new FrameCodec("backup", key: null);
        var frame = new byte[FrameCodec.MaxLength(Length)];

        var length = codec.Encode("pack", 0, content, compress: true, frame);

        Assert.Equal(isCompressed, length < Length);
        Assert.Equal(content, codec.Decode("pack", 0, frame.AsSpan(0, length)));
    }
}
