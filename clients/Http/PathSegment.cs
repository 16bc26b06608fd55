namespace GitOpsKafka.Clients.Http;

/// <summary>Turns the name of a subject or connector into one segment of a URL path. Pure.</summary>
internal static class PathSegment
{
    /// <exception cref="ServerApiException">
    /// The name is <c>.</c> or <c>..</c>, with which the request would address the whole server.
    /// </exception>
    public static string Of(string name) =>
        name is "." or ".."
            ? throw new ServerApiException(
                isRejection: true,
                $"the name \"{name}\" cannot be part of a URL; choose another"
            )
            : Uri.EscapeDataString(name);
}
