namespace GitOpsKafka.Core.Rendering;

/// <summary>One file that the <see cref="DownloadContainer"/> fetches before a pod starts. Immutable.</summary>
/// <param name="Name">The name in messages, such as <c>plugin jdbc</c>.</param>
/// <param name="Url">The HTTP or HTTPS URL. It can contain credentials, so no message may print it.</param>
/// <param name="Path">The file to write, or the folder into which an archive is extracted.</param>
public sealed record Download(string Name, string Url, string Path)
{
    /// <summary>Either <c>zip</c> or <c>tgz</c>; null for a file that is not extracted.</summary>
    public string? Archive { get; init; }

    public string? Sha256 { get; init; }

    public string? Sha512 { get; init; }

    /// <summary>A copy that outlasts the pod. It replaces the download while it matches the checksum.</summary>
    public string? Cache { get; init; }

    /// <summary>Whether the pod starts without the file if the download fails.</summary>
    public bool IsOptional { get; init; }
}
