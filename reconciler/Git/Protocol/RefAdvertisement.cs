using System.Buffers;
using GitOpsKafka.Reconciler.Git.Fetching;

namespace GitOpsKafka.Reconciler.Git.Protocol;

/// <summary>
/// The references and capabilities that a Git server advertises in protocol version 0 or 1. Immutable.
/// See https://git-scm.com/docs/pack-protocol#_reference_discovery.
/// </summary>
/// <param name="IsShallow">Whether the repository on the server is itself a shallow clone.</param>
internal sealed record RefAdvertisement(RemoteRefs Refs, IReadOnlySet<string> Capabilities, bool IsShallow)
{
    private const int ShaLength = 40;
    private const string HeadCapability = "symref=HEAD:";

    // Unneeded tags and pull request references, which can be millions, are not kept in memory.
    private const int MaxRefCharacters = 64 << 20;

    private static readonly SearchValues<char> HexDigits = SearchValues.Create("0123456789abcdef");

    /// <param name="needsTag">Selects the tags to keep, by short name; null for none.</param>
    /// <exception cref="FormatException">
    /// The data is not a reference advertisement, or the repository does not use SHA-1.
    /// </exception>
    /// <exception cref="EndOfStreamException">The server closed the connection.</exception>
    /// <exception cref="GitServerException">The server reported an error.</exception>
    public static RefAdvertisement Read(PacketReader reader, Func<string, bool>? needsTag = null)
    {
        var refs = new Dictionary<string, string>(StringComparer.Ordinal);
        var capabilities = new HashSet<string>(StringComparer.Ordinal);
        var isShallow = false;
        var refCharacters = 0;
        foreach (var line in Lines(reader))
        {
            if (line.StartsWith("shallow ", StringComparison.Ordinal))
            {
                isShallow = true;
                continue;
            }

            var parts = line.Split('\0', 2);
            if (parts.Length == 2 && capabilities.Count == 0)
                capabilities.UnionWith(parts[1].Split(' '));
            if (capabilities.Contains("object-format=sha256"))
                throw new FormatException("the repository uses SHA-256 object names, and only SHA-1 is supported");
            if (parts[0].Split(' ', 2) is not [var sha, var name] || !IsSha(sha))
                throw new FormatException("the list of references has a line without an object name");
            if (!IsNeeded(name, needsTag))
                continue;
            refs[name] = sha;
            refCharacters += parts[0].Length;
            if (refCharacters > MaxRefCharacters)
                throw new FormatException($"the list of branches and tags is larger than {MaxRefCharacters} bytes");
        }

        var head = capabilities.FirstOrDefault(word => word.StartsWith(HeadCapability, StringComparison.Ordinal));
        return new RefAdvertisement(new RemoteRefs(refs, head?[HeadCapability.Length..]), capabilities, isShallow);
    }

    public static bool IsSha(string text) => text.Length == ShaLength && !text.AsSpan().ContainsAnyExcept(HexDigits);

    private static bool IsNeeded(string name, Func<string, bool>? needsTag) =>
        GitRefs.TagOf(name) is { } tag
            ? needsTag?.Invoke(tag.Replace(RemoteRefs.PeeledSuffix, "", StringComparison.Ordinal)) == true
            : name == GitRefs.Head || name.StartsWith("refs/heads/", StringComparison.Ordinal);

    private static IEnumerable<string> Lines(PacketReader reader)
    {
        var line = ReadLine(reader);
        // Over HTTP, a section that names the service comes first.
        if (line?.StartsWith('#') == true)
            line = ReadLine(reader) ?? ReadLine(reader);
        if (line == "version 1")
            line = ReadLine(reader);
        for (; line is not null; line = ReadLine(reader))
        {
            if (line.Length > 0)
                yield return line;
        }
    }

    private static string? ReadLine(PacketReader reader) =>
        reader.TryRead(out var payload) ? Encoding.UTF8.GetString(payload).TrimEnd('\n') : null;
}
