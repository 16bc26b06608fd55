namespace GitOpsKafka.Clients.Git;

/// <summary>The server and path of a repository that is reached over SSH or git://. Immutable.</summary>
/// <param name="User">Null when the URL has no user name.</param>
/// <param name="Port">Null for the default port of the transport.</param>
/// <param name="Path">The argument of git-upload-pack.</param>
public sealed record GitEndpoint(string? User, string Host, int? Port, string Path);
