using GitOpsKafka.Core.Connections;

namespace GitOpsKafka.Core.BackupProtocol;

/// <summary>
/// How a pod connects to a cluster that GitOpsKafka does not run, and what it may write there. Immutable.
/// </summary>
public sealed record ExternalTarget
{
    /// <summary>The key of the cluster's resource, for messages.</summary>
    public required string Resource { get; init; }

    public required KafkaConnectionSpec Connection { get; init; }

    /// <summary>The folder that has a subfolder for each Secret of the connection, with a file for each key.</summary>
    public required string SecretsFolder { get; init; }

    /// <summary>The ID that a broker must report before a connection to it is used.</summary>
    public required string ClusterId { get; init; }

    /// <summary>Whether the mode of the cluster forbids every write.</summary>
    public bool IsReadOnly { get; init; }

    /// <summary>The topics that may be created, written and configured.</summary>
    public NameSelection OwnedTopics { get; init; } = new();

    /// <summary>The users whose ACLs and quotas may be restored. Null for all users and other quota entities.</summary>
    public NameSelection? OwnedUsers { get; init; }

    /// <summary>The groups whose offsets, members and configuration may be changed. Null for all groups.</summary>
    public NameSelection? OwnedGroups { get; init; }

    /// <summary>The user names that the pod may have, which must not get a DENY ACL.</summary>
    public IReadOnlyList<string> OwnUsers { get; init; } = [];

    /// <summary>Whether the first ACL on a resource may end the access of all other principals.</summary>
    public bool ChecksLockout { get; init; }

    /// <summary>The service that accepts changes of ACLs only through its own API, or null.</summary>
    public string? AclManager { get; init; }

    /// <summary>Returns whether a drill may create and delete its scratch topics.</summary>
    public bool AllowsDrills() => !IsReadOnly && OwnedTopics.Matches(DrillSettings.TopicPrefix);
}
