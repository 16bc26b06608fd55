using GitOpsKafka.Core.Connections;

namespace GitOpsKafka.Core.Identity;

/// <summary>A resource that stands for a Kafka cluster, a schema registry or a Connect cluster.</summary>
internal interface IServerResource
{
    ServerIdentity Identity { get; }
}

/// <summary>
/// Identifies a server independently of the resource that refers to it. See decision 0065. Immutable.
/// </summary>
/// <param name="ClusterId">The ID of a Kafka cluster; null for other servers, and while it is unknown.</param>
/// <param name="Address">The normalized address, which counts only if an ID is missing; null if it is unknown.</param>
internal sealed record ServerIdentity(string? ClusterId, string? Address)
{
    /// <summary>Whether GitOpsKafka does not run the server. Two servers that it runs are never the same.</summary>
    public bool IsExternal { get; init; }

    /// <summary>Whether this is a Kafka cluster that has not reported its ID yet, so it could be any cluster.</summary>
    public bool IsIdPending { get; init; }

    /// <summary>Whether the status reports that the resource has not reached the server that it names.</summary>
    public bool IsUnreached { get; init; }

    /// <summary>Whether GitOpsKafka writes nothing through the resource.</summary>
    public bool IsReadOnly { get; init; }

    /// <summary>The Secret with which an HTTP API is called, as <c>NAMESPACE/NAME</c>; otherwise null.</summary>
    public string? Credentials { get; init; }

    /// <summary>Whether the identity can match that of another resource.</summary>
    public bool IsComparable => IsIdPending || ClusterId is not null || Address is not null;

    /// <summary>Returns the identity of a server with an HTTP API.</summary>
    public static ServerIdentity OfUrl(string? url)
    {
        if (url is null || HttpConnectionRules.ParseUrl(url) is not { } parsed)
            return new ServerIdentity(null, null);
        var host = parsed.Host.TrimEnd('.').Replace(".svc.cluster.local", ".svc", StringComparison.Ordinal);
        return new ServerIdentity(null, $"{host}:{parsed.Port}{parsed.AbsolutePath.TrimEnd('/')}");
    }

    public bool IsSameAs(ServerIdentity other)
    {
        if (!IsExternal && !other.IsExternal)
            return false;
        return ClusterId is not null && other.ClusterId is not null
            ? ClusterId == other.ClusterId
            : Address is not null && Address == other.Address;
    }
}
