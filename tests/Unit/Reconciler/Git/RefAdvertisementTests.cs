using CsCheck;
using GitOpsKafka.Reconciler.Git.Protocol;

namespace GitOpsKafka.Tests.Unit.Reconciler.Git;

public sealed class RefAdvertisementTests
{
    private const string Service = "# service=git-upload-pack\n";

    private static readonly string FirstSha = new('1', 40);
    private static readonly string SecondSha = new('2', 40);

    [Fact]
    public void Advertisement_lists_the_branches_and_the_default_branch()
    {
        var refs = Read(
            Service,
            null,
            $"{FirstSha} HEAD\0multi_ack symref=HEAD:refs/heads/main agent=git/2\n",
            $"{FirstSha} refs/heads/main\n",
            $"{SecondSha} refs/heads/production/eu\n",
            $"{SecondSha} refs/tags/v1\n",
            $"{FirstSha} refs/tags/v1^{{}}\n",
            null
        ).Refs;

        Assert.Equal("main", refs.Head);
        Assert.Equal(
            new Dictionary<string, string> { ["main"] = FirstSha, ["production/eu"] = SecondSha },
            refs.Branches
        );
    }

    [Fact]
    public void Repository_without_commits_has_no_branches()
    {
        Assert.Empty(Read(Service, null, $"{new string('0', 40)} capabilities^{{}}\0shallow\n", null).Refs.Branches);
        Assert.Empty(Read(Service, null, null).Refs.Branches);
    }

    [Fact]
    public void Version_and_shallow_lines_are_parsed()
    {
        var advertisement = Read(
            "version 1\n",
            $"{FirstSha} refs/heads/main\0shallow\n",
            $"shallow {SecondSha}\n",
            null
        );

        Assert.True(advertisement.IsShallow);
        Assert.Equal(FirstSha, advertisement.Refs.Branches["main"]);
    }

    [Fact]
    public void Server_error_is_joined_into_one_line()
    {
        var error = Assert.Throws<GitServerException>(() => Read(Service, null, "ERR access denied:\nask an owner\n"));

        Assert.Equal("access denied: ask an owner", error.Message);
    }

    [Fact]
    public void Only_a_sha256_repository_gets_the_message_about_hashes()
    {
        var sha256 = Assert.Throws<FormatException>(() =>
            Read($"{new string('1', 64)} HEAD\0object-format=sha256\n", null)
        );
        var other = Assert.Throws<FormatException>(() => Read("Welcome\n", null));

        Assert.Contains("SHA-256", sha256.Message);
        Assert.DoesNotContain("SHA", other.Message);
    }

    [Fact]
    public void Arbitrary_bytes_are_parsed_or_rejected_without_crashing()
    {
        var text = Gen.String[Gen.Char["0123456789abcdef \0\n"], 0, 200].Select(Encoding.ASCII.GetBytes);
        Gen.OneOf(Gen.Byte.Array[0, 200], text)
            .Sample(bytes =>
                Record.Exception(() => RefAdvertisement.Read(CreateReader(bytes)))
                    is null
                        or FormatException
                        or EndOfStreamException
            );
    }

    [Fact]
    public void Pack_without_side_band_is_read_to_the_end_of_the_response()
    {
        byte[] response =
        [
            .. EncodePackets($"shallow {FirstSha}\n", $"unshallow {SecondSha}\n", null, "NAK\n"),
            .. "PACK0000data"u8,
        ];
        using var pack = new MemoryStream();

        var shallow = FetchResponse.Read(
            CreateReader(response),
            new FetchRequest(FirstSha, [], [SecondSha], 1),
            pack.Write
        );

        Assert.Equal(FirstSha, Assert.Single(shallow));
        Assert.Equal("PACK0000data"u8.ToArray(), pack.ToArray());
    }

    private static RefAdvertisement Read(params string?[] lines) =>
        RefAdvertisement.Read(CreateReader(EncodePackets(lines)));

    private static PacketReader CreateReader(byte[] bytes)
    {
        var stream = new MemoryStream(bytes);
        return new PacketReader(buffer => stream.Read(buffer.Span));
    }

    private static byte[] EncodePackets(params string?[] lines) =>
        Encoding.UTF8.GetBytes(
            string.Concat(lines.Select(line => line is null ? "0000" : $"{line.Length + 4:x4}{line}"))
        );
}
