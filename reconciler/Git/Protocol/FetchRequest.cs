namespace GitOpsKafka.Reconciler.Git.Protocol;

/// <summary>
/// A request for a commit or a tag. The negotiation fits in one message, because the server ignores the commits that
/// it does not know. Immutable. See https://git-scm.com/docs/pack-protocol#_packfile_negotiation.
/// </summary>
/// <param name="Haves">Commits in the local copy.</param>
/// <param name="Shallow">Commits in the local copy whose parents are missing.</param>
/// <param name="Depth">How many commits of history to request; null for the whole history.</param>
internal sealed record FetchRequest(
    string Want,
    IReadOnlyList<string> Haves,
    IReadOnlyCollection<string> Shallow,
    int? Depth
)
{
    // In each group, the first capability that the server offers is used. Azure DevOps requires multi_ack.
    private static readonly string[][] Preferences =
    [
        ["multi_ack_detailed", "multi_ack"],
        ["side-band-64k", "side-band"],
        ["thin-pack"],
        ["ofs-delta"],
    ];

    /// <summary>More objects to request.</summary>
    public IReadOnlyList<string> OtherWants { get; init; } = [];

    public byte[] Encode(IReadOnlySet<string> offered)
    {
        var capabilities = Preferences.Select(group => Array.Find(group, offered.Contains)).OfType<string>().ToList();
        if (Depth is not null)
            capabilities.Add("shallow");
        using var request = new MemoryStream();
        request.Write(PacketLine.Encode($"want {string.Join(' ', capabilities.Prepend(Want))}\n"));
        foreach (var sha in OtherWants)
            request.Write(PacketLine.Encode($"want {sha}\n"));
        foreach (var sha in Shallow)
            request.Write(PacketLine.Encode($"shallow {sha}\n"));
        if (Depth is { } depth)
            request.Write(PacketLine.Encode($"deepen {depth}\n"));
        request.Write(PacketLine.Flush);
        foreach (var sha in Haves)
            request.Write(PacketLine.Encode($"have {sha}\n"));
        request.Write(PacketLine.Encode("done\n"));
        return request.ToArray();
    }
}
