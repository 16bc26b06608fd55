namespace GitOpsKafka.Reconciler.Git.Protocol;

/// <summary>
/// Reads the response to a <see cref="FetchRequest"/>: the new shallow boundary, the acknowledgments and the pack.
/// See https://git-scm.com/docs/pack-protocol#_packfile_data.
/// </summary>
internal static class FetchResponse
{
    private const byte DataBand = 1;
    private const byte ProgressBand = 2;
    private const byte ErrorBand = 3;
    private const int MaxShallowCommits = 1_000_000;

    /// <param name="writePack">Receives the pack in pieces.</param>
    /// <returns>The commits whose parents are missing once the pack is stored.</returns>
    /// <exception cref="FormatException">The response does not follow the protocol.</exception>
    /// <exception cref="EndOfStreamException">The server closed the connection.</exception>
    /// <exception cref="GitServerException">The server reported an error.</exception>
    public static HashSet<string> Read(PacketReader reader, FetchRequest request, Action<ReadOnlySpan<byte>> writePack)
    {
        var shallow = new HashSet<string>(request.Shallow, StringComparer.Ordinal);
        var hasPack = false;
        while (true)
        {
            // A server without side-bands sends the pack directly after the acknowledgments.
            if (!hasPack && reader.Peek(4).SequenceEqual("PACK"u8))
            {
                reader.CopyRestTo(writePack);
                return shallow;
            }

            if (!reader.TryRead(out var payload) && hasPack)
                return shallow;
            switch (payload)
            {
                case [] or [ProgressBand, ..]:
                    break;
                case [DataBand, .. var data]:
                    hasPack = true;
                    writePack(data);
                    break;
                case [ErrorBand, .. var message]:
                    throw GitServerException.From(message);
                default:
                    ApplyLine(Encoding.UTF8.GetString(payload).TrimEnd('\n'), shallow);
                    break;
            }
        }
    }

    private static void ApplyLine(string line, HashSet<string> shallow)
    {
        switch (line.Split(' '))
        {
            case ["shallow", var sha] when RefAdvertisement.IsSha(sha) && shallow.Count < MaxShallowCommits:
                shallow.Add(sha);
                break;
            case ["unshallow", var sha]:
                shallow.Remove(sha);
                break;
            case ["ACK", ..] or ["NAK"]:
                break;
            default:
                throw new FormatException("the response to the fetch has an unexpected line");
        }
    }
}
